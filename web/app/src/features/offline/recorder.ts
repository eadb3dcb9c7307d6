import type { Chat } from "@kodama/chat";
import type { Message, RoomChange, Self, TimelineSnapshot, Welcome } from "@kodama/client";
import { contextOf, onPageLeave, parseRoute } from "@kodama/ui/browser";
import { onLocationChange } from "../../browser/history";
import { currentLease, leaseOf, purgeOfflineCopy, takeLease } from "../../browser/offlineLease";
import { Backfill } from "./backfill";
import { readCopy, writeCopy } from "./database";
import type { RoomMark } from "./rules";
import {
  captureState,
  filterMessages,
  messagesIn,
  restoreState,
  type StoredState,
  watchState,
} from "./storedState";

const WRITE_DELAY_MS = 2_000;
/** For edits, deletions and removals, and after connecting. */
const URGENT_DELAY_MS = 200;
const EXPIRY_INTERVAL_MS = 600_000;

/** Restores a chat from the offline copy, and then writes its changes to the copy in batches. */
export class Recorder {
  readonly #chat: Chat;
  readonly #backfill: Backfill;
  #lease: string | undefined;
  /** The profile at the last welcome. The next one states whether the team allows storage. */
  #outdatedSelf: Self | undefined;
  #mayWrite = false;
  #marks = new Map<string, RoomMark>();
  /** The state that was last read or written. */
  #state: StoredState | undefined;
  /** Messages that may have changed during a disconnect. A refetch replaces these objects. */
  readonly #unverified = new WeakSet<Message>();
  readonly #openedAtMs = new Map<string, number>();
  readonly #timelines = new Map<string, TimelineSnapshot | null>();
  #changes: Message[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #dueAtMs = Number.POSITIVE_INFINITY;
  #cleanups: (() => void)[] = [];

  constructor(chat: Chat) {
    this.#chat = chat;
    this.#backfill = new Backfill(chat, (roomId) => this.#openedAtMs.set(roomId, Date.now()));
    this.#lease = leaseOf(chat.client.userId);
  }

