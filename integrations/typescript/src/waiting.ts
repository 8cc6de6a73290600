const LONGEST_TIMER_MS = 2 ** 31 - 1;

export function endsWithin(promise: Promise<unknown>, ms: number): Promise<boolean> {
  let timer: NodeJS.Timeout;
  const late = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, Math.min(Math.max(ms, 0), LONGEST_TIMER_MS), false);
  });
  return Promise.race([promise.then(() => true), late]).finally(() => clearTimeout(timer));
}

/** Wakes the one loop that waits for it. */
export class Bell {
  ring = (): void => {};

  async wait(ms = Infinity): Promise<void> {
    await endsWithin(new Promise<void>((resolve) => (this.ring = resolve)), ms);
  }
}

/** Bounds the jobs that run at a time. The others wait in their order. */
export class Turns {
  #free: number;
  readonly #waiting: (() => void)[] = [];

  constructor(most: number) {
    this.#free = most;
  }

  async take<T>(job: (waited: boolean) => Promise<T>): Promise<T> {
    const waits = --this.#free < 0;
    if (waits) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await job(waits);
    } finally {
      this.#free++;
      this.#waiting.shift()?.();
    }
  }
}
