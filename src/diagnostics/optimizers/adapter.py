"""Answers boundlab for an optimizer: python adapter.py "torch.optim.Adam(params, lr=lr)"

With `params` in it the text makes an optimizer of PyTorch, or a training step: a function that is handed loss, and calls
loss().backward() as often as it likes. With `optax` it makes one of Optax, else a function (x, gradient) -> x.
Each line read is a JSON object, and answered by one line: the weights after each gradient, or {"error": ...}. An empty one asks
for the library.
"""

import copy, functools, importlib, importlib.util, json, math, re, sys

text, answers, sys.stdout = sys.argv[1], sys.stdout, sys.stderr  # what the optimizer prints goes elsewhere
sys.path.insert(0, "")
known = {}
for path in re.findall(r"(?<![\w.])[A-Za-z_]\w*(?:\.\w+)+", text):
    names = path.split(".")
    for end in range(1, len(names)):  # timm, then timm.optim
        if not importlib.util.find_spec(".".join(names[:end])):
            break
        importlib.import_module(".".join(names[:end]))
        known[names[0]] = sys.modules[names[0]]


def able(holds):
    """Not everything can be asked of everybody."""
    if not holds:
        raise NotImplementedError("only an optimizer can be saved, or told another rate")


class Torch:
    def __init__(self, start, shapes, precision, settings, brief=False):
        import torch

        torch.set_num_threads(1)
        self.made, sizes = (shapes, precision, settings), [math.prod(shape) for shape in shapes]
        whole = functools.partial(torch.tensor, dtype=getattr(torch, precision))
        self.cut = lambda x: [part.reshape(shape).clone() for part, shape in zip(whole(x).split(sizes), shapes)]
        self.params = [torch.nn.Parameter(part) for part in self.cut(start)]
        made = eval(text, {**known, **settings, "params": self.params})
        self.optimizer, self.train = (made, None) if isinstance(made, torch.optim.Optimizer) else (None, made)

    def weights(self):
        return [value for part in self.params for value in part.detach().flatten().tolist()]

    def step(self, gradient, **changed):
        its = self.cut(gradient)
        if self.train:
            able(not changed)
            self.train(lambda: sum((part * g).sum() for part, g in zip(self.params, its)))
            return
        for group in self.optimizer.param_groups:
            group.update(changed)
        for part, g in zip(self.params, its):
            part.grad = g
        self.optimizer.step(lambda: 0.0)
        for part in self.params:  # as the next backward pass may: nobody should have kept it
            part.grad is None or part.grad.fill_(math.nan)

    def saved(self):
        able(self.optimizer)
        other = Torch(self.weights(), *self.made)
        other.optimizer.load_state_dict(copy.deepcopy(self.optimizer.state_dict()))
        return other


class Function:
    def __init__(self, start, shapes, precision, settings, brief=False):
        self.x, self.next = list(start), eval(text, {**known, **settings})

    def weights(self):
        return [float(value) for value in self.x]

    def step(self, gradient, **changed):
        able(not changed)
        self.x = self.next(self.x, gradient)

    def saved(self):
        return copy.deepcopy(self)


@functools.lru_cache(16)
def compiled(settings, brief):
    import jax, optax

    jax.config.update("jax_enable_x64", True)
    made = eval(text, {**known, **json.loads(settings)})
    update = optax.with_extra_args_support(made).update

    def step(gradient, state, x):
        moves, state = update(gradient, state, x, value=0.0, grad=gradient, value_fn=lambda x: 0.0)
        return optax.apply_updates(x, moves), state

    return made.init, step if brief else jax.jit(step)


class Optax:
    def __init__(self, start, shapes, precision, settings, brief=False):
        import numpy

        ends = numpy.cumsum([math.prod(shape) for shape in shapes])[:-1]
        parts = lambda x: zip(numpy.split(numpy.array(x, precision), ends), shapes)
        self.cut = lambda x: [part.reshape(shape) for part, shape in parts(x)]
        self.settings, self.brief = settings, brief  # a brief run is over before it would be compiled
        init, self.next = compiled(json.dumps(settings), brief)
        self.x = self.cut(start)
        self.state = init(self.x)

    def weights(self):
        return [float(value) for part in self.x for value in part.flatten()]

    def step(self, gradient, **changed):
        if changed:
            able(self.brief)
            _, self.next = compiled(json.dumps({**self.settings, **changed}), True)
        self.x, self.state = self.next(self.cut(gradient), self.state, self.x)

    def saved(self):
        return copy.copy(self)


kind = Torch if re.search(r"\bparams\b", text) else Optax if "optax" in known else Function
runs = {}


def answer(run, start=None, shapes=None, precision="float64", settings={}, saved=None, gradients=[], brief=False, **changed):
    if start is not None:
        runs[run] = kind(start, shapes or [[len(start)]], precision, settings, brief)
    if saved is not None:
        runs[run] = runs[saved].saved()
    return [runs[run].step(gradient, **changed) or runs[run].weights() for gradient in gradients]


def rates(steps, lr=None):
    """The rates that a scheduler of PyTorch or a schedule of Optax makes of lr; without one, how far each step goes on a slope of 1."""
    names = {**known, "T": steps, "lr": lr or 1.0}
    if not re.search(r"\boptimizer\b", text):
        return list(map(float, map(eval(text, names), range(steps))))
    import torch

    x = torch.nn.Parameter(torch.zeros(1, dtype=torch.float64))
    optimizer = torch.optim.SGD([x], lr=names["lr"])
    scheduler, found = eval(text, {**names, "optimizer": optimizer}), []
    for _ in range(steps):
        x.data, x.grad = torch.zeros_like(x), torch.ones_like(x)
        optimizer.step()
        found.append(optimizer.param_groups[0]["lr"] if lr else -x.item())
        scheduler.step()
    return found


def library():
    return ", ".join(f"{name} {module.__version__}" for name, module in known.items() if hasattr(module, "__version__"))


for line in sys.stdin:
    try:
        request = json.loads(line)
        if "steps" in request:
            said = [rates(**request)]
        else:
            said = answer(**request) if request else {"library": library()}
    except Exception as error:
        said = {"error": f"{type(error).__name__}: {error}"}
    print(json.dumps(said), file=answers, flush=True)
