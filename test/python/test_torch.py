"""Tests the parts that need PyTorch. `.ci/optimizers` runs them; `.ci/python` leaves them out."""

import subprocess
import sys
from pathlib import Path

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


def test_learning_rate_follows_its_schedule():
    methods = [bl.torch_optimizer(torch.optim.SGD, lr="1/(L*(k + 2))"), "x+ = x - grad f(x)/(L*(k + 2))"]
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


def network(activation, dtype=torch.float32):
    torch.manual_seed(0)
    inputs = torch.randn(60, 4, dtype=dtype)
    targets = torch.sin(inputs.sum(1, keepdim=True))
    return torch.nn.Sequential(torch.nn.Linear(4, 8), activation, torch.nn.Linear(8, 1)).to(dtype), (inputs, targets)


def diagnose(model, data, make=lambda params: torch.optim.SGD(params, lr=0.05), loss=torch.nn.MSELoss(), **options):
    return bl.diagnose(model, loss, data, make(model.parameters()), steps=50, checkpoints=3, **options)


def test_network_is_not_convex_and_the_witness_shows_it():
    model, (inputs, targets) = network(torch.nn.Tanh())
    report = diagnose(model, (inputs, targets))
    assert (report["convex"].status, report.jump_step, report.conditional_bound.applies) == ("refuted", None, True)

    def loss_at(x):
        torch.nn.utils.vector_to_parameters(torch.tensor(x), model.double().parameters())
        return torch.nn.functional.mse_loss(model(inputs.double()), targets.double()).item()

    a, middle, b = map(loss_at, report.witnesses["convex"])
    assert middle - (a + b) / 2 == pytest.approx(report["convex"].excess)


def test_relu_has_a_jump():
    assert "The gradient jumps" in diagnose(*network(torch.nn.ReLU())).text


@pytest.mark.parametrize("dtype", [torch.float32, torch.float64])
def test_linear_regression_has_its_known_constants(dtype):
    _, (inputs, targets) = network(torch.nn.Identity(), dtype)
    model = torch.nn.Linear(4, 1, bias=False).to(dtype)
    rows = 2 * (model(inputs) - targets).detach().double() * inputs.double()
    mu, *_, L = torch.linalg.eigvalsh(2 * inputs.double().T @ inputs.double() / 60).tolist()
    report = diagnose(model, (inputs, targets), constants={"L": L, "mu": mu})
    assert [one.status for one in report.findings] == ["not refuted", "declared", "declared", "not refuted"]
    assert report["smooth"].value == pytest.approx(L, rel=1e-4)
    assert report["bounded-variance"].value >= rows.var(0, correction=0).sum().item() * (1 - 1e-5)


def test_other_methods_and_losses_get_no_conclusion_that_does_not_apply():
    model, data = network(torch.nn.Dropout())
    assert diagnose(model, data).conditional_bound is None
    model, data = network(torch.nn.BatchNorm1d(8))
    loader = torch.utils.data.DataLoader(torch.utils.data.TensorDataset(*data), batch_size=20, shuffle=True)
    report = diagnose(model, loader, torch.optim.Adam, torch.nn.MSELoss(reduction="sum"))
    assert (report.conditional_bound, report["bounded-variance"].value) == (None, None)


def test_diagnose_accepts_a_step_without_a_closure():
    report = diagnose(*network(torch.nn.Tanh()), lambda params: MySGD(params, lr=0.05))
    assert report.loss == pytest.approx(diagnose(*network(torch.nn.Tanh())).loss, rel=1e-5)


def test_optimizer_command_accepts_a_step_without_a_closure(monkeypatch):
    Path("plain.py").write_text("import torch\nclass Descent(torch.optim.SGD):\n    def step(self): super().step()\n")
    monkeypatch.setenv("BOUNDLAB_PYTHON", sys.executable)
    main = Path(__file__).parents[2] / "dist/cli/main.js"
    subprocess.run(["node", main, "optimizer", "plain.Descent(params, lr)"], check=True)


logistic = torch.nn.functional.binary_cross_entropy_with_logits


def table(scale=1):
    torch.manual_seed(0)
    inputs = torch.randn(96, 4)
    return scale * (inputs + 1), (inputs.sum(1, keepdim=True) + torch.randn(96, 1) > 0).float()


def test_ridge_penalty_that_reads_the_model_is_convex():
    data, model = table(), torch.nn.Linear(4, 1)

    def loss(output, target):
        return logistic(output, target) + 0.1 * sum((p**2).sum() for p in model.parameters())

    report = diagnose(model, data, loss=loss, constants={"mu": 0.2})
    assert (report["convex"].status, report["pl"].status) == ("not refuted", "declared")
    assert report.conditional_bound.applies


