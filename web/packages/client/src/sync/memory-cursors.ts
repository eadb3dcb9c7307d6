import type { CursorStore } from "./types.js";

/** An in-memory cursor store. Its cursors are lost when the process exits. */
export class MemoryCursors implements CursorStore {
  readonly #cursors: Map<string, number>;

  constructor(cursors: Iterable<readonly [string, number]> = []) {
    this.#cursors = new Map(cursors);
  }

  load(): Promise<ReadonlyMap<string, number>> {
    return Promise.resolve(new Map(this.#cursors));
  }

  put(roomId: string, seq: number): void {
    this.#cursors.set(roomId, seq);
  }

  remove(roomId: string): void {
    this.#cursors.delete(roomId);
  }
}
