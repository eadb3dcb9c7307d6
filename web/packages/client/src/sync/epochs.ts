import type { Message } from "../api/schemas.js";
import type { EpochChange } from "./types.js";

/** The wire value for a missing epoch. */
export const NO_EPOCH = "0";

/** The newest message and change that a part of the client holds of a room. */
export interface HeldVersion {
  readonly lastSeq: number;
  readonly lastRev: number;
  /** Present for data from storage. Other data belongs to the client's epoch. */
  readonly epoch?: string | undefined;
}

/** Returns the version of ascending messages that are current as of `rev`. */
export function versionOf(messages: readonly Message[], rev: number): HeldVersion {
  const lastRev = messages.reduce((newest, message) => Math.max(newest, message.rev ?? 0), rev);
  return { lastSeq: messages.at(-1)?.seq ?? 0, lastRev };
}

/** Tracks the server's database epoch, and decides which data of an earlier one is lost. */
export class Epochs {
  /** The epoch of the client's positions. */
  current: string | undefined;
  /** The epoch that `#surviving` describes exactly. */
  #previous: string | undefined;
  #surviving = new Map<string, HeldVersion>();

  enter({ epoch, epochLost, survivingRooms = [] }: EpochChange): void {
    if (epoch !== this.current) {
      this.#previous = epochLost ? undefined : this.current;
      this.#surviving = new Map(survivingRooms.map((room) => [room.roomId, room]));
      this.current = epoch === NO_EPOCH ? undefined : epoch;
    }
  }

  /** Returns the position of a room at the last change of the epoch. */
  surviving(roomId: string): HeldVersion | undefined {
    return this.#surviving.get(roomId);
  }

  /** Returns whether the server may lack data that was read in `epoch`; false if that is unknown. */
  hasLost(roomId: string, held: HeldVersion | undefined, epoch: string | undefined): boolean {
    if (!held || !epoch || !this.current || epoch === this.current) {
      return false;
    }
    const { lastSeq, lastRev } = this.surviving(roomId) ?? held;
    return epoch !== this.#previous || held.lastSeq > lastSeq || held.lastRev > lastRev;
  }
}
