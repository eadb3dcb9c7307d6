import { type Chat, keyOf, type ServerList } from "@kodama/chat";
import { requestsOf } from "@kodama/chat/tasks";
import type { FollowedThread, Message, Room, SavedMessage, User } from "@kodama/client";

/** The part of the offline copy that is not a timeline. A list is undefined if it was never loaded. */
export interface StoredState {
  readonly rooms: readonly Room[];
  readonly users: readonly User[];
  /** The blocked users, whose messages must be collapsed from the first paint. */
  readonly blocked: ReadonlySet<string>;
  readonly groupMembers: ReadonlyMap<string, readonly string[]>;
  readonly mentions: readonly Message[] | undefined;
  readonly threads: readonly FollowedThread[] | undefined;
  readonly saved: readonly SavedMessage[] | undefined;
  readonly requests?: readonly Message[] | undefined;
  readonly quotes: readonly Message[];
  /** Applies to rooms without their own period. 0 keeps messages forever. */
  readonly retentionDays: number;
}

export function captureState(chat: Chat): StoredState {
  const { rooms, users, blocked, groupMembers, self } = chat.store.getState();
  return {
    rooms: [...rooms.values()].filter(({ role }) => role !== null),
    users: [...users.values()],
    blocked,
    groupMembers,
    mentions: itemsOf(chat.mentions.list),
    threads: itemsOf(chat.threads.list),
    saved: itemsOf(chat.saved.list),
    requests: itemsOf(requestsOf(chat).list),
    quotes: [...chat.messageCache.entries.getState().values()].flatMap((quote) => quote ?? []),
    retentionDays: self.serverRetentionDays ?? 0,
  };
}

/** Calls back when the result of `captureState` may have changed. Returns the functions that stop this. */
export function watchState(chat: Chat, changed: () => void): (() => void)[] {
  const fields = ["rooms", "users", "blocked", "groupMembers", "self"] as const;
  return [
    chat.store.subscribe(
      (now, before) => fields.some((key) => now[key] !== before[key]) && changed(),
    ),
    ...[chat.mentions, chat.threads, chat.saved, requestsOf(chat)].map(({ list }) =>
      list.store.subscribe(changed),
    ),
    chat.messageCache.entries.subscribe(changed),
  ];
}

/** Shows the stored data wherever the server has not responded yet. */
export function restoreState(chat: Chat, state: StoredState): void {
  chat.users.restore(state.users);
  chat.store.setState(({ blocked, groupMembers }) => ({
    blocked: blocked === chat.store.getInitialState().blocked ? state.blocked : blocked,
    groupMembers: new Map([...state.groupMembers, ...groupMembers]),
  }));
  chat.rooms.restore(state.rooms.map((room) => chat.reads.applyTo(room)));
  restoreList(chat.mentions.list, state.mentions);
  restoreList(chat.threads.list, state.threads);
  restoreList(chat.saved.list, state.saved);
  restoreList(requestsOf(chat).list, state.requests);
  const quotes = state.quotes.map((quote) => [keyOf(quote.roomId, quote.seq), quote] as const);
  chat.messageCache.entries.setState((known) => new Map([...quotes, ...known]), true);
}

function itemsOf<T>({ store }: ServerList<T>): readonly T[] | undefined {
  return store.getState().list?.items;
}

function restoreList<T>(list: ServerList<T>, items: readonly T[] | undefined): void {
  if (items && !itemsOf(list)) {
    list.store.setState({ list: { items } });
  }
}

/** Returns the messages of all previews, lists and quotes. */
export function messagesIn({
  rooms,
  mentions = [],
  threads = [],
  saved = [],
  requests = [],
  quotes,
}: StoredState): readonly Message[] {
  const previews = rooms.flatMap(({ lastMessage }) => lastMessage ?? []);
  return [
    ...previews,
    ...mentions,
    ...threads.map(({ message }) => message),
    ...saved,
    ...requests,
    ...quotes,
  ];
}

export function filterMessages(
  state: StoredState,
  keep: (message: Message) => boolean,
): StoredState {
  // The copies of 0.4.0 have the messages of inbox cards, which would otherwise never expire.
  const { inbox: _, ...known } = state as StoredState & { readonly inbox?: unknown };
  return {
    ...known,
    rooms: state.rooms.map(({ lastMessage, ...room }) =>
      lastMessage && keep(lastMessage) ? { ...room, lastMessage } : room,
    ),
    mentions: state.mentions?.filter(keep),
    threads: state.threads?.filter(({ message }) => keep(message)),
    saved: state.saved?.filter(keep),
    requests: state.requests?.filter(keep),
    quotes: state.quotes.filter(keep),
  };
}