def test_batch_normalization_of_unscaled_features_has_its_known_smoothness():
    inputs, targets = table(100)
    model = torch.nn.Sequential(torch.nn.BatchNorm1d(4, affine=False), torch.nn.Linear(4, 1))
    L = torch.linalg.eigvalsh(torch.corrcoef(inputs.double().T))[-1].item() / 4
    report = diagnose(model, (inputs, targets), loss=logistic, constants={"L": L})
    assert (report["convex"].status, report["smooth"].status) == ("not refuted", "declared")
    assert report.loss[-1] == pytest.approx(logistic(model(inputs), targets).item(), rel=1e-5)


def test_hidden_batch_normalization_reports_the_training_loss():
    model, (inputs, targets) = network(torch.nn.BatchNorm1d(8))
    report = diagnose(model, (inputs, targets))
    assert report.loss[-1] == pytest.approx(((model(inputs) - targets) ** 2).mean().item(), rel=1e-5)
    assert "statistics of all rows" in report.text


@pytest.mark.parametrize(
    "loss",
    [
        lambda output, target: logistic(output.squeeze(), target),
        lambda output, target: torch.nn.BCELoss()(output[:, 0].sigmoid(), target.float()),
    ],
)
def test_loss_may_squeeze_and_cast(loss):
    inputs, targets = table()
    report = diagnose(torch.nn.Linear(4, 1), (inputs, targets[:, 0]), loss=loss)
    assert report["convex"].status == "not refuted" and report["bounded-variance"].value > 0


@pytest.mark.parametrize("layer", [torch.nn.Dropout, torch.nn.ReLU])
@pytest.mark.parametrize("generator", [lambda: None, torch.Generator])
def test_training_is_the_same_without_diagnose(layer, generator):
    def set_up():
        model, data = network(torch.nn.Sequential(torch.nn.BatchNorm1d(8), layer()))
        rows = torch.utils.data.TensorDataset(*data)
        return model, torch.utils.data.DataLoader(rows, batch_size=30, shuffle=True, generator=generator())

    model, loader = set_up()
    diagnose(model, loader, torch.optim.Adam)
    observed = (model.state_dict(), torch.get_rng_state())
    model, loader = set_up()
    optimizer = torch.optim.Adam(model.parameters())
    for _ in range(25):
        for inputs, targets in loader:
            optimizer.zero_grad()
            torch.nn.functional.mse_loss(model(inputs), targets).backward()
            optimizer.step()
    torch.testing.assert_close(observed, (model.state_dict(), torch.get_rng_state()), rtol=0, atol=0)


def test_state_is_restored_after_an_exception():
    model, data = network(torch.nn.Sequential(torch.nn.BatchNorm1d(8), torch.nn.Dropout()))
    before = ({name: tensor.clone() for name, tensor in model.state_dict().items()}, torch.get_rng_state())
    with pytest.raises(ZeroDivisionError):
        diagnose(model, data, loss=lambda output, target: output.sum() if model.training else 1 / 0)
    torch.testing.assert_close((model.state_dict(), torch.get_rng_state()), before, rtol=0, atol=0)
    assert all(module.training for module in model.modules())


def test_refuses_a_function_that_is_not_the_trained_one():
    with pytest.raises(bl.InstanceError, match="different losses"):
        diagnose(*network(torch.nn.Tanh()), loss=lambda output, target: output.mean() * torch.rand(()))
    with pytest.raises(bl.InstanceError, match="differs from that of the training step"):
        diagnose(*network(torch.nn.utils.spectral_norm(torch.nn.Linear(8, 8))))
    model, data = network(torch.nn.Tanh())
    model[0].weight.register_post_accumulate_grad_hook(lambda weight: setattr(weight, "grad", 2 * weight.grad))
    with pytest.raises(bl.InstanceError, match="measured gradient differs"):
        diagnose(model, data)


def test_refuses_a_step_that_ignores_its_closure():
    class Ignoring(torch.optim.SGD):
        def step(self, closure=None):
            super().step()

    with pytest.raises(bl.InstanceError, match="must call its closure"):
        diagnose(*network(torch.nn.Tanh()), Ignoring)


def test_rounding_at_a_kink_is_no_reason_to_refuse():
    torch.manual_seed(1)
    inputs = torch.randn(768, 8)
    model = torch.nn.Sequential(torch.nn.Linear(8, 64), torch.nn.BatchNorm1d(64), torch.nn.ReLU(), torch.nn.Linear(64, 2))
    data = (100 * inputs + 300, (inputs.sum(1) > 0).long())
    report = bl.diagnose(model, torch.nn.CrossEntropyLoss(), data, torch.optim.SGD(model.parameters(), 0.1))
    assert len(report.loss) == 401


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
    by_label, listed, at_random = (bl.run(bl.method("fedAvg").at(eta=0.5), p, rounds=2).curves[0].last for p in problems)
    assert by_label == listed != at_random
