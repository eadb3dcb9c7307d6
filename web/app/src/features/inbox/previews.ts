import { type InboxMessages, type Message, mergeNewer } from "@kodama/client";
import { createStore } from "zustand/vanilla";
import type { Chat } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { belongsTo, CARD_SIZE, type Card } from "./cards";

/** The limits of one request. */
export const MAX_RANGES = 20;
const MAX_SINGLE_MESSAGES = 60;
/** A room with this many messages ignores further live messages from other users. */
const MAX_LIVE_MESSAGES = 30;

/** What a request has fetched for a card. */
interface Fetched extends Pick<Card, "afterSeq" | "featured"> {
  readonly upToSeq: number;
  readonly hasMore: boolean;
}

/** The messages that the inbox has of one room. They can have gaps. */
interface Preview {
  readonly messages: readonly Message[];
  /** By card. */
  readonly fetched?: Readonly<Record<string, Fetched>>;
  readonly rev?: number;
  /** Whether the messages may have changed while the page was disconnected. */
  readonly isStale?: boolean;
}

const EMPTY: Preview = { messages: [] };

function merged(messages: readonly Message[]): Message[] {
  const bySeq = new Map<number, Message>();
  for (const message of messages) {
    bySeq.set(message.seq, mergeNewer(bySeq.get(message.seq) ?? message, message));
  }
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq);
}

/** Returns the messages of a card, and whether it has all that it needs. */
export function contentOf(card: Card, selfId: string, preview = EMPTY) {
  const { afterSeq = card.lastSeq, featured, listed, lastSeq, rootSeq } = card;
  const known = merged([...preview.messages, ...(listed ? [listed] : [])]);
  const fetched = preview.fetched?.[card.key];
  const inRange = known.filter(
    (message) =>
      belongsTo(card, message) &&
      message.seq > afterSeq &&
      message.seq <= lastSeq &&
      message.messageType !== "deleted",
  );
  const counted = inRange.filter(({ userId, quiet }) => userId !== selfId && !quiet);
  const hasAll = counted.length >= card.unread;
  const isFetched =
    fetched?.afterSeq !== undefined &&
    fetched.afterSeq <= afterSeq &&
    (fetched.hasMore ? fetched.afterSeq === afterSeq : fetched.upToSeq >= lastSeq);
  // The room's last message belongs on the card only if nothing before it is missing.
  const upToSeq = hasAll ? lastSeq : (fetched?.upToSeq ?? preview.messages.at(-1)?.seq ?? 0);
  const others = inRange
    .filter(({ seq }) => seq <= upToSeq && !featured.includes(seq))
    .slice(0, Math.max(0, CARD_SIZE - featured.filter((seq) => seq !== rootSeq).length));
  const messages = known.filter(
    (message) => featured.includes(message.seq) || others.includes(message),
  );
  return {
    messages,
    /** The number of unread messages that the card does not show. */
    hidden: Math.max(
      card.unread - counted.filter((message) => messages.includes(message)).length,
      card.mentions.filter((seq) => !messages.some((message) => message.seq === seq)).length,
    ),
    isComplete:
      (!preview.isStale ||
        (card.afterSeq === undefined && featured.every((seq) => seq === listed?.seq))) &&
      (hasAll || isFetched) &&
      featured.every(
        (seq) => fetched?.featured.includes(seq) || known.some((message) => message.seq === seq),
      ),
  };
}

