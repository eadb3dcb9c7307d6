// The desk's backend. It stores nothing: a ticket is a managed room, and its state is the room's data.
import { external, KodamaApi, ProblemError } from "@kodama/client";
import express, { type ErrorRequestHandler } from "express";

const { KODAMA_URL: baseUrl = "", KODAMA_KEY: apiKey = "", PORT = "3100" } = process.env;
const STAFF = ["agent-1", "agent-2"];
const USERS = ["customer", ...STAFF];
const { admin } = new KodamaApi({ baseUrl, apiKey });
const as = (user: string) => new KodamaApi({ baseUrl, apiKey, inNameOf: external(user) });
await admin.createUsers(USERS.map((user) => ({ externalId: user, displayName: user, managed: true })));

const app = express();
// A real application identifies the user from its own session, not from the path.
app.param("user", (_, response, next, user) => (USERS.includes(user) ? next() : response.sendStatus(401)));
app.param("agent", (_, response, next, user) => (STAFF.includes(user) ? next() : response.sendStatus(403)));
app.use(express.static("dist"));
app.get("/:user/", (_, response) => response.sendFile("index.html", { root: "dist" }));
app.get("/:user/token", async ({ params }, response) => {
  const [token] = await admin.createTokens([external(params.user)]);
  response.set("Cache-Control", "no-store").type("text").send(token?.accessToken);
});
app.post("/:user/open", async ({ params }, response) => {
  const externalId = crypto.randomUUID();
  const memberIds = [...new Set([params.user, ...STAFF])].map(external);
  const name = `Ticket ${externalId.slice(0, 4)}`;
  await admin.createRooms([{ roomType: "group", managed: true, name, externalId, memberIds, data: { state: "waiting" } }]);
  response.end();
});
app.post("/:agent/take/:ticket", async ({ params: { agent, ticket } }, response) => {
  // If two agents take a ticket at once, the second gets 409.
  await admin.rooms.change(external(ticket), { expectedData: { state: "waiting" }, data: { state: "open", agent } });
  response.end();
});
app.post("/:agent/close/:ticket", async ({ params: { agent, ticket } }, response) => {
  await admin.rooms.change(external(ticket), { archived: true, data: { state: "closed", agent } });
  response.end();
});
app.post("/:agent/offer/:ticket", async ({ params: { agent, ticket } }, response) => {
  const card = { messageType: "desk.appointment", content: "A call tomorrow at 10:00", data: { booked: false } };
  await as(agent).sendMessage(external(ticket), { clientId: crypto.randomUUID(), ...card });
  response.end();
});
app.post("/:user/book/:ticket/:seq", async ({ params: { user, ticket, seq } }, response) => {
  const { changes } = as(user); // Kodama checks that the user is a member.
  const { messageType } = await changes.message(external(ticket), Number(seq));
  if (messageType !== "desk.appointment") return response.sendStatus(404);
  await changes.replaceData(external(ticket), Number(seq), { data: { booked: true } });
  response.end();
});
const forwardStatus: ErrorRequestHandler = (error, _, response, next) =>
  error instanceof ProblemError ? response.sendStatus(error.status) : next(error);
app.use(forwardStatus).listen(Number(PORT), "127.0.0.1", () => console.log(USERS.map((user) => `http://localhost:${PORT}/${user}/`).join("\n")));
