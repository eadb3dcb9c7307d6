import type { KodamaClient, Readable, Room, Timeline } from "@kodama/client";
import { ReadProgress } from "../../app/src/features/timeline/scroll/readProgress";

type Marker = Pick<Room, "readSeq" | "unread">;

/** Moves the user's read marker over the messages that were on screen, also within the host page. */
export class ReadMarker {
  readonly #client: KodamaClient;
  readonly #timeline: Timeline;
  readonly #attention: Readable<boolean>;
  readonly #onChange: (hasUnseen: boolean) => void;
  readonly #progress = new ReadProgress();
  readonly #visible = new Set<number>();
  readonly #observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries.filter(({ target }) => target.isConnected)) {
      this.#visible[isIntersecting ? "add" : "delete"](Number(target.getAttribute("data-seq")));
    }
    this.#update();
  });
  /** Undefined until the room has loaded. */
  #marker: Marker | undefined;

  constructor(
    client: KodamaClient,
    timeline: Timeline,
    attention: Readable<boolean>,
    onChange: (hasUnseen: boolean) => void,
  ) {
    this.#client = client;
    this.#timeline = timeline;
    this.#attention = attention;
    this.#onChange = onChange;
    attention.subscribe(() => this.#update());
    client.on("read", ({ roomId, userId, seq }) => {
      const marker = this.#marker;
      if (
        roomId === timeline.roomId &&
        userId === client.userId &&
        marker &&
        seq > marker.readSeq
      ) {
        this.set({ ...marker, readSeq: seq });
      }
    });
  }

  /** Takes the marker from the server. */
  set(marker: Marker): void {
    this.#marker = marker;
    this.#update();
  }

  /** Call after each render. */
  observe(items: Iterable<Element>): void {
    this.#observer.disconnect();
    this.#visible.clear();
    for (const item of items) {
      this.#observer.observe(item);
    }
  }

  markAllRead(): void {
    this.#read(this.#timeline.get().messages.at(-1)?.seq ?? 0);
    this.#onChange(false);
  }

  #read(readSeq: number): void {
    this.#marker = { readSeq, unread: 0 };
    this.#client.read(this.#timeline.roomId, readSeq);
  }

  #update(): void {
    const marker = this.#marker;
    if (!marker || this.#visible.size === 0) {
      return;
    }
    const view = this.#timeline.get();
    const newest = Math.max(...this.#visible);
    const { readSeq, skipsUnread } = this.#progress.update({
      view,
      marker,
      selfId: this.#client.userId,
      oldest: Math.min(...this.#visible),
      newest,
      attended: this.#attention.get(),
    });
    if (readSeq > marker.readSeq) {
      this.#read(readSeq);
    }
    this.#onChange(skipsUnread || Math.max(newest, readSeq) < (view.messages.at(-1)?.seq ?? 0));
  }
}
