// An application that embeds Kodama in its pages.
// Run KODAMA_KEY=kdm_… node backend.mjs, then open http://localhost:3100
import { readFileSync } from "node:fs";
import { createServer } from "node:http";

const kodama = process.env.KODAMA_URL ?? "http://localhost:8080";

async function admin(what, body) {
  const headers = { Authorization: `Bearer ${process.env.KODAMA_KEY}`, "Content-Type": "application/json" };
  const answer = await fetch(`${kodama}/api/v1/admin/${what}`, { method: "POST", headers, body: JSON.stringify(body) });
  if (!answer.ok) throw new Error(`POST /admin/${what} returned ${answer.status}: ${await answer.text()}`);
  return (await answer.json())[what];
}

// Safe to repeat on each start: users and rooms with a known external_id are reused.
const people = await admin("users", {
  // A guest sees only their own rooms, so one customer cannot find another.
  users: [{ username: "seller", external_id: "1" }, { username: "customer", external_id: "2", guest: true }],
  reject_existing: true, // never return another user's account that has the same username
});
const [room] = await admin("rooms", {
  rooms: [{ room_type: "group", name: "Order 4711", external_id: "4711", member_ids: people.map((one) => one.user_id) }],
});

async function sendToken(person, response) {
  if (!person) return response.writeHead(401).end();
  const [token] = await admin("tokens", { user_ids: [person.user_id] });
  response.writeHead(200, { "Content-Type": "text/plain", "Cache-Control": "no-store" }).end(token.access_token);
}

const pages = { "/seller": "widget.html", "/customer": "page.html" };

createServer((request, response) => {
  // A real application would identify the user from its own session here.
  const person = people.find((one) => request.url.startsWith(`/${one.username}`));
  if (request.url.endsWith("/chat-token")) {
    sendToken(person, response).catch(() => response.writeHead(502).end());
  } else if (pages[request.url]) {
    const page = readFileSync(new URL(pages[request.url], import.meta.url), "utf8");
    response.setHeader("Content-Type", "text/html; charset=utf-8");
    response.end(page.replaceAll("KODAMA", kodama).replaceAll("ROOM", room.room_id).replaceAll("PERSON", person.username));
  } else {
    response.setHeader("Content-Type", "text/html; charset=utf-8");
    response.end('Open <a href="/seller">the seller</a> and <a href="/customer">the customer</a> side by side.');
  }
}).listen(process.env.PORT ?? 3100, "127.0.0.1", function () {
  console.log(`http://localhost:${this.address().port}`);
});
