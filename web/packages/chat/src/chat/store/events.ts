import type { KodamaClient, Message, RoomChange, User, UserPresence } from "@kodama/client";
import { currentTranslator } from "@kodama/ui/i18n";
import { describeRejection, reportUnhandled } from "@kodama/ui/requests";
import { LARGE_ROOM, SMALL_ROOM } from "./members";
import type { Membership } from "./membership";
import type { RoomList } from "./roomList";
import { withRoomChange } from "./rooms";
import type { ChatStore } from "./store";
import { withTyping } from "./typing";
import type { UserCache } from "./users";

/** The protocol's limit of `watch_presence`. */
const MAX_WATCHED_USERS = 1_000;
/** A subscription reports every watched user at once, and each store update runs all selectors. */
const PRESENCE_BATCH_MS = 20;

interface EventContext {
  readonly client: KodamaClient;
  readonly store: ChatStore;
  readonly rooms: RoomList;
  readonly members: Membership;
  readonly users: UserCache;
  notify(text: string): void;
}

/**
 * Applies connection, room, member, typing and presence events to the store. Returns the functions that
 * unsubscribe.
 */
export function applyEvents(chat: EventContext): (() => void)[] {
  const { client, store } = chat;
  const selfId = client.userId;
  const pendingPresence = new Map<string, UserPresence>();
  let watched = "";
  /** The latest `people` frame. One precedes the messages of a crowded room, and mentions of many. */
  let latestProfiles: readonly User[] = [];

  function cacheAuthor(userId: string): void {
    if (!store.getState().users.has(userId)) {
      chat.users.update(latestProfiles.filter((user) => user.userId === userId));
    }
  }

  function onMessage({ roomId, userId }: Message): void {
    cacheAuthor(userId);
    chat.members.ensureMember(roomId, userId);
    store.setState((state) => ({
      typing: withTyping(state.typing, { roomId, userId, isTyping: false }, selfId),
    }));
  }

  function onRoomChange(change: RoomChange): void {
    const t = currentTranslator();
    const before = store.getState().rooms.get(change.roomId);
    store.setState((state) => ({ rooms: withRoomChange(state.rooms, change, selfId) }));
    switch (change.change) {
      case "added":
      case "updated":
        store.setState((state) => {
          const missing = new Set(state.missingRooms);
          return missing.delete(change.roomId) ? { missingRooms: missing } : {};
        });
        void chat.rooms.loadOne(change.roomId);
        return;
      case "removed":
      case "deleted":
        if (before && !chat.rooms.isLeaving(change.roomId)) {
          const name = before.name ?? before.peer?.displayName ?? t("room.unnamed");
          chat.notify(t(change.change === "removed" ? "room.removed" : "room.deleted", { name }));
        }
    }
  }

  /**
   * Subscribes to the presence of users who are or may soon be visible: direct message peers first,
   * then the member list on screen, then the known members of small rooms.
   */
  function watchPresence(): void {
    const { rooms, members, listedRoomId, presence } = store.getState();
    const userIds = new Set<string>();
    for (const room of rooms.values()) {
      if (room.peer) {
        userIds.add(room.peer.userId);
      }
    }
    const small = [...members.values()].filter(({ byId }) => byId.size <= SMALL_ROOM);
    for (const list of [members.get(listedRoomId ?? ""), ...small]) {
      for (const userId of list?.byId.keys() ?? []) {
        userIds.add(userId);
      }
    }
    userIds.delete(selfId);
    const ids = [...userIds].slice(0, MAX_WATCHED_USERS);
    const key = ids.join();
    if (key !== watched) {
      watched = key;
      client.watchPresence(ids);
      // The status of a user who is no longer watched would become outdated.
      const kept = [...presence, ...pendingPresence].filter(([id]) => userIds.has(id));
      pendingPresence.clear();
      store.setState({ presence: new Map(kept) });
    }
  }

  function applyPresence(): void {
    const presence = new Map([...store.getState().presence, ...pendingPresence]);
    pendingPresence.clear();
    store.setState({ presence });
  }

  return [
    client.connection.subscribe(() => {
      const connection = client.connection.get();
      store.setState((state) => ({
        connection,
        wasOnline: state.wasOnline || connection.status === "online",
      }));
    }),
    client.on("welcome", (welcome) => {
      latestProfiles = [];
      store.setState(({ connects }) => ({
        maxContent: welcome.maxContent,
        connects: connects + 1,
      }));
    }),
    client.on("message", (message) => onMessage(message)),
    client.on("mention", ({ userId }) => cacheAuthor(userId)),
    client.on("refused", (change) => chat.notify(describeRejection(change, currentTranslator()))),
    client.on("noteConflict", () => chat.notify(currentTranslator()("note.conflict"))),
    client.on("read", (mark) => {
      if (mark.userId !== selfId) {
        chat.members.ensureMember(mark.roomId, mark.userId);
        chat.members.onRead(mark);
      }
    }),
    client.on("head", ({ roomId, readMarkers }) => {
      for (const marker of readMarkers.filter(({ userId }) => userId !== selfId)) {
        chat.members.onRead({ roomId, ...marker });
      }
    }),
    client.on("typing", (signal) => {
      const { blocked, rooms, users } = store.getState();
      // All viewers of a large room would look up an unknown user at the same moment.
      const isUnnamed =
        !users.has(signal.userId) && (rooms.get(signal.roomId)?.membersCount ?? 0) > LARGE_ROOM;
      if (signal.isTyping && (isUnnamed || blocked.has(signal.userId))) {
        return;
      }
      store.setState((state) => ({ typing: withTyping(state.typing, signal, selfId) }));
      if (signal.isTyping) {
        chat.users.request(signal.userId);
      }
    }),
    client.on("presence", (presence) => {
      if (pendingPresence.size === 0) {
        setTimeout(applyPresence, PRESENCE_BATCH_MS);
      }
      pendingPresence.set(presence.userId, presence);
    }),
    client.on("people", (users) => {
      latestProfiles = users;
      chat.users.applyChanges(users);
    }),
    client.on("room", (change) => onRoomChange(change)),
    client.on("error", reportUnhandled),
    store.subscribe((state, before) => {
      if (
        state.rooms !== before.rooms ||
        state.members !== before.members ||
        state.listedRoomId !== before.listedRoomId
      ) {
        watchPresence();
      }
    }),
  ];
}
