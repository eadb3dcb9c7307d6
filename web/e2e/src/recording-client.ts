import { randomUUID } from "node:crypto";
import { type ClientOptions, KodamaClient, TokenSession } from "@kodama/client";
import type { Account } from "./accounts.js";
import { onTestFinished } from "./test.js";

/** Starts a client for one test, and records the texts that it receives. */
export async function recordingClient(
  baseUrl: string,
  user: Account,
  send = fetch,
  options: Partial<ClientOptions> = {},
) {
  const session = await TokenSession.open({ baseUrl, token: async () => user.token, fetch: send });
  const client = new KodamaClient({
    session,
    deviceId: randomUUID(),
    ...options,
  });
  onTestFinished(() => client.close());
  const texts: string[] = [];
  client.on("message", ({ content }) => texts.push(content));
  client.start();
  await new Promise((resolve) => client.on("welcome", resolve));
  const online = () => {
    const state = client.connection.get();
    return state.status === "online" ? { transport: "websocket", ...state } : undefined;
  };
  return { client, texts, online };
}
