// Runs the client that a server provides with only the globals of React Native.
// Usage: node --experimental-vm-modules bare-runtime.mjs URL TOKEN ROOM_ID [no-crypto]
import { createContext, runInContext, SourceTextModule } from "node:vm";

const [baseUrl, token, roomId, noCrypto] = process.argv.slice(2);

const context = createContext({
  fetch,
  WebSocket,
  AbortController,
  AbortSignal: class {}, // It has neither `timeout` nor `any`.
  URLSearchParams: class extends URLSearchParams {
    set() {
      throw new Error("URLSearchParams.set is not implemented");
    }
  },
  Blob,
  File,
  TextEncoder,
  atob,
  btoa,
  performance: { now: () => performance.now() },
  queueMicrotask,
  setTimeout,
  clearTimeout,
  setInterval,
  clearInterval,
  ...(!noCrypto && { crypto: { getRandomValues: (bytes) => crypto.getRandomValues(bytes) } }),
});

async function load(url) {
  return new SourceTextModule(await (await fetch(url)).text(), { context, identifier: url });
}

/** Runs in the context. */
async function chat({ KodamaClient, TokenSession }, baseUrl, token, roomId) {
  const session = await TokenSession.open({ baseUrl, token: async () => token });
  const client = new KodamaClient({ session });
  const timeline = client.timeline(roomId);
  const shown = new Promise((resolve) => {
    timeline.subscribe(() => timeline.get().messages.length === 2 && resolve());
  });
  client.start();
  await client.acked(client.send(roomId, "こんにちは").clientId);
  await shown;
  const file = await client.api.files.send(roomId, new Blob(["total: 42"]), { name: "a.txt" });
  return {
    texts: timeline.get().messages.map(({ content }) => content),
    fileSize: file.size,
    knowsExpiry: (await session.accessToken()).expiresAtMs !== undefined,
  };
}

const client = await load(`${baseUrl}/embed/client.js`);
await client.link((specifier, { identifier }) => load(new URL(specifier, identifier).href));
await client.evaluate();
const result = await runInContext(`(${chat})`, context)(
  client.namespace,
  baseUrl,
  token,
  roomId,
).catch((error) => ({ error: error.message }));
process.stdout.write(JSON.stringify(result), () => process.exit());
