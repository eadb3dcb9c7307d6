import type { Readable } from "./types.js";

/** A set of change listeners. A listener that throws does not affect the others. */
export class Listeners {
  readonly #listeners = new Set<() => void>();

  readonly subscribe = (listener: () => void): (() => void) => {
    // Wrap the listener, so that subscribing one function twice creates two subscriptions.
    const entry = () => listener();
    this.#listeners.add(entry);
    return () => {
      this.#listeners.delete(entry);
    };
  };

  notify(): void {
    for (const listener of [...this.#listeners]) {
      try {
        listener();
      } catch (error) {
        reportUnhandled(error);
      }
    }
  }
}

/** A mutable observable value. */
export class Cell<T> implements Readable<T> {
  #value: T;
  readonly #listeners = new Listeners();
  readonly subscribe = this.#listeners.subscribe;
  readonly get = (): T => this.#value;

  constructor(value: T) {
    this.#value = value;
  }

  set(value: T): void {
    if (!Object.is(value, this.#value)) {
      this.#value = value;
      this.#listeners.notify();
    }
  }
}

/** An observable value that is computed lazily and cached until `changed` is called. */
export class Computed<T> implements Readable<T> {
  readonly #compute: () => T;
  #cached: { readonly value: T } | undefined;
  readonly #listeners = new Listeners();
  readonly subscribe = this.#listeners.subscribe;
  readonly get = (): T => {
    this.#cached ??= { value: this.#compute() };
    return this.#cached.value;
  };

  constructor(compute: () => T) {
    this.#compute = compute;
  }

  changed(): void {
    this.#cached = undefined;
    this.#listeners.notify();
  }
}

/** Reports an unhandled error in the same way as an exception from a DOM event listener. */
export function reportUnhandled(error: unknown): void {
  if (typeof reportError === "function") {
    reportError(error);
  } else {
    // biome-ignore lint/suspicious/noConsole: Node has no reportError
    console.error(error);
  }
}
