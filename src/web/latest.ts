/** A queue that processes one item at a time and keeps only the newest waiting item. */
export class Latest<T> {
  private busy = false;
  private waiting: { readonly item: T } | undefined;
  private readonly send: (item: T) => void;

  constructor(send: (item: T) => void) {
    this.send = send;
  }

  offer(item: T): void {
    if (this.busy) this.waiting = { item };
    else this.start(item);
  }

  /** Reports that the current item is finished, and starts the waiting one. */
  done(): void {
    this.busy = false;
    const next = this.waiting;
    this.waiting = undefined;
    if (next) this.start(next.item);
  }

  private start(item: T): void {
    this.busy = true;
    this.send(item);
  }
}
