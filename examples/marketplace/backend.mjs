// The marketplace's backend. It owns the users and the orders' rooms, and checks each message.
import { createHmac, timingSafeEqual } from "node:crypto";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";

const { KODAMA_URL, KODAMA_KEY, KODAMA_BACKEND_SECRET, PORT = 3100 } = process.env;
const USERS = { buyer: "Buyer", pottery: "Pottery Shop", records: "Record Store" };
const ORDERS = [
  { order: "4711", seller: "pottery", item: "Blue vase", cents: 4200, offerId: "5f0c3f0e-6f0b-4c57-9d0e-000000004711" },
  { order: "4712", seller: "records", item: "Jazz LP", cents: 1850, offerId: "5f0c3f0e-6f0b-4c57-9d0e-000000004712" },
];
const PHONE_NUMBER = /(?:\d[\s().-]{0,2}){9,}/;

async function post(path, body, userId) {
  const headers = { Authorization: `Bearer ${KODAMA_KEY}`, "Content-Type": "application/json", ...(userId && { "Kodama-User": userId }) };
  const response = await fetch(`${KODAMA_URL}/api/v1${path}`, { method: "POST", headers, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`POST ${path} returned ${response.status}: ${await response.text()}`);
  return response.json();
}

// Safe to repeat: a known external_id or client_id creates nothing new.
const { users } = await post("/admin/users", {
  users: Object.entries(USERS).map(([id, name]) => ({ external_id: id, display_name: name, managed: true })),
});
const userIds = new Map(Object.keys(USERS).map((id, index) => [id, users[index].user_id]));
const roomIds = new Map();
for (const { order, seller, item, cents, offerId } of ORDERS) {
  const room = { room_type: "group", managed: true, name: item, external_id: order, member_external_ids: ["buyer", seller] };
  roomIds.set(order, (await post("/admin/rooms", { rooms: [room] })).rooms[0].room_id);
  // Only the backend may send this type. Clients that do not know it show `content`.
  const offer = { message_type: "shop.offer", content: `Offer: ${item} for €${(cents / 100).toFixed(2)}`, data: { order, item, cents } };
  await post(`/rooms/${roomIds.get(order)}/messages`, { client_id: offerId, ...offer }, userIds.get(seller));
}

function isSigned({ "webhook-id": id, "webhook-timestamp": time, "webhook-signature": signatures = "" }, body) {
  const key = Buffer.from(KODAMA_BACKEND_SECRET.replace("whsec_", ""), "base64");
  const expected = Buffer.from(`v1,${createHmac("sha256", key).update(`${id}.${time}.${body}`).digest("base64")}`);
  return signatures.split(" ").map((one) => Buffer.from(one)).some((one) => one.length === expected.length && timingSafeEqual(one, expected));
}

/** Kodama calls this before it accepts a message or an edit. */
async function check(request) {
  const body = await text(request);
  if (!isSigned(request.headers, body)) return [401];
  const { content = "", poll, forwarded } = JSON.parse(body).data;
  // NFKC turns full-width digits into ASCII.
  const written = [content, ...(poll?.options ?? []), forwarded?.content].join(" / ").normalize("NFKC");
  const verdict = PHONE_NUMBER.test(written) ? { allow: false, reason: "Please do not share phone numbers." } : { allow: true };
  return [200, "application/json", JSON.stringify(verdict)];
}

/** Returns the status, content type and body of the response. */
async function handle(request) {
  const { pathname, searchParams } = new URL(request.url, "http://localhost");
  // A real application would identify the user from its own session, not from the path.
  const [, user, action] = pathname.split("/");
  if (pathname === "/chat-check") return check(request);
  if (/^\/assets\/[\w.-]+\.(js|css)$/.test(pathname)) {
    return [200, pathname.endsWith(".js") ? "text/javascript" : "text/css", await readFile(new URL(`dist${pathname}`, import.meta.url))];
  }
  if (pathname === "/") {
    return [200, "text/html", Object.entries(USERS).map(([id, name]) => `<p><a href="/${id}/">${name}</a>`).join("")];
  }
  if (!userIds.has(user)) return [401];
  if (action === "chat-token") {
    return [200, "text/plain", (await post("/admin/tokens", { external_ids: [user] })).tokens[0].access_token];
  }
  if (action === "accept") {
    const { order, offerId } = ORDERS.find(({ order }) => order === searchParams.get("order")) ?? {};
    if (request.method !== "POST" || user !== "buyer" || !order) return [403];
    // The same client_id each time, so that a second click posts nothing.
    await post(`/rooms/${roomIds.get(order)}/messages`, { client_id: offerId, content: "I accept the offer." }, userIds.get(user));
    return [204];
  }
  const page = await readFile(new URL("dist/index.html", import.meta.url), "utf8");
  return action === "" ? [200, "text/html", page.replace("KODAMA", KODAMA_URL)] : [404];
}

createServer(async (request, response) => {
  const [status, type = "text/plain", body] = await handle(request).catch((error) => [502, "text/plain", error.message]);
  response.writeHead(status, { "Content-Type": `${type}; charset=utf-8`, "Cache-Control": "no-store" }).end(body);
}).listen(PORT, "127.0.0.1", () => console.log(`http://localhost:${PORT}`));