  /** Returns the stored timelines. Call the other methods only afterwards. */
  async start(): Promise<readonly TimelineSnapshot[]> {
    const chat = this.#chat;
    const copy = this.#lease ? await readCopy(this.#lease) : undefined;
    if (copy) {
      this.#marks = new Map(copy.marks);
      this.#state = copy.state;
      restoreState(chat, copy.state);
    }
    const expiry = setInterval(() => this.#lease && writeCopy(this.#lease), EXPIRY_INTERVAL_MS);
    this.#cleanups = [
      () => clearInterval(expiry),
      ...watchState(chat, () => this.#stateChanged()),
      onLocationChange(() => this.#navigated()),
      onPageLeave(() => this.#timer && void this.#write()),
    ];
    this.#navigated();
    return copy?.timelines ?? [];
  }

  close(): void {
    this.#mayWrite = false;
    clearTimeout(this.#timer);
    this.#cleanups.forEach((end) => void end());
  }

  connected({ rooms, moreRooms }: Welcome, self: Self): void {
    const positions = new Map(rooms.map((room) => [room.roomId, room]));
    const revOf = (roomId: string) => this.#marks.get(roomId)?.rev ?? 0;
    const isRestored = this.#state?.rooms.some(({ roomId, lastSeq }) => {
      const now = positions.get(roomId);
      return now && (now.lastSeq < lastSeq || (now.lastRev ?? 0) < revOf(roomId));
    });
    for (const message of this.#state ? messagesIn(this.#state) : []) {
      if (isRestored || positions.get(message.roomId)?.lastRev !== revOf(message.roomId)) {
        this.#unverified.add(message);
      }
    }
    if (isRestored) {
      this.#discard();
    }
    const atMs = Date.now();
    for (const roomId of [...positions.keys(), ...(moreRooms ? [] : this.#marks.keys())]) {
      const now = positions.get(roomId);
      this.#marks.set(roomId, { rev: now?.lastRev ?? 0, isMember: now !== undefined, atMs });
    }
    this.#outdatedSelf = self;
    this.#schedule(URGENT_DELAY_MS);
    this.#stateChanged();
  }

  /** Removes the previews, list items and quotes of a room. The cache removes its timeline. */
  restored(roomId: string): void {
    for (const message of this.#state ? messagesIn(this.#state) : []) {
      if (message.roomId === roomId) {
        this.#unverified.add(message);
      }
    }
    this.#changes = this.#changes.filter((message) => message.roomId !== roomId);
    this.#schedule(URGENT_DELAY_MS);
  }

  roomChanged({ roomId, change }: RoomChange): void {
    if (change !== "updated") {
      this.#marks.set(roomId, { rev: 0, isMember: change === "added", atMs: Date.now() });
      this.#schedule(URGENT_DELAY_MS);
    }
  }

  messageChanged(message: Message): void {
    const { roomId, rev = 0 } = message;
    const mark = this.#marks.get(roomId) ?? { rev, isMember: true, atMs: 0 };
    this.#marks.set(roomId, { ...mark, rev: Math.max(mark.rev, rev) });
    if (this.#lease && (message.editedAt || message.messageType === "deleted")) {
      this.#changes.push(message);
      this.#schedule(URGENT_DELAY_MS);
    }
  }

  /** Null removes the timeline from the copy. */
  timelineChanged(roomId: string, timeline: TimelineSnapshot | null): void {
    this.#timelines.set(roomId, timeline);
    this.#schedule();
  }

  /** Discards everything from before a restore of the server. */
  #discard(): void {
    // Under a new lease, another tab has already done so.
    if (this.#lease === currentLease()) {
      purgeOfflineCopy();
    }
    this.#marks.clear();
    this.#timelines.clear();
    this.#changes = [];
    this.#state = undefined;
  }

  #navigated(): void {
    const route = parseRoute(location.pathname);
    const room = route.page === "room" ? route : contextOf(route);
    if (room) {
      this.#openedAtMs.set(room.roomId, Date.now());
      this.#schedule();
    }
  }

  #stateChanged(): void {
    const { self } = this.#chat.store.getState();
    if (self.offlineStorage === false) {
      if (currentLease()) {
        purgeOfflineCopy();
      }
      this.#lease = undefined;
    } else if (this.#outdatedSelf && this.#outdatedSelf !== self) {
      this.#outdatedSelf = undefined;
      this.#lease = takeLease(self.userId);
      this.#mayWrite = true;
      this.#schedule(URGENT_DELAY_MS);
    } else {
      this.#schedule();
    }
  }

  #schedule(delayMs = WRITE_DELAY_MS): void {
    const dueAtMs = performance.now() + delayMs;
    if (this.#mayWrite && dueAtMs < this.#dueAtMs) {
      this.#dueAtMs = dueAtMs;
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => {
        const isUrgent = delayMs < WRITE_DELAY_MS;
        // After a connect, the socket gets time to deliver what would otherwise be fetched.
        void this.#write(!isUrgent);
        if (isUrgent) {
          this.#schedule();
        }
      }, delayMs);
    }
  }

  async #write(mayFetch = false): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#dueAtMs = Number.POSITIVE_INFINITY;
    if (this.#lease !== currentLease()) {
      this.#lease = undefined;
      return;
    }
    const state = captureState(this.#chat);
    // A timeline can arrive before its room, and then waits for the next batch.
    const timelines = new Map(this.#timelines);
    state.rooms.forEach(({ roomId }) => void this.#timelines.delete(roomId));
    this.#state = state;
    const catalog = await writeCopy(this.#lease, {
      state: filterMessages(state, (message) => !this.#unverified.has(message)),
      marks: new Map(this.#marks),
      openedAtMs: this.#openedAtMs,
      changes: this.#changes.splice(0),
      timelines,
    });
    if (!catalog) {
      this.#lease = undefined; // Storage is tried again on the next connection.
    } else if (this.#mayWrite && mayFetch) {
      this.#backfill.request(catalog);
    }
  }
}
