"""Optimizers of libraries with a fault planted in their source, for real.ts."""

import importlib, inspect


def planted(module, name, right, wrong):
    module = importlib.import_module(module)
    source, made = inspect.getsource(module), {"__name__": module.__name__, "__package__": module.__package__}
    assert right in source, f"{module.__name__} has no {right}"
    exec(source.replace(right, wrong), made)
    return made[name]


Adadelta = planted("torch.optim.adadelta", "Adadelta", "addcmul_(delta, delta,", "addcmul_(grad, grad,")
Lion = planted("timm.optim.lion", "Lion", "exp_avg.lerp_(grad, 1 - beta2)", "exp_avg.lerp_(grad, 1 - beta1)")
Adagrad = planted("torch.optim.adagrad", "Adagrad", "state_sum.sqrt().add_(eps)", "state_sum.add(eps).sqrt()")