/** Fetches the messages of cards in batches, and keeps them up to date. */
export class Previews {
  /** By room. */
  readonly store = createStore<ReadonlyMap<string, Preview>>(() => new Map());
  readonly #chat: Chat;
  /** The events since the request in flight began, which its response may lack. */
  #missed: (() => void)[] | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(chat: Chat) {
    this.#chat = chat;
    const on: Chat["client"]["on"] = (name, handle) =>
      chat.client.on(name, (event) => {
        handle(event);
        this.#missed?.push(() => handle(event));
      });
    const drop = (roomId: string) => this.#retain((id) => id !== roomId);
    on("changed", (message) => {
      if (this.#get(message.roomId).messages.some(({ seq }) => seq === message.seq)) {
        this.add(message);
      }
    });
    on("changeGap", ({ roomId }) => drop(roomId));
    on("restored", ({ roomId }) => drop(roomId));
    on("room", ({ roomId, change }) => change !== "updated" && drop(roomId));
    on("welcome", ({ rooms }) => {
      const revs = new Map(rooms.map(({ roomId, lastRev = 0 }) => [roomId, lastRev]));
      for (const [roomId, preview] of this.store.getState()) {
        if ((revs.get(roomId) ?? Number.POSITIVE_INFINITY) > (preview.rev ?? 0)) {
          this.#set(roomId, { ...preview, isStale: true });
        }
      }
    });
  }

  get messages(): readonly Message[] {
    return [...this.store.getState().values()].flatMap(({ messages }) => messages);
  }

  /** Shows the messages of the offline copy until the server responds. */
  restore(stored: readonly Message[]): void {
    const restored = new Map<string, Preview>();
    for (const message of stored) {
      const { messages } = restored.get(message.roomId) ?? EMPTY;
      restored.set(message.roomId, { messages: [...messages, message], isStale: true });
    }
    this.store.setState((known) => new Map([...restored, ...known]), true);
  }

  /**
   * Collects live messages while the inbox is open, so that they cause no request. The returned
   * function ends that, and discards the rooms that have been read.
   */
  watch(): () => void {
    const { client, store } = this.#chat;
    const stop = client.on("message", (message) => {
      if (
        message.userId === client.userId ||
        this.#get(message.roomId).messages.length < MAX_LIVE_MESSAGES
      ) {
        this.add(message);
        this.#missed?.push(() => this.add(message));
      }
    });
    return () => {
      stop();
      this.#retain((roomId) => {
        const room = store.getState().rooms.get(roomId);
        return !!(room?.unread || room?.unreadMentions || room?.unreadThreads);
      });
    };
  }

  add(message: Message): void {
    const preview = this.#get(message.roomId);
    this.#set(message.roomId, { ...preview, messages: merged([...preview.messages, message]) });
  }

  isMissing(card: Card): boolean {
    return !contentOf(card, this.#chat.client.userId, this.#get(card.room.roomId)).isComplete;
  }

  /**
   * Completes the `needed` cards, and fills the request with those `ahead`. The signal cancels only a
   * request that has not started, because scrolling on does not make a response useless.
   */
  load(needed: readonly Card[], ahead: readonly Card[], signal: AbortSignal): Promise<void> {
    const loaded = this.#queue.then(async () => {
      while (!signal.aborted && needed.some((card) => this.isMissing(card))) {
        let singles = 0;
        const batch = [...needed, ...ahead]
          .filter((card) => this.isMissing(card))
          .filter(({ featured }, index) => {
            singles += featured.length;
            return index < MAX_RANGES && singles <= MAX_SINGLE_MESSAGES;
          });
        await this.#fetch(batch);
      }
    });
    this.#queue = loaded.catch(() => undefined);
    return loaded;
  }

  async #fetch(cards: readonly Card[]): Promise<void> {
    const missed: (() => void)[] = [];
    this.#missed = missed;
    try {
      const response = await this.#chat.client.api.inbox.messages({
        ranges: cards.map(({ room: { roomId }, rootSeq, lastSeq, afterSeq = lastSeq }) => ({
          roomId,
          threadSeq: rootSeq,
          afterSeq,
        })),
        messages: cards.flatMap(({ room: { roomId }, featured }) =>
          featured.map((seq) => ({ roomId, seq })),
        ),
        limit: CARD_SIZE,
      });
      this.#chat.users.update(response.users);
      this.#accept(cards, response);
      missed.forEach((replay) => void replay());
    } finally {
      this.#missed = undefined;
    }
  }

  #accept(cards: readonly Card[], response: InboxMessages): void {
    const previews = new Map(this.store.getState());
    for (const [index, { key, room, lastSeq, afterSeq = lastSeq, featured }] of cards.entries()) {
      const { messages = [], hasMore = false, rev = 0 } = response.pages[index] ?? {};
      const known = previews.get(room.roomId);
      const before = known && !known.isStale ? known : EMPTY;
      const singles = response.messages.filter(({ roomId }) => roomId === room.roomId);
      const upToSeq = Math.max(messages.at(-1)?.seq ?? 0, hasMore ? 0 : lastSeq);
      previews.set(room.roomId, {
        messages: merged([...messages, ...singles, ...before.messages]),
        fetched: { ...before.fetched, [key]: { afterSeq, featured, upToSeq, hasMore } },
        rev: before.rev ?? rev,
      });
    }
    this.store.setState(previews, true);
  }

  #get(roomId: string): Preview {
    return this.store.getState().get(roomId) ?? EMPTY;
  }

  #set(roomId: string, preview: Preview): void {
    this.store.setState((all) => new Map(all).set(roomId, preview), true);
  }

  #retain(keep: (roomId: string) => boolean): void {
    this.store.setState((all) => new Map([...all].filter(([roomId]) => keep(roomId))), true);
  }
}

export const previewsOf = perChat((chat) => new Previews(chat));
