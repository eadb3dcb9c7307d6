import { isInRoom, type Message, type PendingChange, type StateChange } from "@kodama/client";
import { hasGroupMention, isUnreadMention, type MentionStore, mentionsUser } from "./mentions";
import { watchOwnGroups } from "./ownGroups";
import type { ChatParts, ReadTracker } from "./readTracker";
import {
  type Rooms,
  withChangedMessage,
  withMessage,
  withoutMessage,
  withRead,
  withUnread,
  withUpdate,
} from "./rooms";
import type { SavedMessageStore } from "./saved";
import { fetchState } from "./stateBatch";
import type { UserCache } from "./users";
import type { WideMentions } from "./wideMentions";

interface UserStateParts extends ChatParts {
  readonly reads: ReadTracker;
  readonly mentions: MentionStore;
  readonly wideMentions: WideMentions;
  readonly saved: SavedMessageStore;
  readonly users: UserCache;
}

/**
 * Keeps the user's own state equal to the server's: unread counts, mentions, threads, saved messages,
 * settings, blocked users and profile. New messages and mentions are counted here. Every event whose result
 * only the server knows causes a refetch. Returns the functions that stop listening.
 */
export function syncUserState(chat: UserStateParts): (() => void)[] {
  const {
    client,
    store,
    refresher,
    rooms,
    reads,
    threads,
    mentions,
    saved,
    wideMentions: wide,
  } = chat;
  const { api, userId: selfId } = client;
  const roomOf = (roomId: string) => store.getState().rooms.get(roomId);
  const update = (next: (rooms: Rooms) => Rooms) =>
    store.setState((state) => ({ rooms: next(state.rooms) }));

  function loadSelf(): void {
    void refresher.runNow("self", async (isLatest) => {
      const self = await fetchState(api, "self", () => api.me());
      if (isLatest()) {
        store.setState({ self });
        chat.users.update([self]);
      }
    });
  }

  function loadSettings(): void {
    void refresher.runNow("settings", async (isLatest) => {
      const notificationSettings = await fetchState(api, "notifications", () =>
        api.notificationSettings(),
      );
      if (isLatest()) {
        store.setState({ notificationSettings });
      }
    });
  }

  function loadBlocks(): void {
    void refresher.runNow("blocks", async (isLatest) => {
      const { users } = await fetchState(api, "blocks", async () => ({
        users: await api.moderation.blockedUsers(),
      }));
      if (isLatest()) {
        chat.users.update(users);
        store.setState({ blocked: new Set(users.map(({ userId }) => userId)) });
      }
    });
  }

  function loadModel(): void {
    void refresher.runNow("model", async (isLatest) => {
      const model = await fetchState(api, "model", () => api.getModel());
      if (isLatest()) {
        store.setState({ model });
      }
    });
  }

  /** Loads what the first screen needs, so it cannot wait for the connection. */
  function loadAccount(): void {
    loadSelf();
    loadSettings();
    loadBlocks();
  }

  function loadListsSoon(): void {
    threads.list.loadSoon();
    mentions.list.loadSoon();
    saved.list.loadSoon();
  }

  function loadAll(): void {
    refresher.reset();
    if (store.getState().roomsStatus === "loading") {
      rooms.loadSoon(); // The request in flight began before the connection.
    } else {
      void rooms.load();
    }
    loadAccount();
    loadModel();
    ownGroups.load();
    for (const { list } of [threads, mentions, saved]) {
      void list.load();
    }
  }

  function loadMentionsSoon(): void {
    rooms.loadSoon();
    mentions.list.loadSoon();
  }

  const ownGroups = watchOwnGroups(chat, loadMentionsSoon);

  /** Drops the mentions that do not count: those by a blocked user, and those of other groups. */
  function withRelevantMentions(message: Message): Message {
    return store.getState().blocked.has(message.userId)
      ? { ...message, mentions: [], groupMentions: [] }
      : ownGroups.isForOthers(message)
        ? { ...message, groupMentions: [] }
        : message;
  }

  function onMessage(received: Message): void {
    const { roomId, seq } = received;
    const room = roomOf(roomId);
    const announced = wide.applyAnnounced(received);
    const message = announced === undefined ? withRelevantMentions(received) : received;
    // An edit that was missed may have added @all for other members only.
    const isInDoubt =
      announced === undefined &&
      (hasGroupMention(message) || (!!message.editedAt && mentionsUser(message, selfId)));
    wide.remember(received);
    const isUnread = announced === undefined && mentionsUser(message, selfId);
    update((all) => withMessage(all, message, selfId, isUnread));
    if (isInDoubt) {
      mentions.changed(message, true);
    } else if (announced ?? mentions.isNamed(message)) {
      mentions.set(message, true);
    }
    if (!room) {
      void rooms.loadOne(roomId);
    } else if (isInDoubt || seq > room.lastSeq + 1) {
      rooms.invalidate(roomId);
    }
  }

  /** The last edit of each unread mention, which every later reaction or vote repeats. */
  const checkedEdits = new Map<string, string | undefined>();

  /** An edit can end a mention unnoticed: `@all` does not count for members who joined later. */
  function isNewEdit({ messageId, editedAt }: Message): boolean {
    const isNew = checkedEdits.get(messageId) !== editedAt;
    checkedEdits.set(messageId, editedAt);
    return isNew;
  }

  function onChanged(message: Message): void {
    const { roomId, threadSeq } = message;
    const previous = wide.remember(message, mentions.find(message));
    const isApplied =
      message.messageType === "deleted"
        ? applyWideDeletion(message, previous)
        : applyWideChange(message, previous);
    if (!isApplied) {
      verifyChange(withRelevantMentions(message));
    } else if (message.editedAt || message.seq >= (roomOf(roomId)?.lastMessage?.seq ?? 0)) {
      rooms.touch(roomId);
    }
    update((all) => withChangedMessage(all, message));
    saved.changed(message);
    threads.changed(message);
    if (message.messageType === "deleted" && threadSeq && threads.mayList(roomId, threadSeq)) {
      rooms.invalidateThreads(roomId);
    }
  }

  /** Applies the deletion of a mention of many users. Returns false if the result is unknown. */
  function applyWideDeletion(message: Message, previous: Message | undefined): boolean {
    const { roomId, seq, threadSeq, rev = 0 } = message;
    const room = roomOf(roomId);
    const mayCountInUnlistedThread =
      threadSeq && room?.unreadThreads && threads.list.store.getState().list?.cursor;
    if (!previous || !room || mayCountInUnlistedThread) {
      return false;
    }
    // `lastRev` is that of the room's last response, which may already reflect the deletion.
    if (previous.messageType !== "deleted" && rev > room.lastRev) {
      update((all) => withUpdate(all, roomId, (known) => withoutMessage(known, previous, selfId)));
    }
    wide.removeUnread(roomId, seq);
    mentions.set(message, false);
    return true;
  }

  /** Applies any other change of a mention of many users. Returns false if the result is unknown. */
  function applyWideChange(message: Message, previous: Message | undefined): boolean {
    const announced = wide.applyAnnounced(message);
    if (announced !== undefined) {
      mentions.set(message, announced);
      return true;
    }
    if (wide.isCovered(message)) {
      mentions.update(message);
      return true;
    }
    const { notificationSettings: settings } = store.getState();
    const isRemoved =
      !!previous &&
      (previous.rev ?? 0) < (message.rev ?? 0) &&
      !hasGroupMention(message) &&
      !mentions.isNamed(message) &&
      !!settings &&
      !settings.keywords?.length;
    if (isRemoved) {
      wide.removeUnread(message.roomId, message.seq);
      mentions.set(message, false);
    }
    return isRemoved;
  }

  /** Fetches the counts and mentions that a change may have affected. */
  function verifyChange(message: Message): void {
    const { roomId, seq } = message;
    const room = roomOf(roomId);
    const isDeleted = message.messageType === "deleted";
    // The final text of a bot's streamed answer can add mentions, but has no `editedAt`.
    const author = store.getState().users.get(message.userId);
    const mayHaveNewText = !!message.editedAt || !author || author.bot;
    mentions.changed(message, mayHaveNewText);
    const wasCounted =
      (isInRoom(message) && seq > (room?.readSeq ?? 0)) ||
      (message.threadSeq !== undefined && room?.unreadThreads);
    const wasMention = isUnreadMention(room, seq);
    const changesMention =
      hasGroupMention(message) ||
      wasMention !== mentionsUser(message, selfId) ||
      (wasMention && isNewEdit(message));
    if (isDeleted ? wasCounted || changesMention : mayHaveNewText && changesMention) {
      rooms.invalidate(roomId);
    } else if (isDeleted || message.editedAt || seq >= (room?.lastMessage?.seq ?? 0)) {
      rooms.touch(roomId);
    }
  }

  function onState({ changed, roomId }: StateChange): void {
    if (changed === "mentions" && store.getState().notificationSettings?.keywords?.length) {
      mentions.list.loadSoon(); // The server matches keywords after it has delivered the message.
    }
    if (roomId !== undefined && /^(mentions|room_settings)$/.test(changed)) {
      rooms.invalidate(roomId);
    } else if (roomId !== undefined && changed === "threads") {
      rooms.invalidateThreads(roomId);
    } else if (changed === "threads") {
      threads.list.loadSoon();
    } else if (changed === "saved") {
      saved.list.loadSoon();
    } else if (changed === "settings") {
      loadSettings();
    } else if (changed === "blocks") {
      loadBlocks();
      loadMentionsSoon();
    } else if (changed === "all") {
      loadAll();
    }
  }

  /** A change made here shows at once. If the server rejects or ignores it, no event corrects the page. */
  let pending: readonly PendingChange[] = [];
  function onPendingChanges(): void {
    const before = pending;
    pending = client.changes.pending.get();
    const remaining = new Set(pending.map(({ clientId }) => clientId));
    for (const { clientId, roomId, deed } of before) {
      if (!remaining.has(clientId)) {
        onState({ changed: STATE_OF[deed.kind.replace(/^un/, "")] ?? "", roomId });
      }
    }
  }

  loadAccount();
  return [
    threads.list.store.subscribe(() => reads.reportListedThreads()),
    client.changes.pending.subscribe(onPendingChanges),
    client.on("welcome", () => reads.connected()),
    client.on("welcome", loadAll),
    client.on("restored", ({ roomId }) => {
      reads.restored(roomId);
      rooms.loadSoon();
      loadListsSoon();
    }),
    client.on("state", onState),
    ...wide.listen(),
    client.on("message", onMessage),
    client.on("changed", onChanged),
    client.on("people", (users) => users.some(({ userId }) => userId === selfId) && loadSelf()),
    client.on("room", ({ roomId, change }) => {
      rooms.touch(roomId);
      if (change !== "updated") {
        loadListsSoon();
      }
      if (change === "removed" || change === "deleted") {
        reads.confirm(roomId, Number.POSITIVE_INFINITY);
      }
    }),
    client.on("outbox", ({ roomId, threadSeq, state, seq }) => {
      if (threadSeq !== undefined) {
        if (seq) {
          reads.replied(roomId, threadSeq, seq);
        } else if (state === "queued") {
          reads.replying(roomId, threadSeq);
        }
        return;
      }
      if (state === "queued") {
        reads.held.delete(roomId);
      }
      // The user's own message is read, unless that would skip messages that were never on screen.
      // The unread count cannot decide that, because it is outdated after a disconnect.
      if (state === "confirmed" && seq && roomOf(roomId)?.readSeq === seq - 1) {
        reads.room(roomId, seq);
      }
    }),
    client.on("read", (mark) => {
      const { roomId, userId, seq } = mark;
      if (userId === selfId) {
        reads.confirm(roomId, seq);
        rooms.touch(roomId);
        update((all) => withRead(all, mark, selfId));
        const room = roomOf(roomId);
        rooms.verifyUnreadCount(
          roomId,
          !!room && room.readSeq < (room.lastMessage?.seq ?? room.lastSeq),
        );
      }
    }),
    client.on("unread", (mark) => {
      reads.markedUnread(mark);
      update((all) => withUnread(all, mark));
      rooms.invalidate(mark.roomId);
    }),
  ];
}

/** The state that each kind of local change affects. */
const STATE_OF: Readonly<Record<string, StateChange["changed"]>> = {
  save: "saved",
  follow: "threads",
  markUnread: "mentions",
};
