import { external, KodamaApi, ProblemError } from "@kodama/client";

const server = { baseUrl: "http://localhost:8080", apiKey: process.env["KODAMA_KEY"] };
const { admin } = new KodamaApi(server);
const as = (user: string) => new KodamaApi({ ...server, inNameOf: external(user) });
const waiting = { state: "waiting" };

/** Returns an access token for the customer's page. */
export async function signIn(customer: string, displayName: string) {
  await admin.createUsers([{ externalId: customer, displayName, managed: true }]);
  const [token] = await admin.createTokens([external(customer)]);
  return token?.accessToken;
}

export async function openTicket(ticket: string, customer: string) {
  const room = { externalId: ticket, name: `Ticket ${ticket}`, memberIds: [external(customer)] };
  await admin.createRooms([{ ...room, roomType: "group", managed: true, data: waiting }]);
}

/** Returns false if another agent was faster. */
export async function takeTicket(ticket: string, agent: string) {
  try {
    const data = { state: "open", agent };
    await admin.rooms.change(external(ticket), { expectedData: waiting, data });
  } catch (error) {
    if (error instanceof ProblemError && error.reason === "data_changed") {
      return false;
    }
    throw error;
  }
  await as(agent).putMember(external(ticket), external(agent));
  return true;
}

export async function markBooked(ticket: string, customer: string, seq: number) {
  await as(customer).changes.replaceData(external(ticket), seq, { data: { booked: true } });
}
