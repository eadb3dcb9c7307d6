import { randomUUID } from "node:crypto";
import { KodamaApi, type Message, ProblemError } from "@kodama/client";
import { type Account, apiFor, sendMany } from "../../src/accounts.js";
import { API_KEY } from "../../src/server.js";
import { TypedTexts } from "./invariants.js";

/** A seeded generator (mulberry32). */
export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = seed;
  }

  /** From 0 inclusive to 1 exclusive. */
  next(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let bits = Math.imul(this.#state ^ (this.#state >>> 15), this.#state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  }

  chance(probability: number): boolean {
    return this.next() < probability;
  }

  pick<T>(values: readonly T[]): T {
    return values[Math.floor(this.next() * values.length)] as T;
  }
}

/** A user and a message, which is usually one of the newest. */
export interface Target {
  readonly user: Account;
  readonly message: Message;
}

const LEVELS = ["all", "mentions", "none"] as const;
const FAR_FUTURE = "2099-01-01T00:00:00.000Z";

/** Three users in three rooms, who act at random through the HTTP API, as their other devices would. */
export class World {
  /** The actions so far, for failure messages. */
  readonly log: string[] = [];
  readonly random: Random;
  /** The last one owns the rooms and never leaves. */
  readonly users: readonly [Account, Account, Account];
  readonly roomIds: string[] = [];
  /** A further room, in which a member's first message starts a wait that outlasts the test. */
  slowRoomId = "";
  readonly typed = new TypedTexts();
  readonly #messages: Message[] = [];

  private constructor(seed: number, users: readonly [Account, Account, Account]) {
    this.random = new Random(seed);
    this.users = users;
  }

  /** `first` replaces the first user, for a test that needs to sign in with a password. */
  static async create(url: string, seed: number, first?: Account): Promise<World> {
    const [ann, ken, mei] = (await createUsers(url)) as [Account, Account, Account];
    const world = new World(seed, [first ?? ann, ken, mei]);
    const memberIds = [(first ?? ann).userId, ken.userId];
    for (const roomType of ["group", "group", "channel"] as const) {
      const name = `room-${world.roomIds.length}-${randomUUID().slice(0, 8)}`;
      const { roomId } = await mei.api.createRoom({ roomType, name, memberIds });
      world.roomIds.push(roomId);
      await world.send(mei, roomId);
    }
    return world;
  }

  async addSlowRoom(): Promise<void> {
    const [ann, ken, { api }] = this.users;
    const memberIds = [ann.userId, ken.userId];
    this.slowRoomId = (await api.createRoom({ roomType: "group", name: "slow", memberIds })).roomId;
    await api.updateRoom(this.slowRoomId, { slowModeS: 3_600 });
  }

  target(): Target {
    const { random } = this;
    const messages = random.chance(0.8) ? this.#messages.slice(-6) : this.#messages;
    return { user: random.pick(this.users), message: random.pick(messages) };
  }

  text(): string {
    const { username } = this.random.pick(this.users);
    const mention = this.random.pick(["", "", `@${username} `, `@${username} `, "@all ", "@here "]);
    return `${mention}text ${this.log.length}`;
  }

  async send(user: Account, roomId: string, placement = {}): Promise<void> {
    const content = this.text();
    const clientId = randomUUID();
    await user.api.sendMessage(roomId, { clientId, content, ...placement });
    // The server acknowledges a message before it assigns the sequence number.
    for (;;) {
      const { messages } = await this.users[2].api.messages(roomId, { limit: 20 });
      const message = messages.find((message) => message.clientId === clientId);
      if (message) {
        this.#messages.push(message);
        return;
      }
    }
  }

  /** Sends several screens of messages. */
  burst(roomId: string): Promise<void> {
    const owner = this.users[2];
    this.log.push(`burst (room ${this.roomIds.indexOf(roomId)})`);
    return sendMany(owner.api.baseUrl, owner, roomId, Array(60).fill("burst"));
  }

  /** Returns all messages that the server has. */
  async history(): Promise<Message[]> {
    const all: Message[] = [];
    for (const roomId of this.roomIds) {
      for (let afterSeq: number | undefined = 0; afterSeq !== undefined;) {
        const page = await this.users[2].api.messages(roomId, { afterSeq, limit: 200 });
        all.push(...page.messages);
        afterSeq = page.hasMore ? all.at(-1)?.seq : undefined;
      }
    }
    return all;
  }

  /** Forgets what a restore has removed from the server. */
  async restored(): Promise<void> {
    const kept = new Set((await this.history()).map(({ messageId }) => messageId));
    this.#messages.push(...this.#messages.splice(0).filter(({ messageId }) => kept.has(messageId)));
    this.typed.restored();
    this.log.push("restore");
  }

  /** Performs one random action. The server may reject it, for example from a user who has left. */
  async step(): Promise<void> {
    const target = this.target();
    const [name, act] = this.random.pick(Object.entries(this.#actions(target)));
    this.note(name, target);
    try {
      await act();
    } catch (error) {
      if (!(error instanceof ProblemError) || error.status >= 500) {
        throw error;
      }
    }
  }

  note(action: string, { user, message }: Target): void {
    const room = this.roomIds.indexOf(message.roomId);
    this.log.push(`user ${this.users.indexOf(user)}: ${action} (room ${room}, seq ${message.seq})`);
  }

  #actions({ user, message }: Target): Record<string, () => Promise<unknown>> {
    const { random } = this;
    const { api } = user;
    const { roomId, seq, messageId } = message;
    const rootSeq = message.threadSeq ?? seq;
    const owner = this.users[2];
    const author = this.users.find(({ userId }) => userId === message.userId) ?? user;
    const guest = user === owner ? this.users[0] : user;
    const rejoin = () => owner.api.putMember(roomId, guest.userId, "member");
    return {
      send: () => this.send(user, roomId),
      "send elsewhere": () => this.send(user, random.pick(this.roomIds)),
      "send quietly": () => this.send(user, roomId, { quiet: true }),
      reply: () => this.send(user, roomId, { threadSeq: rootSeq }),
      "reply twice": async () => {
        await this.send(user, roomId, { threadSeq: rootSeq });
        await this.send(owner, roomId, { threadSeq: rootSeq });
      },
      "reply in the room": () => this.send(user, roomId, { threadSeq: rootSeq, inRoom: true }),
      edit: () => author.api.changes.edit(roomId, seq, this.text()),
      delete: () => author.api.changes.delete(roomId, seq),
      react: () => api.changes.react(roomId, seq, "ok"),
      pin: () => owner.api.changes[random.chance(0.7) ? "pin" : "unpin"](roomId, seq),
      read: () => api.markRead(roomId, seq),
      "read thread": () => api.threads.markRead(roomId, rootSeq, seq),
      "see mention": () =>
        api.markMentionsRead(roomId, random.chance(0.3) ? { all: true } : { seqs: [seq] }),
      "mark unread": () => api.markUnread(roomId, seq),
      follow: () => api.threads[random.chance(0.6) ? "follow" : "unfollow"](roomId, rootSeq),
      save: () => (random.chance(0.7) ? api.saveMessage(messageId) : api.unsaveMessage(messageId)),
      leave: async () => {
        await (random.chance(0.5)
          ? guest.api.leave(roomId)
          : owner.api.removeMember(roomId, guest.userId));
        if (random.chance(0.4)) {
          await rejoin();
        }
      },
      rejoin,
      "room settings": () =>
        api.setRoomNotificationSettings(roomId, {
          level: random.pick(LEVELS),
          mutedUntil: random.chance(0.3) ? FAR_FUTURE : null,
        }),
      settings: () => api.setNotificationSettings({ level: random.pick(LEVELS) }),
      profile: () => this.users[0].api.updateMe({ displayName: `Name ${this.log.length}` }),
    };
  }
}

/**
 * Creates users through the admin API, which is faster than registering because it hashes no
 * password.
 */
async function createUsers(url: string): Promise<Account[]> {
  const { admin } = apiFor(url, API_KEY);
  const users = await admin.createUsers(
    ["Ann", "Ken", "Mei"].map((displayName) => ({
      username: `u${randomUUID().replaceAll("-", "").slice(0, 12)}`,
      displayName,
    })),
  );
  const tokens = await admin.createTokens(
    users.map(({ userId }) => userId),
    3_600,
  );
  return users.map((user, at) => {
    const token = tokens[at]?.accessToken ?? "";
    const accessToken = async () => ({ value: token, expiresAtMs: undefined });
    return {
      ...user,
      token,
      api: new KodamaApi({ baseUrl: url, tokens: { accessToken } }),
    } as Account;
  });
}
