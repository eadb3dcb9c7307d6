import type { KodamaApi, Member, User } from "@kodama/client";
import type { ChatState, ChatStore } from "./store";

const MAX_IDS_PER_REQUEST = 100;
/** The limit of `watchProfiles`. */
const MAX_WATCHED = 4_000;
/** The server rejects a whole request if one of its IDs is malformed. */
const USER_ID = /^[1-9]\d{0,18}$/;

/**
 * Caches user profiles: names, avatars and statuses. Users who are not in a loaded member list are
 * fetched on demand, in one request for all that are requested in the same tick. A stale profile,
 * or one whose fetch failed, is fetched when it is next requested. The server sends the changes of
 * the profiles that were used most recently.
 */
export class UserCache {
  readonly #api: Pick<KodamaApi, "users" | "findUsers">;
  readonly #store: ChatStore;
  readonly #requested = new Set<string>();
  /** The users whose profile is missing after a failure, or may have changed during a disconnect. */
  #stale = new Set<string>();
  /** The last change of each profile. A response that the server built before it can arrive later. */
  readonly #lastChanges = new Map<string, User>();
  readonly #queue: string[] = [];
  readonly #requestedNames = new Set<string>();
  /** The least recently used comes first. */
  readonly #watched = new Set<string>();
  readonly #watch: (userIds: readonly string[]) => void;
  #isWatchQueued = false;
  /** Whether some cached profiles no longer receive their changes. */
  hasUnwatched = false;

  constructor(
    api: Pick<KodamaApi, "users" | "findUsers">,
    store: ChatStore,
    watch: (userIds: readonly string[]) => void = () => undefined,
  ) {
    this.#watch = watch;
    this.#api = api;
    this.#store = store;
  }

