import * as Y from "yjs";

/** A document update, or one chunk of a large one: `2/3 BASE64`. */
const CHANGE = "yjs.change";
/** Marks a snapshot: the messages after this `seq` contain the whole document. */
const START = "yjs.start";

/** Messages of types other than text can hold 32 KiB. */
const PART = 30_000;
/** A snapshot is written after this many messages. */
const MANY = 200;

export const toText = (bytes) => btoa(Array.from(bytes, (one) => String.fromCharCode(one)).join(""));
export const fromText = (text) => Uint8Array.from(atob(text), (one) => one.charCodeAt(0));

/** Keeps a document in sync with the room, starting from the document's current state. */
export async function follow({ client, api, userId }, room, doc) {
  /** Incomplete chunked updates, by sender. */
  const unfinished = new Map();
  let start = 0;

  // Yjs updates are commutative and idempotent, so no ordering or deduplication is needed.
  const take = ({ messageType, content, userId, seq }, ...docs) => {
    if (messageType === START) {
      start = Math.max(start, Number(content));
    } else if (messageType === CHANGE) {
      const [place, text] = content.split(" ");
      const [part, of] = place.split("/");
      const change = part === "1" ? { text: "" } : unfinished.get(userId);
      unfinished.delete(userId);
      if (change && part === of) {
        for (const one of docs) Y.applyUpdate(one, fromText(change.text + text), room);
      } else if (change) {
        unfinished.set(userId, { text: change.text + text, seq });
      }
    }
    return seq;
  };
  const say = (change) => {
    const text = toText(change);
    const of = Math.ceil(text.length / PART);
    for (let part = 1; part <= of; part++) {
      const content = `${part}/${of} ${text.slice((part - 1) * PART, part * PART)}`;
      client.send(room, content, { messageType: CHANGE, quiet: true });
    }
  };

  // Buffer live messages while the history is read.
  let waiting = [];
  client.on("message", (message) => {
    if (message.roomId === room) waiting ? waiting.push(message) : heard(message);
  });

  const there = new Y.Doc();
  const begun = await api.changes.pins(room);
  let seq = Math.max(0, ...begun.map(({ content }) => Number(content)));
  start = seq;
  for (let more = true; more; ) {
    const page = await api.messages(room, { afterSeq: seq, limit: 200 });
    for (const message of page.messages) seq = take(message, doc, there);
    more = page.hasMore;
  }

  // Send offline edits, and then every local update.
  const own = Y.encodeStateAsUpdate(doc, Y.encodeStateVector(there));
  if (!Y.snapshotContainsUpdate(Y.snapshot(there), own)) say(own);
  doc.on("update", (change, from) => from !== room && say(change));

  const late = waiting.filter((message) => message.seq > seq);
  waiting = undefined;
  late.forEach(heard);

  /**
   * A snapshot here would cut off the first chunks of an update. Long-abandoned updates are
   * ignored.
   */
  function isInChange(here) {
    return [...unfinished.values()].some((change) => here - change.seq < MANY);
  }

  async function heard(message) {
    take(message, doc);
    const isOwn = message.userId === userId;
    if (isOwn && message.messageType === START) {
      // Pin the snapshot marker, so that new readers start there and skip older updates.
      for (const old of await api.changes.pins(room)) await api.changes.unpin(room, old.seq);
      await api.changes.pin(room, message.seq);
    } else if (isOwn && message.seq - start > MANY && !isInChange(message.seq)) {
      start = message.seq;
      say(Y.encodeStateAsUpdate(doc));
      client.send(room, `${message.seq}`, { messageType: START, quiet: true });
    }
  }
}
