import type { Message } from "../api/messages/types.js";
import type { ServerFrame } from "../connection/frames.js";
import type { RoomPosition } from "../connection/types.js";

export type Changes = Extract<ServerFrame, { type: "changes" }>;

/** Whoever keeps messages of a room as they are now. */
export interface ChangeListener {
  /** A connection is up; `rev` is where the room stands, unless the server did not say. */
  connected(rev: number | undefined): void;
  /** Messages come next that were read when the room stood there. */
  joined(rev: number): void;
  changed(changes: Changes): void;
  /** One message as it is now, wherever the room stands. */
  told(message: Message): void;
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
      this.#tell(roomId, (listener) => listener.connected(revs.get(roomId)));
    }
  }

  joined(roomId: string, rev: number): void {
    this.#tell(roomId, (listener) => listener.joined(rev));
  }

  changed(changes: Changes): void {
    this.#tell(changes.roomId, (listener) => listener.changed(changes));
  }

  told(message: Message): void {
    this.#tell(message.roomId, (listener) => listener.told(message));
  }

  #tell(roomId: string, tell: (listener: ChangeListener) => void): void {
    for (const listener of [...(this.#listeners.get(roomId) ?? [])]) {
      tell(listener);
    }
  }
}