  /** Stores complete user profiles from a response, and watches them. */
  update(users: Iterable<User>): void {
    const all = [...users];
    all.forEach(({ userId }) => void this.#use(userId));
    this.#put(all);
    for (const user of all) {
      const change = this.#lastChanges.get(user.userId);
      if (change && !isSameProfile(userOf(user), change)) {
        this.#lastChanges.delete(user.userId);
        this.#stale.add(user.userId);
        this.request(user.userId);
      }
    }
  }

  /** Applies changed profiles. An unknown user is fetched when shown. */
  applyChanges(users: readonly User[]): void {
    const { users: known, self } = this.#store.getState();
    const changed = users.filter(({ userId }) => known.has(userId));
    this.#put(changed);
    for (const user of changed.filter(({ userId }) => userId !== self.userId)) {
      this.#lastChanges.set(user.userId, userOf(user));
    }
  }

  #put(users: readonly User[]): void {
    const known = this.#store.getState().users;
    const changedUsers = new Map<string, User>();
    for (const person of users) {
      const user = userOf(person);
      this.#stale.delete(user.userId);
      if (!isSameProfile(user, known.get(user.userId))) {
        changedUsers.set(user.userId, user);
      }
    }
    if (changedUsers.size > 0) {
      this.#store.setState((state) => ({
        users: new Map([...state.users, ...changedUsers]),
        ...withProfiles(state, changedUsers),
      }));
    }
  }

  /** Adds the unknown ones of these stored profiles, as stale. */
  restore(stored: readonly User[]): void {
    const added = stored.filter(({ userId }) => !this.#store.getState().users.has(userId));
    this.#put(added);
    added.forEach(({ userId }) => void this.#stale.add(userId));
  }

  /** Searches users by any part of their name and caches their profiles. */
  async find(
    text: string,
    options?: Parameters<KodamaApi["findUsers"]>[1],
  ): Promise<readonly User[]> {
    const found = await this.#api.findUsers(text, options);
    this.update(found);
    return found;
  }

  /** Fetches a user's profile unless it is current or already requested. */
  request(userId: string): void {
    if (this.#store.getState().users.has(userId)) {
      this.#use(userId);
    }
    const isKnown = this.#requested.has(userId) || this.#store.getState().users.has(userId);
    if ((isKnown && !this.#stale.delete(userId)) || !USER_ID.test(userId)) {
      return;
    }
    this.#requested.add(userId);
    if (this.#queue.length === 0) {
      queueMicrotask(() => this.#fetchQueued());
    }
    this.#queue.push(userId);
  }

  /** Fetches the users that match a name, once. */
  requestByName(name: string): void {
    if (!this.#requestedNames.has(name)) {
      this.#requestedNames.add(name);
      this.find(name).catch(() => this.#requestedNames.delete(name));
    }
  }

  /** Marks the profiles of all other users as stale. */
  invalidateAll(): void {
    const { users, self } = this.#store.getState();
    this.#stale = new Set([...this.#requested, ...users.keys()]);
    this.#stale.delete(self.userId);
  }

  #use(userId: string): void {
    const isNew = !this.#watched.delete(userId);
    if (userId !== this.#store.getState().self.userId) {
      this.#watched.add(userId);
    }
    if (this.#watched.size > MAX_WATCHED) {
      this.#watched.delete(this.#watched.values().next().value ?? userId);
      this.hasUnwatched = true;
    }
    if (isNew && this.#watched.has(userId) && !this.#isWatchQueued) {
      this.#isWatchQueued = true;
      queueMicrotask(() => {
        this.#isWatchQueued = false;
        this.#watch([...this.#watched]);
      });
    }
  }

  #fetchQueued(): void {
    while (this.#queue.length > 0) {
      const ids = this.#queue.splice(0, MAX_IDS_PER_REQUEST);
      this.#api.users(ids).then(
        (users) => {
          this.update(users);
          const { users: known, hiddenUsers } = this.#store.getState();
          const absent = ids.filter((userId) => !known.has(userId));
          if (absent.length > 0) {
            this.#store.setState({ hiddenUsers: new Set([...hiddenUsers, ...absent]) });
          }
        },
        () => ids.forEach((userId) => void this.#stale.add(userId)),
      );
    }
  }
}

const USER_FIELDS = [
  "userId",
  "username",
  "displayName",
  "former",
  "deactivated",
  "bot",
  "guest",
  "reading",
  "pictureUrl",
  "status",
  "workingHours",
  "jobTitle",
  "department",
] as const satisfies readonly (keyof User)[];

/** Returns only the fields of `User`, in a fixed order. Members and the own user have more. */
function userOf(user: User): User {
  const fields = USER_FIELDS.map((field) => [field, user[field]]);
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

function isSameProfile(user: User, other: User | undefined): boolean {
  return other !== undefined && JSON.stringify(user) === JSON.stringify(other);
}

/** Returns the rooms and member lists with the changed profiles applied. */
function withProfiles(
  { rooms, members }: ChatState,
  changedUsers: ReadonlyMap<string, User>,
): Pick<ChatState, "rooms" | "members"> {
  const nextRooms = new Map(rooms);
  for (const [roomId, room] of rooms) {
    const peer = room.peer && changedUsers.get(room.peer.userId);
    if (peer) {
      nextRooms.set(roomId, { ...room, peer });
    }
  }
  const nextMembers = new Map(members);
  for (const [roomId, list] of members) {
    const known = [...changedUsers.values()].filter(({ userId }) => list.byId.has(userId));
    if (known.length > 0) {
      const byId = new Map(list.byId);
      for (const user of known) {
        const { role, readSeq, joinedAt, sources } = list.byId.get(user.userId) as Member;
        byId.set(user.userId, {
          ...user,
          role,
          readSeq,
          ...(joinedAt && { joinedAt }),
          ...(sources && { sources }),
        });
      }
      nextMembers.set(roomId, { ...list, byId });
    }
  }
  return { rooms: nextRooms, members: nextMembers };
}
