"""Tests the parts that need PyTorch. `scripts/test/pytorch.sh` runs them; `scripts/test/python.sh` leaves them out."""

from functools import partial

import boundlab as bl
import pytest
import torch

SMOOTH = ["convex", "smooth(L)", "minimizer"]
TIGHT = "gap <= L*D^2/(4*k + 2)"


class MySGD(torch.optim.Optimizer):
    def __init__(self, params, lr):
        super().__init__(params, {"lr": lr})

    @torch.no_grad()
    def step(self):
        for group in self.param_groups:
            for weights in group["params"]:
                weights -= group["lr"] * weights.grad


def test_my_optimizer():
    sgd = bl.torch_optimizer(lambda params, lr: MySGD(params, lr=lr), lr="1/L")
    bl.assert_holds(bl.theorem(assumes=SMOOTH, method=sgd, claim=TIGHT))


def test_weight_decay_is_refuted():
    sgd = bl.torch_optimizer(torch.optim.SGD, lr="1/L", weight_decay="L/10")
    with pytest.raises(AssertionError, match="Counterexample"):
        bl.assert_holds(bl.theorem(assumes=SMOOTH, method=sgd, claim=TIGHT))


class Renamed(torch.optim.Optimizer):
    def __init__(self, params, lr):
        super().__init__(params, {"eta": lr})

    @torch.no_grad()
    def step(self):
        for group in self.param_groups:
            for weights in group["params"]:
                weights -= group["eta"] * weights.grad


def test_schedule_outside_the_groups_is_refused():
    def hidden(params, lr):
        optimizer = MySGD(params, 0.1)
        optimizer.lr = lr
        return optimizer

    method = bl.torch_optimizer(hidden, lr="1/(L*(k + 2))")
    with pytest.raises(bl.UnsupportedError, match="param_groups"):
        bl.theorem(assumes=SMOOTH, method=method, claim="gap <= L*D^2").check()


def test_model_with_batch_normalization():
    torch.manual_seed(0)
    model = torch.nn.Sequential(torch.nn.Linear(3, 4), torch.nn.BatchNorm1d(4), torch.nn.Linear(4, 2))
    features, labels = torch.randn(12, 3), torch.arange(12) % 2
    assert bl.Problem.from_model(model, torch.nn.CrossEntropyLoss(), features, labels)


@pytest.mark.parametrize(
    ("make", "lr", "step"),
    [
        (torch.optim.SGD, "1/(L*(k + 2))", "1/(L*(k + 2))"),
        (lambda params, lr: torch.optim.SGD(params, lr=lr / 4), "4/(L*(k + 2))", "1/(L*(k + 2))"),
        (lambda params, lr: torch.optim.SGD(params, lr=lr**2), "1/sqrt(L*(k + 2))", "1/(L*(k + 2))"),
        (lambda params, lr: torch.optim.SGD(params, lr=lr / 4), "4*k/(L*(k + 2))", "k/(L*(k + 2))"),
        (Renamed, "1/(L*(k + 2))", "1/(L*(k + 2))"),
    ],
)
def test_learning_rate_follows_its_schedule(make, lr, step):
    methods = [bl.torch_optimizer(make, lr=lr), f"x+ = x - ({step})*grad f(x)"]
    theorems = [bl.theorem(assumes=SMOOTH, method=method, claim="gap <= L*D^2") for method in methods]
    on = bl.Problem.from_scenario("data/least-squares")
    code, rule = ([row["value"] for row in bl.run(theorem, on, steps=10).rows] for theorem in theorems)
    assert code == pytest.approx(rule, abs=1e-12)


@bl.for_all("gd/convex-last-iterate-exact", h=1, count=20)
def test_float32_training_loop(p, theorem):
    x = torch.tensor(p.start, dtype=torch.float32, requires_grad=True)
    optimizer = torch.optim.SGD([x], lr=p.eta)
    for _ in range(10):
        x.grad = torch.tensor(p.gradient(x), dtype=torch.float32)
        optimizer.step()
    theorem.assert_bound(p, x, k=10)


def test_run_on_a_model_has_the_losses_of_a_plain_training_loop():
    torch.manual_seed(0)
    inputs, targets = torch.randn(20, 3, dtype=torch.float64), torch.randint(2, (20,))
    net = torch.nn.Sequential(torch.nn.Linear(3, 4), torch.nn.Tanh(), torch.nn.Linear(4, 2)).double()
    loss = torch.nn.CrossEntropyLoss()
    results = bl.run(bl.torch_optimizer(torch.optim.Adam, lr=0.1), bl.Problem.from_model(net, loss, inputs, targets), 9)

    adam, plain = torch.optim.Adam(net.parameters(), lr=0.1), []
    for _ in range(10):
        adam.zero_grad()
        value = loss(net(inputs), targets)
        value.backward()
        adam.step()
        plain.append(value.item())
    assert [row["value"] for row in results.rows] == pytest.approx(plain, rel=1e-10)


