import { toError } from "../errors.js";
import { reportUnhandled } from "./readable.js";

/**
 * Calls an event's listeners synchronously, in registration order. An exception from a listener is
 * emitted as an `error` event. An `error` event without listeners is reported as an uncaught error.
 */
export class Emitter<Events extends { error: Error }> {
  readonly #listeners = new Map<keyof Events, Set<{ call(value: never): void }>>();

  on<K extends keyof Events>(event: K, listener: (value: Events[K]) => void): () => void {
    let listeners = this.#listeners.get(event);
    if (!listeners) {
      listeners = new Set();
      this.#listeners.set(event, listeners);
    }
    const entry = { call: listener };
    listeners.add(entry);
    return () => {
      listeners.delete(entry);
    };
  }

  emit<K extends keyof Events>(event: K, value: Events[K]): void {
    const listeners = [...(this.#listeners.get(event) ?? [])];
    for (const listener of listeners) {
      try {
        listener.call(value as never);
      } catch (error) {
        if (event === "error") {
          reportUnhandled(error);
        } else {
          this.emit("error", toError(error));
        }
      }
    }
    if (event === "error" && listeners.length === 0) {
      reportUnhandled(value);
    }
  }
}
