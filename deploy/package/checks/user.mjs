// Uses an installed server through its HTTP API. STATE is a file that carries the session from one call to the next.
//
//   node user.mjs STATE sign-up            creates the first user and a channel
//   node user.mjs STATE chat COUNT         sends messages
//   node user.mjs STATE upload [FILE…]     sends a PDF, a JPEG and the given images; each must get a thumbnail
//   node user.mjs STATE search             finds messages in English and Japanese
//   node user.mjs STATE verify             the session, every message and every file are still there
//   node user.mjs STATE manual             opens a page of the manual
//   node user.mjs STATE relay              prints a username and a password for the TURN relay
import assert from "node:assert/strict";
import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import http from "node:http";
import { basename } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const API = "http://127.0.0.1:8080/api/v1";
const PATIENCE_MS = 120_000;
const [stateFile, command, ...operands] = process.argv.slice(2);
let state = existsSync(stateFile) ? JSON.parse(readFileSync(stateFile, "utf8")) : {};

// Uses node:http, because fetch needs several times the CPU time to load and to send a request.
async function request(route, body, type = "application/json") {
  const deadline = Date.now() + PATIENCE_MS;
  for (;;) {
    const outgoing = http.request(`${API}/${route}`, {
      method: body === undefined ? "GET" : "POST",
      headers: { "Content-Type": type, ...(state.token && { Authorization: `Bearer ${state.token}` }) },
      signal: AbortSignal.timeout(PATIENCE_MS),
    });
    const [response] = await once(outgoing.end(body), "response");
    const bytes = Buffer.concat(await response.toArray());
    if (response.statusCode < 300) return bytes;
    // The default rate limit applies, as it does to any client.
    assert(response.statusCode === 429 && Date.now() < deadline, `${route}: ${response.statusCode} ${bytes}`);
    await sleep(200);
  }
}

const json = async (route, body) => JSON.parse(await request(route, body && JSON.stringify(body)));
const digest = (bytes) => createHash("sha256").update(bytes).digest("hex");

async function send(content, fileIds) {
  state.messages.push(content);
  await json(`rooms/${state.room}/messages`, { client_id: randomUUID(), content, file_ids: fileIds });
}

async function signUp() {
  state = { messages: [], files: [] };
  state.token = (await json("auth/register", { username: "mika", password: "correct horse battery" })).access_token;
  state.room = (await json("rooms", { room_type: "channel", name: "general" })).room_id;
}

async function chat(count) {
  const end = state.messages.length + Number(count);
  const sender = async () => {
    for (let n; (n = state.messages.length) < end; ) {
      await send(n % 2 ? `Notes of meeting ${n}` : `会議の議事録 ${n}`);
    }
  };
  await Promise.all(Array.from({ length: 8 }, sender));
}

/** One page of text in a font that is not embedded, so that the server must load one of its own. */
function pdf() {
  const text = "BT /F1 48 Tf 72 700 Td (Agenda) Tj ET";
  const objects = [
    "<</Type/Catalog/Pages 2 0 R>>",
    "<</Type/Pages/Kids[3 0 R]/Count 1>>",
    "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F1 5 0 R>>>>>>",
    `<</Length ${text.length}>>\nstream\n${text}\nendstream`,
    "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>",
  ];
  let file = "%PDF-1.4\n";
  let index = "xref\n0 6\n0000000000 65535 f \n";
  objects.forEach((object, i) => {
    index += `${String(file.length).padStart(10, "0")} 00000 n \n`;
    file += `${i + 1} 0 obj\n${object}\nendobj\n`;
  });
  return Buffer.from(`${file}${index}trailer\n<</Size 6/Root 1 0 R>>\nstartxref\n${file.length}\n%%EOF\n`);
}

/** Returns the widest thumbnail. */
async function uploadOne(name, bytes) {
  const file = JSON.parse(await request(`rooms/${state.room}/files?name=${name}`, bytes, "application/octet-stream"));
  assert(file.preview?.length, `${name} has no thumbnail: ${JSON.stringify(file)}`);
  await send(`Attached: ${name}`, [file.file_id]);
  const thumbnailRoute = `files/${file.file_id}?preview=${Math.max(...file.preview)}`;
  const thumbnail = await request(thumbnailRoute);
  assert.equal(thumbnail.toString("hex", 0, 2), "ffd8", `the thumbnail of ${name} is not a JPEG`);
  state.files.push([`files/${file.file_id}`, digest(bytes)], [thumbnailRoute, digest(thumbnail)]);
  return thumbnail;
}

async function upload(...images) {
  await uploadOne("page.jpg", await uploadOne("agenda.pdf", pdf()));
  for (const image of images) await uploadOne(basename(image), readFileSync(image));
}

async function pages(route, next) {
  const messages = [];
  for (let query = next(); query !== undefined; ) {
    const page = await json(route + query);
    messages.push(...page.messages);
    query = next(page);
  }
  return messages.map((message) => message.content).sort();
}

async function search() {
  for (const word of ["meeting", "議事録"]) {
    const expected = state.messages.filter((content) => content.includes(word)).sort();
    const find = () =>
      pages(`search?q=${encodeURIComponent(word)}&limit=200`, (page) =>
        page ? page.next_cursor && `&cursor=${encodeURIComponent(page.next_cursor)}` : "",
      );
    // The index follows the database, and is rebuilt after a restore.
    const deadline = Date.now() + PATIENCE_MS;
    let found;
    while ((found = await find()).length < expected.length && Date.now() < deadline) await sleep(500);
    assert.deepEqual(found, expected, `a search for ${word} finds ${found.length} of ${expected.length} messages`);
  }
}

async function verify() {
  const found = await pages(`rooms/${state.room}/messages?limit=200&after_seq=`, (page) =>
    page ? (page.has_more ? page.messages.at(-1).seq : undefined) : 0,
  );
  assert.deepEqual(found, state.messages.toSorted(), `the history has ${found.length} of ${state.messages.length} messages`);
  for (const [route, expected] of state.files) assert.equal(digest(await request(route)), expected, `${route} has changed`);
}

async function manual() {
  const page = String(await request("../../manual/admin/backup.html"));
  assert(page.includes('href="/manual/admin/'), "the manual's links lack the server's path");
}

async function relay() {
  const [server] = (await json("admin/calls/relay")).ice_servers;
  assert(server, "no relay is configured");
  console.log(server.username, server.credential);
}

try {
  await { "sign-up": signUp, chat, upload, search, verify, manual, relay }[command](...operands);
  writeFileSync(stateFile, JSON.stringify(state));
} catch (error) {
  console.error(error.message, error.cause?.message ?? "");
  process.exit(1);
}