def test_a_model_is_split_by_its_targets():
    torch.manual_seed(0)
    data = (torch.nn.Linear(3, 2), torch.nn.CrossEntropyLoss(), torch.randn(24, 3), torch.tensor([1, 0, 0, 1] * 6))
    problems = [bl.Problem.from_model(*data, workers=2, split=split) for split in ("label", data[3].tolist(), "random")]
    by_label, listed, at_random = (
        bl.run(bl.load_method("fedAvg").at(eta=0.5), p, rounds=2).curves[0].last for p in problems
    )
    assert by_label == listed != at_random


def initial_loss(model, loss, inputs, targets):
    problem = bl.Problem.from_model(model, loss, inputs, targets)
    return bl.run(bl.torch_optimizer(torch.optim.SGD, lr=0.1), problem, 2).rows[0]["value"]


def test_loss_may_cast_and_read_the_model():
    torch.manual_seed(0)
    inputs, targets = torch.randn(20, 3), torch.rand(20)
    model = torch.nn.Sequential(torch.nn.Tanh(), torch.nn.Linear(3, 1))

    def loss(output, target):
        return torch.nn.BCELoss()(output[:, 0].sigmoid(), target.float()) + (model[1].weight ** 2).sum()

    assert initial_loss(model, loss, inputs, targets) == pytest.approx(loss(model(inputs), targets).item(), rel=1e-5)


def test_state_of_a_model_is_restored_after_an_exception():
    data = (torch.randn(20, 3), torch.randn(20, 3))
    model = torch.nn.Sequential(torch.nn.BatchNorm1d(3), torch.nn.Dropout())
    before = ({name: tensor.clone() for name, tensor in model.state_dict().items()}, torch.get_rng_state())
    with pytest.raises(ZeroDivisionError):
        initial_loss(model, lambda output, target: output.sum() if model.training else 1 / 0, *data)
    torch.testing.assert_close((model.state_dict(), torch.get_rng_state()), before, rtol=0, atol=0)
    assert all(module.training for module in model.modules())


def test_a_measure_loads_the_iterate_into_a_model():
    inputs = torch.linspace(-1, 1, 12, dtype=torch.float64).reshape(6, 2)
    targets = inputs[:, :1] ** 2
    loss = torch.nn.MSELoss()
    on = bl.Problem.from_model(torch.nn.Linear(2, 1), loss, inputs, targets)
    probe = torch.nn.Linear(2, 1)

    def own_loss(w):
        torch.nn.utils.vector_to_parameters(torch.tensor(w), probe.parameters())
        return loss(probe(inputs), targets)

    adam = bl.torch_optimizer(torch.optim.Adam, lr=0.1)
    own, builtin = (bl.run(adam, on, 5, measure=measure).rows for measure in (own_loss, "loss"))
    assert [row["value"] for row in own] == pytest.approx([row["value"] for row in builtin])


def test_passes_flags_and_tuples_to_the_optimizer():
    on = bl.Problem.from_scenario("large/spectral-quadratic", d=10)
    nesterov = bl.torch_optimizer(torch.optim.SGD, lr=0.01, momentum=0.9, nesterov=True)
    adam = bl.torch_optimizer(torch.optim.Adam, lr=0.01, betas=(0.8, 0.9))
    rules = [
        bl.load_method("nesterovSgd").at(eta=0.01, beta=0.9),
        bl.load_method("adam").at(alpha=0.01, beta1=0.8, beta2=0.9, eps=1e-8),
    ]
    lasts = [curve.last for curve in bl.run([nesterov, adam, *rules], on, steps=20).curves]
    assert lasts[:2] == pytest.approx(lasts[2:], rel=1e-6)
    assert bl.theorem(assumes=SMOOTH, method=adam, claim=TIGHT).check().verdict == "violated"


@pytest.mark.skipif(not hasattr(torch.optim, "Muon"), reason="this version of PyTorch has no Muon")
def test_muon_gets_a_matrix():
    muon = partial(bl.torch_optimizer, torch.optim.Muon, lr=0.02, weight_decay=0)
    values = {"eta": 0.02, "beta": 0.95, "tolerance": 0.1}
    bl.assert_same_iterates(muon(), "nesterovMuon", **values)
    with pytest.raises(AssertionError, match="DIFFERENT ITERATES"):
        bl.assert_same_iterates(muon(nesterov=False), "nesterovMuon", **values)


def test_has_the_worst_case_of_its_update_rule():
    sgd = bl.torch_optimizer(torch.optim.SGD, lr="1/L", momentum=0.5)
    worst = bl.theorem(assumes=SMOOTH, method=sgd, claim="gap <= ?").worst_case(steps=3)
    assert round(worst.value, 5) == 0.11117
    assert "of the linear method that the code matches" in worst.text
