"""Training steps as people write them, right and wrong, for real.ts."""

import torch


def cosine(optimizer, T):
    return torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, T)


def warm(optimizer, T):
    return torch.optim.lr_scheduler.LambdaLR(optimizer, lambda k: min(k / 20, max(T - k, 0) / (T - 20)))


def scheduled(params, lr, T, make=cosine, before=0, after=1, limit=None):
    optimizer = torch.optim.AdamW(params, lr, betas=(0.9, 0.95), weight_decay=0.1)
    scheduler = make(optimizer, T)

    def step(loss):
        loss().backward()
        if limit:
            torch.nn.utils.clip_grad_norm_(params, limit)
        for _ in range(before):
            scheduler.step()
        optimizer.step()
        for _ in range(after):
            scheduler.step()
        optimizer.zero_grad()

    return step


def mixed(params, lr, limit=None, unscaled=True, told=True):
    optimizer, scaler = torch.optim.AdamW(params, lr), torch.amp.GradScaler("cpu")

    def step(loss):
        scaler.scale(loss()).backward()
        if limit and unscaled:
            scaler.unscale_(optimizer)
        if limit:
            torch.nn.utils.clip_grad_norm_(params, limit)
        if told:
            scaler.step(optimizer)
            scaler.update()
        else:
            optimizer.step()
        optimizer.zero_grad()

    return step


def accumulated(params, lr, batches, limit=None):
    optimizer = torch.optim.SGD(params, lr, momentum=0.9)

    def step(loss):
        for _ in range(batches):
            loss().backward()
        if limit:
            torch.nn.utils.clip_grad_norm_(params, limit)
        optimizer.step()
        optimizer.zero_grad()

    return step


def narrow(params, lr, weights=None, gradients=None):
    for p in params:
        p.data = p.data.to(weights or p.dtype)
        p.register_hook(lambda g: g.to(gradients or g.dtype).to(g.dtype))
    optimizer = torch.optim.AdamW(params, lr)

    def step(loss):
        loss().backward()
        optimizer.step()
        optimizer.zero_grad()

    return step
