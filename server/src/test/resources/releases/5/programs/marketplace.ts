import { isGroupMessage, type KodamaApi, KodamaClient, ProblemError, TimelineCache, TokenSession } from "@kodama/client";

/**
 * A marketplace, written against the TypeScript client of 0.5.0: managed users and rooms, application
 * data, token URLs, profiles, group messages, close matches and message preconditions. Never edit it:
 * it must compile and run as it is. Resolves with the data of the order's messages.
 */
export async function marketplace(
  administrator: KodamaApi,
  webSocket: typeof WebSocket,
  suffix: string,
): Promise<readonly unknown[]> {
  const { admin, baseUrl } = administrator;
  const open = async (externalId: string) => {
    const [token] = await admin.createTokens({ externalIds: [externalId] });
    const tokenFetch = async () => new Response(token?.accessToken);
    return TokenSession.open({ baseUrl, tokenUrl: "https://shop.invalid/chat-token", tokenFetch, strict: true });
  };
  const [buyerId, sellerId, clerkId] = [`buyer-${suffix}`, `seller-${suffix}`, `clerk-${suffix}`];
  const users = await admin.createUsers([
    { externalId: buyerId, displayName: "Buyer", managed: true },
    { externalId: sellerId, displayName: "Seller", data: { star_rating: 5 } },
    { externalId: clerkId, displayName: "Clerk" },
  ]);
  const externalId = `order-${suffix}`;
  const [roomId = ""] = await admin.createRooms([
    { roomType: "group", managed: true, name: "Order", externalId, memberExternalIds: [buyerId, sellerId], data: { state: "new" } },
  ]);

  const buyer = new KodamaClient({ webSocket, session: await open(buyerId), mentions: true, profiles: true });
  try {
    const room = await buyer.api.room(roomId);
    check(room.managed === true && room.externalId === externalId && room.data?.["state"] === "new", "the managed room");
    check((await status(buyer.api.leave(roomId))) === 403, "leaving a managed room");

    buyer.start();
    await until(() => buyer.connection.get().status === "online");
    const timeline = new TimelineCache(buyer, { skipReplies: true }).open(roomId);
    buyer.send(roomId, "Offer for the porcelain vase", { messageType: "shop.offer", data: { price_cents: 4200 } });
    await until(() => timeline.get().messages.length === 1);
    const data = timeline.get().messages.map((message) => message.data);
    timeline.close();

    check((await status(buyer.api.changes.delete(roomId, 1, { messageId: "1" }))) === 404, "the precondition");
    buyer.send(roomId, "Is the teapot available?");
    await until(async () => (await buyer.api.search("teapots", { close: true })).closeMatches?.[0]?.seq === 2);

    const seller = await open(sellerId);
    await meetColleagues(seller.api, [users[2]?.userId ?? "", (await administrator.me()).userId], suffix);
    return data;
  } finally {
    buyer.close();
  }
}

async function meetColleagues(api: KodamaApi, memberIds: readonly string[], suffix: string) {
  const { userId } = await api.updateMe({ jobTitle: `Potter ${suffix}`, phone: "555-0142" });
  check((await api.userProfile(userId)).phone === "555-0142", "the profile");
  check((await api.directory({ query: `Potter ${suffix}` })).users[0]?.userId === userId, "the directory");

  const room = await api.createRoom({ roomType: "group", memberIds, equalRights: true });
  check(isGroupMessage(room) && room.equalRights === true, "the group message");
}

async function status(request: Promise<unknown>): Promise<number | undefined> {
  return request.then(
    () => undefined,
    (error) => (error instanceof ProblemError ? error.status : undefined),
  );
}

function check(holds: boolean, what: string): void {
  if (!holds) {
    throw new Error(`behaves differently from 0.5.0: ${what}`);
  }
}

async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await holds()); tries++) {
    check(tries < 240, holds.toString());
    await new Promise((resolve) => setTimeout(resolve, 250));
  }
}
