import { KodamaClient, liveEvents, TokenSession } from "KODAMA/embed/client.js";
import { IndexeddbPersistence } from "y-indexeddb";
import { applyAwarenessUpdate, Awareness, encodeAwarenessUpdate } from "y-protocols/awareness";
import * as Y from "yjs";
import { follow, fromText, toText } from "./changes.js";

/*
 * The document loads from local storage and can be edited offline. Each update is a message,
 * because it must not be lost, and is quiet, so that it triggers no notification. Cursor positions
 * are live events.
 */
const doc = new Y.Doc();
const content = doc.getText("content");
await new IndexeddbPersistence("ROOM", doc).whenSynced;
navigator.serviceWorker?.register("/sw.js");
show();
content.observe(show);
text.oninput = write;

/**
 * Computes the edit for Yjs from the common prefix and suffix. Compares code points, so that an
 * emoji is not split.
 */
function write() {
  const before = [...content.toString()];
  const after = [...text.value];
  let start = 0;
  while (start < before.length && before[start] === after[start]) start++;
  let end = 0;
  while (end < Math.min(before.length, after.length) - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  const at = before.slice(0, start).join("").length;
  const between = (characters) => characters.slice(start, characters.length - end).join("");
  doc.transact(() => {
    content.delete(at, between(before).length);
    content.insert(at, between(after));
  });
}

/** Updates the text and keeps the cursor at its position in it. */
function show() {
  const after = content.toString();
  if (text.value === after) return;
  const { value, selectionStart, selectionEnd } = text;
  const moved = (at) => (after.startsWith(value.slice(0, at)) ? at : Math.max(0, at + after.length - value.length));
  text.value = after;
  text.setSelectionRange(moved(selectionStart), moved(selectionEnd));
}

const me = await whoAmI();
const session = await TokenSession.open({ baseUrl: "KODAMA", token: () => me.token });
const client = new KodamaClient({ session });
client.connection.subscribe(() => {
  state.value = client.connection.get().status;
});
await keepPage();
client.start();
await follow({ client, api: session.api, userId: session.user.userId }, "ROOM", doc);

const awareness = new Awareness(doc);
const events = liveEvents(client);
events.watch("ROOM", ({ name, data, from }) => {
  if (name === "awareness" && data !== null) applyAwarenessUpdate(awareness, fromText(data), from);
});
awareness.on("update", (_, origin) => {
  if (origin === "local") {
    const own = encodeAwarenessUpdate(awareness, [doc.clientID]);
    events.send("ROOM", "awareness", toText(own), { keep: "here" });
  }
  const all = [...awareness.getStates()].filter(([id]) => id !== doc.clientID);
  others.textContent = all.map(([, one]) => `${one.name} is on line ${one.line}`).join(", ");
});
document.onselectionchange = shareCursor;
shareCursor();

function shareCursor() {
  const line = text.value.slice(0, text.selectionStart).split("\n").length;
  awareness.setLocalState({ name: me.name, line });
}

/** Caches the resources that were loaded before the service worker was active. */
async function keepPage() {
  const parts = performance.getEntriesByType("resource").map(({ name }) => name);
  const kept = await caches.open("document");
  await kept.addAll(["/", ...parts.filter((name) => name.endsWith(".js"))]);
}

/** Retries until the network is available. */
async function whoAmI() {
  while (true) {
    try {
      return await (await fetch("/me")).json();
    } catch {
      await new Promise((next) => setTimeout(next, 1000));
    }
  }
}
