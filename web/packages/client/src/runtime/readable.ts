import type { Readable } from "./types.js";

/** Tells whoever watches a value that it changed. A listener that throws does not stop the others. */
export class Listeners {
  readonly #listeners = new Set<() => void>();

  readonly subscribe = (listener: () => void): (() => void) => {
    // A wrapper of its own, so that one function subscribed twice is called and ended twice.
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

/** A value that is set. */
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

/** A value that is computed when somebody looks, and kept until it is said to have changed. */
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

/** An error that nobody handles: shown where the platform shows those of event listeners. */
export function reportUnhandled(error: unknown): void {
  if (typeof reportError === "function") {
    reportError(error);
  } else {
    // biome-ignore lint/suspicious/noConsole: Node has no reportError, and silence would be worse.
    console.error(error);
  }
}
