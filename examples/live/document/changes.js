import * as Y from "yjs";

/** A change of the document, or a part of a long one: `2/3 BASE64`. */
const CHANGE = "yjs.change";
/** Where to begin to read: what is behind this `seq` holds the whole document. */
const START = "yjs.start";

/** Of other types than text a message takes 32 KiB. */
const PART = 30_000;
/** After so many messages they are packed together. */
const MANY = 200;

export const toText = (bytes) => btoa(Array.from(bytes, (one) => String.fromCharCode(one)).join(""));
export const fromText = (text) => Uint8Array.from(atob(text), (one) => one.charCodeAt(0));

/** Keeps a document the same as the room has it, from where the document stands now. */
export async function follow({ client, api, userId }, room, doc) {
  /** Long changes of which a part is still to come, by who says them. */
  const unfinished = new Map();
  let start = 0;

  // Yjs takes changes in any order and more than once, so nothing has to be remembered of them.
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

  // What comes while the past is read waits for it.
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

  // What was written without a network, and from now on each change of this page.
  const own = Y.encodeStateAsUpdate(doc, Y.encodeStateVector(there));
  if (!Y.snapshotContainsUpdate(Y.snapshot(there), own)) say(own);
  doc.on("update", (change, from) => from !== room && say(change));

  const late = waiting.filter((message) => message.seq > seq);
  waiting = undefined;
  late.forEach(heard);

  /** Who began to read here would miss the first parts of a change. One that was given up long ago does not count. */
  function isInChange(here) {
    return [...unfinished.values()].some((change) => here - change.seq < MANY);
  }

  async function heard(message) {
    take(message, doc);
    const isOwn = message.userId === userId;
    if (isOwn && message.messageType === START) {
      // Who opens the document finds it by the pin, and the old changes are read by nobody any more.
      for (const old of await api.changes.pins(room)) await api.changes.unpin(room, old.seq);
      await api.changes.pin(room, message.seq);
    } else if (isOwn && message.seq - start > MANY && !isInChange(message.seq)) {
      start = message.seq;
      say(Y.encodeStateAsUpdate(doc));
      client.send(room, `${message.seq}`, { messageType: START, quiet: true });
    }
  }
}
