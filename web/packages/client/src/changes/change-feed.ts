import type { Message } from "../api/messages/types.js";
import type { ServerFrame } from "../connection/frames.js";
import type { RoomPosition } from "../connection/types.js";

export type ChangesFrame = Extract<ServerFrame, { type: "changes" }>;

/** Whoever keeps messages of a room as they are now. */
export interface ChangeListener {
  /** A connection is up; `rev` is where the room stands, unless the server did not say. */
  connected(rev: number | undefined): void;
  /** Messages come next that were read when the room stood there. */
  joined(rev: number): void;
  changed(changes: ChangesFrame): void;
  /** One message as it is now, wherever the room stands. */
  updated(message: Message): void;
}

/** Tells listeners what the live connection says of changes in their room. */
export class ChangeFeed {
  readonly #listeners = new Map<string, Set<ChangeListener>>();

  listen(roomId: string, listener: ChangeListener): () => void {
    const listeners = this.#listeners.get(roomId) ?? new Set();
    this.#listeners.set(roomId, listeners.add(listener));
    return () => {
      listeners.delete(listener);
      if (listeners.size === 0) {
        this.#listeners.delete(roomId);
      }
    };
  }

  connected(rooms: readonly RoomPosition[]): void {
    if (rooms.every((room) => room.lastRev === undefined)) {
      return; // A server that knows no changes.
    }
    const revs = new Map(rooms.map((room) => [room.roomId, room.lastRev]));
    for (const roomId of [...this.#listeners.keys()]) {
      this.#notify(roomId, (listener) => listener.connected(revs.get(roomId)));
    }
  }

  joined(roomId: string, rev: number): void {
    this.#notify(roomId, (listener) => listener.joined(rev));
  }

  changed(changes: ChangesFrame): void {
    this.#notify(changes.roomId, (listener) => listener.changed(changes));
  }

  updated(message: Message): void {
    this.#notify(message.roomId, (listener) => listener.updated(message));
  }

  #notify(roomId: string, callback: (listener: ChangeListener) => void): void {
    for (const listener of [...(this.#listeners.get(roomId) ?? [])]) {
      callback(listener);
    }
  }
}
