export interface FakeReaction {
  reaction: string;
  count: number;
  user_ids: string[];
  mine?: boolean;
}

export interface FakeMessage {
  room_id: string;
  seq: number;
  message_id: string;
  user_id: string;
  client_id: string;
  content: string;
  message_type: string;
  timestamp: string;
  rev?: number;
  edited_at?: string;
  pinned_at?: string;
  reactions?: FakeReaction[];
  blocks?: object[];
  buttons?: { id: string; label: string }[];
  quote_seq?: number;
  thread_seq?: number;
  in_room?: boolean;
  replies?: { count: number; last_seq: number; last_at: string; user_ids: string[] };
}

/** A message change. `reactor` is the reacting user if the change is a reaction. */
interface Change {
  readonly rev: number;
  readonly seq: number;
  readonly reactor: string | undefined;
}

/** A room with its current messages and their change log. */
export class FakeRoom {
  readonly messages: FakeMessage[] = [];
  readonly members: Set<string>;
  expiredSeq = 0;
  readonly #changes: Change[] = [];

  constructor(members: readonly string[]) {
    this.members = new Set(members);
  }

  get lastRev(): number {
    return this.#changes.length;
  }

  /** Simulates a restore from backup: truncates the messages and clears the change log. */
  restore(lastSeq: number): void {
    this.messages.splice(lastSeq);
    this.#changes.length = 0;
    for (const message of this.messages) {
      delete message.rev;
    }
  }

  /** Returns a backup of the room. */
  copy(): FakeRoom {
    const copy = new FakeRoom([...this.members]);
    copy.messages.push(...structuredClone(this.messages));
    copy.#changes.push(...this.#changes);
    copy.expiredSeq = this.expiredSeq;
    return copy;
  }

  /** Simulates retention, which deletes all messages up to `seq`. */
  expire(seq: number): void {
    while (this.expiredSeq < Math.min(seq, this.messages.length)) {
      this.delete(++this.expiredSeq);
    }
  }

  edit(seq: number, content: string): void {
    this.#change(seq, undefined, { content, edited_at: new Date().toISOString() });
  }

  delete(seq: number): void {
    const message = this.messages[seq - 1];
    delete message?.reactions;
    delete message?.edited_at;
    delete message?.buttons;
    delete message?.blocks;
    this.#change(seq, undefined, { content: "—", message_type: "deleted" });
  }

  /** Simulates a bot that replaces the text, buttons and blocks of its message. */
  botUpdate(seq: number, content: string, ...labels: readonly string[]): void {
    const buttons = labels.map((label) => ({ id: label, label }));
    const elements = labels.map((label) => ({ type: "button", accessibility_label: label }));
    this.#change(seq, undefined, { content, buttons, blocks: [{ type: "actions", elements }] });
  }

  /** Toggles a user's reaction. */
  react(seq: number, userId: string, reaction: string): void {
    const before = this.messages[seq - 1]?.reactions ?? [];
    const known = before.find((one) => one.reaction === reaction)?.user_ids ?? [];
    const user_ids = known.includes(userId)
      ? known.filter((one) => one !== userId)
      : [userId, ...known];
    const next = { reaction, count: user_ids.length, user_ids };
    const reactions = known.length
      ? before.map((one) => (one.reaction === reaction ? next : one))
      : [...before, next];
    this.#change(seq, userId, { reactions: reactions.filter((one) => one.count > 0) });
  }

  pin(seq: number, on: boolean): void {
    const message = this.messages[seq - 1];
    if (message && (message.pinned_at !== undefined) !== on) {
      this.#change(seq, undefined, {});
      delete message.pinned_at;
      Object.assign(message, on && { pinned_at: new Date().toISOString() });
    }
  }

  /** Updates the thread summary of the root message for a new reply. */
  addReply({ thread_seq = 0, seq, timestamp, user_id }: FakeMessage): void {
    const replies = this.messages.filter((message) => message.thread_seq === thread_seq);
    const user_ids = [...new Set([user_id, ...replies.map((one) => one.user_id).reverse()])];
    this.#change(thread_seq, undefined, {
      replies: {
        ...{ count: replies.length, last_seq: seq, last_at: timestamp },
        user_ids: user_ids.slice(0, 3),
      },
    });
  }

  /** Returns a message as the server would return it to a user. */
  seenBy(userId: string, message: FakeMessage): FakeMessage {
    return this.#seen(message, userId, () => true);
  }

  /** Returns the messages changed after a `rev`, as they appear in a pushed `changes` frame. */
  pushedChanges(userId: string, afterRev: number): FakeMessage[] {
    const changes = this.#changes.slice(afterRev);
    return this.since(afterRev, 0).map((message) =>
      this.#seen(message, userId, () =>
        changes.some(({ seq, reactor }) => seq === message.seq && reactor === userId),
      ),
    );
  }

  /** Returns the response to a request for changes. */
  page(userId: string, afterRev: number, minSeq = 0, limit = 50): object {
    const all = this.since(afterRev, minSeq);
    const messages = all.slice(0, limit);
    const has_more = all.length > limit;
    const rev = has_more ? messages.at(-1)?.rev : this.lastRev;
    return { messages: messages.map((message) => this.seenBy(userId, message)), rev, has_more };
  }

  /** Returns the messages changed after a `rev`, ordered by their last change. */
  since(afterRev: number, minSeq: number): FakeMessage[] {
    return this.messages
      .filter(({ rev = 0, seq }) => rev > afterRev && seq >= minSeq)
      .sort((a, b) => (a.rev ?? 0) - (b.rev ?? 0));
  }

  #seen(message: FakeMessage, userId: string, includesMine: () => boolean): FakeMessage {
    const reactions = message.reactions?.map((one) => ({
      ...one,
      ...(includesMine() && { mine: one.user_ids.includes(userId) }),
    }));
    return { ...message, ...(reactions && { reactions }) };
  }

  #change(seq: number, reactor: string | undefined, fields: Partial<FakeMessage>): void {
    const message = this.messages[seq - 1];
    if (message && message.message_type !== "deleted") {
      this.#changes.push({ rev: this.lastRev + 1, seq, reactor });
      Object.assign(message, fields, { rev: this.lastRev });
    }
  }
}
