"""Runs an optimizer for boundlab: python adapter.py "torch.optim.Adam(params, lr=lr)"

An expression that uses `params` returns a PyTorch optimizer, or a training step: a function that receives `loss` and calls
loss().backward() any number of times. One that uses `optax` returns an Optax optimizer, and any other a function (x, gradient) -> x.

Each input line is a JSON request (see AdapterRequest in program.ts). The answer is one line with the weights after each gradient,
{"error": ...}, or {"unsupported": true}. An empty request asks for the versions of the libraries.
"""

import copy, functools, importlib, importlib.util, inspect, json, math, re, sys

expression, answers, sys.stdout = sys.argv[1], sys.stdout, sys.stderr  # the optimizer's own output must not mix with the answers
sys.path.insert(0, "")
modules = {}
for path in re.findall(r"(?<![\w.])[A-Za-z_]\w*(?:\.\w+)+", expression):
    names = path.split(".")
    for end in range(1, len(names)):  # timm, then timm.optim
        if not importlib.util.find_spec(".".join(names[:end])):
            break
        importlib.import_module(".".join(names[:end]))
        modules[names[0]] = sys.modules[names[0]]


class Unsupported(Exception):
    """The request does not apply to this kind of optimizer. For example, a training step has no state to save."""


def require(condition):
    if not condition:
        raise Unsupported


class Torch:
    def __init__(self, start, shapes, precision, settings, brief=False, groups=None):
        import torch

        torch.set_num_threads(1)
        self.arguments, sizes = (shapes, precision, settings), [math.prod(shape) for shape in shapes]
        tensor = functools.partial(torch.tensor, dtype=getattr(torch, precision))
        self.split = lambda x: [part.reshape(shape).clone() for part, shape in zip(tensor(x).split(sizes), shapes)]
        self.params = [torch.nn.Parameter(part) for part in self.split(start)]
        params = [{"params": [part], **options} for part, options in zip(self.params, groups)] if groups else self.params
        try:
            result = eval(expression, {**modules, **settings, "params": params})
        except Exception:
            require(not groups)  # the expression may build its own groups from a list of tensors
            raise
        self.optimizer, self.train = (result, None) if isinstance(result, torch.optim.Optimizer) else (None, result)
        if groups and len(groups) == 1:  # the reference run must also work if the optimizer wrongly reads its defaults
            self.optimizer.defaults.update(groups[0])

    def weights(self):
        return [value for part in self.params for value in part.detach().flatten().tolist()]

    def step(self, gradient, frozen=None, **changed):
        gradients = self.split(gradient)
        if self.train:
            require(not changed and frozen is None)
            self.train(lambda: sum((part * g).sum() for part, g in zip(self.params, gradients)))
            return
        for group in self.optimizer.param_groups:
            group.update(changed)
        for index, (part, g) in enumerate(zip(self.params, gradients)):
            part.grad = None if index == frozen else g
        if len(inspect.signature(type(self.optimizer).step).parameters) > 1:
            self.optimizer.step(lambda: 0.0)
        else:
            self.optimizer.step()
        for g in gradients:  # the next backward pass may overwrite them, so the state must not alias them
            g.fill_(math.nan)

    def reload(self):
        require(self.optimizer)
        other = Torch(self.weights(), *self.arguments)
        other.optimizer.load_state_dict(copy.deepcopy(self.optimizer.state_dict()))
        return other


class Function:
    def __init__(self, start, shapes, precision, settings, brief=False):
        require(precision == "float64" and len(shapes) == 1)
        self.x, self.next = list(start), eval(expression, {**modules, **settings, "shape": shapes[0]})

    def weights(self):
        return [float(value) for value in self.x]

    def step(self, gradient, **changed):
        require(not changed)
        self.x = self.next(self.x, gradient)

    def reload(self):
        return copy.deepcopy(self)


@functools.lru_cache(16)
def compiled(settings, brief):
    import jax, optax

    jax.config.update("jax_enable_x64", True)
    optimizer = eval(expression, {**modules, **json.loads(settings)})
    update = optax.with_extra_args_support(optimizer).update

    def step(gradient, state, x):
        updates, state = update(gradient, state, x, value=0.0, grad=gradient, value_fn=lambda x: 0.0)
        return optax.apply_updates(x, updates), state

    return optimizer.init, step if brief else jax.jit(step)


class Optax:
    def __init__(self, start, shapes, precision, settings, brief=False):
        import numpy

        ends = numpy.cumsum([math.prod(shape) for shape in shapes])[:-1]
        parts = lambda x: zip(numpy.split(numpy.array(x, precision), ends), shapes)
        self.split = lambda x: [part.reshape(shape) for part, shape in parts(x)]
        self.settings, self.brief = settings, brief  # compiling would take longer than a brief run
        init, self.next = compiled(json.dumps(settings), brief)
        self.x = self.split(start)
        self.state = init(self.x)

    def weights(self):
        return [float(value) for part in self.x for value in part.flatten()]

    def step(self, gradient, **changed):
        if changed:
            require(self.brief)
            _, self.next = compiled(json.dumps({**self.settings, **changed}), True)
        self.x, self.state = self.next(self.split(gradient), self.state, self.x)

    def reload(self):
        return copy.copy(self)


kind = Torch if re.search(r"\bparams\b", expression) else Optax if "optax" in modules else Function
runs = {}


def advance(run, start=None, shapes=None, precision="float64", settings={}, groups=None, saved=None, gradients=[], brief=False, **changed):
    if start is not None:
        runs[run] = kind(start, shapes or [[len(start)]], precision, settings, brief, *([groups] if groups else []))
    if saved is not None:
        runs[run] = runs[saved].reload()
    return [runs[run].step(gradient, **changed) or runs[run].weights() for gradient in gradients]


def group_options(run):
    """Returns the numeric options that a parameter group of a PyTorch optimizer can override."""
    optimizer = getattr(runs[run], "optimizer", None)
    require(optimizer)
    is_numeric = lambda value: all(map(is_numeric, value)) if isinstance(value, (tuple, list)) else type(value) in (int, float)
    return {name: value for name, value in optimizer.defaults.items() if is_numeric(value)}


def rates(steps, lr=None):
    """Returns the learning rates of a PyTorch scheduler or an Optax schedule. Without lr, returns the steps of SGD on a slope of 1."""
    names = {**modules, "T": steps, "lr": lr or 1.0}
    if not re.search(r"\boptimizer\b", expression):
        return list(map(float, map(eval(expression, names), range(steps))))
    import torch

    x = torch.nn.Parameter(torch.zeros(1, dtype=torch.float64))
    optimizer = torch.optim.SGD([x], lr=names["lr"])
    scheduler, values = eval(expression, {**names, "optimizer": optimizer}), []
    for _ in range(steps):
        x.data, x.grad = torch.zeros_like(x), torch.ones_like(x)
        optimizer.step()
        values.append(optimizer.param_groups[0]["lr"] if lr else -x.item())
        scheduler.step()
    return values


def library():
    return ", ".join(f"{name} {module.__version__}" for name, module in modules.items() if hasattr(module, "__version__"))


for line in sys.stdin:
    try:
        request = json.loads(line)
        if "steps" in request:
            answer = [rates(**request)]
        elif "optionsOf" in request:
            answer = {"options": group_options(request["optionsOf"])}
        else:
            answer = advance(**request) if request else {"library": library()}
    except Unsupported:
        answer = {"unsupported": True}
    except Exception as error:
        answer = {"error": f"{type(error).__name__}: {error}"}
    print(json.dumps(answer), file=answers, flush=True)
