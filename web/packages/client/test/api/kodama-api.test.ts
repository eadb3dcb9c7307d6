import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it } from "vitest";
import { KodamaApi, ProblemError } from "../../src/index.js";
import { atEnd } from "../fake/harness.js";

interface RecordedRequest {
  method: string | undefined;
  url: string | undefined;
  body: unknown;
  authorization: string | undefined;
}

/** Starts a server that handles all requests with one listener and records them. */
async function startStubServer(listener: RequestListener, timeoutMs = 2_000) {
  const requests: RecordedRequest[] = [];
  const http = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    let text = "";
    for await (const chunk of request) {
      text += chunk;
    }
    requests.push({
      method: request.method,
      url: request.url,
      body: text === "" ? undefined : JSON.parse(text),
      authorization: request.headers.authorization,
    });
    listener(request, response);
  });
  await new Promise<void>((resolve) => http.listen(0, "127.0.0.1", resolve));
  atEnd(() => {
    http.closeAllConnections();
    http.close();
  });
  const baseUrl = `http://127.0.0.1:${(http.address() as AddressInfo).port}/`;
  const tokens = { accessToken: async (refused?: string) => ({ value: `${refused ?? "a"}+` }) };
  return { requests, api: new KodamaApi({ baseUrl, tokens, timeoutMs }) };
}

const json = (status: number, body: object, headers = {}): RequestListener => {
  return (_, response) =>
    response
      .writeHead(status, { "Content-Type": "application/json", ...headers })
      .end(JSON.stringify(body));
};

describe("KodamaApi", () => {
  it("should send snake_case fields and return camelCase fields", async () => {
    const { api, requests } = await startStubServer(
      json(200, {
        rooms: [{ room_id: "r/1", last_message: { message_id: "5", content: "a_b" }, role: null }],
        next_cursor: "n",
        future_field: { deep_er: 1 },
      }),
    );
    expect(await api.rooms({ limit: 5, cursor: "a b" })).toEqual({
      rooms: [{ roomId: "r/1", lastMessage: { messageId: "5", content: "a_b" }, role: null }],
      nextCursor: "n",
      futureField: { deepEr: 1 },
    });
    await api.createRoom({ roomType: "group", name: "N", memberIds: ["7"] });
    await api.putCursors("dev", { some_room: 3 });
    await api.messages("r/1", { beforeSeq: 9 });
    await api.admin.createTokens(["7"], 60);
    await api.sendMessage("r", { clientId: "c", content: "x", messageType: undefined });
    expect(requests.map(({ method, url, body }) => [method, url, body])).toEqual([
      ["GET", "/api/v1/rooms?limit=5&cursor=a+b", undefined],
      ["POST", "/api/v1/rooms", { room_type: "group", name: "N", member_ids: ["7"] }],
      ["PUT", "/api/v1/sync", { device_id: "dev", cursors: { some_room: 3 } }],
      ["GET", "/api/v1/rooms/r%2F1/messages?before_seq=9", undefined],
      ["POST", "/api/v1/admin/tokens", { user_ids: ["7"], expires_in: 60 }],
      ["POST", "/api/v1/rooms/r/messages", { client_id: "c", content: "x" }],
    ]);
    expect(requests[0]?.authorization).toBe("Bearer a+");
  });

  it("should list and revoke sessions, and change the password", async () => {
    const { api, requests } = await startStubServer(json(200, { sign_ins: [{ sign_in_id: "5" }] }));
    expect(await api.signIns()).toEqual([{ signInId: "5" }]);
    await api.endSignIn("5");
    await api.endOtherSignIns();
    await api.changePassword("old", "new");
    expect(requests.map(({ method, url, body }) => [method, url, body])).toEqual([
      ["GET", "/api/v1/auth/sign-ins", undefined],
      ["DELETE", "/api/v1/auth/sign-ins/5", undefined],
      ["DELETE", "/api/v1/auth/sign-ins", undefined],
      ["PUT", "/api/v1/auth/password", { password: "old", new_password: "new" }],
    ]);
  });

  it("should run bot commands and manage bots", async () => {
    const bot = { user_id: "7", display_name: "Tanuki", rights: ["read"], commands: [] };
    const { api, requests } = await startStubServer(
      json(200, { text: "Done", token: "t", ...bot }),
    );

    expect(await api.bots.run("r/1", "deploy", "to staging")).toMatchObject({ text: "Done" });
    expect(await api.bots.press("r/1", 3, "yes/no")).toMatchObject({ text: "Done" });
    const command = { name: "deploy", hint: "[where]" };
    await api.admin.bots.add({ username: "t", displayName: "Tanuki", commands: [command] });
    expect(await api.admin.bots.change("7", { url: "" })).toMatchObject({ displayName: "Tanuki" });
    expect(await api.admin.bots.renew("7")).toMatchObject({ token: "t" });
    await api.admin.bots.remove("7");
    await api.makeWebhook("5", "CI", { url: "https://ci.example/" });

    const added = { username: "t", display_name: "Tanuki", commands: [command] };
    expect(requests.map(({ method, url, body }) => [method, url, body])).toEqual([
      ["POST", "/api/v1/rooms/r%2F1/commands", { name: "deploy", text: "to staging" }],
      ["POST", "/api/v1/rooms/r%2F1/messages/3/buttons/yes%2Fno", undefined],
      ["POST", "/api/v1/admin/bots", added],
      ["PATCH", "/api/v1/admin/bots/7", { url: "" }],
      ["POST", "/api/v1/admin/bots/7/token", undefined],
      ["DELETE", "/api/v1/admin/bots/7", undefined],
      ["POST", "/api/v1/rooms/5/webhooks", { name: "CI", url: "https://ci.example/" }],
    ]);
  });

  it("should return metrics without converting error code keys", async () => {
    const hop = { count: 2, p50_ms: 0.5, p95_ms: 1, p99_ms: 1.5 };
    const { api, requests } = await startStubServer(
      json(200, {
        interval_ms: 2000,
        processes: [{ process_id: "g1", heap_max_bytes: 5 }],
        samples: [{ queue_oldest_ms: 3, refused: { rate_limited: 2 }, ingest_to_ack: hop }],
      }),
    );
    expect(await api.admin.metrics("2026-01-01T00:00:00.000Z")).toEqual({
      intervalMs: 2000,
      processes: [{ processId: "g1", heapMaxBytes: 5 }],
      samples: [
        {
          queueOldestMs: 3,
          refused: { rate_limited: 2 },
          ingestToAck: { count: 2, p50Ms: 0.5, p95Ms: 1, p99Ms: 1.5 },
        },
      ],
    });
    await api.admin.metrics();
    expect(requests.map(({ url }) => url)).toEqual([
      "/api/v1/admin/metrics?after=2026-01-01T00%3A00%3A00.000Z",
      "/api/v1/admin/metrics",
    ]);
  });

  it("should reject with a ProblemError for a problem document", async () => {
    const problem = { status: 429, title: "Too fast", detail: "Slow down", code: "rate_limited" };
    const headers = { "Content-Type": "application/problem+json", "Retry-After": "3" };
    const { api, requests } = await startStubServer(json(429, problem, headers));
    const error = await api.me().catch((e: unknown) => e);
    expect(error).toBeInstanceOf(ProblemError);
    expect(error).toMatchObject({
      name: "ProblemError",
      status: 429,
      code: "rate_limited",
      detail: "Slow down",
      retryAfterMs: 3_000,
    });
    expect(requests).toHaveLength(1);
  });

  it("should reject with a ProblemError for a proxy's error page", async () => {
    const { api } = await startStubServer((_, response) => response.writeHead(502).end("<html>"));
    await expect(api.me()).rejects.toMatchObject({
      status: 502,
      code: "",
      retryAfterMs: undefined,
    });
  });

  it("should retry once with a new token after a 401", async () => {
    let calls = 0;
    const { api, requests } = await startStubServer((request, response) =>
      json(calls++ === 0 ? 401 : 200, { user_id: "7" })(request, response),
    );
    expect(await api.me()).toEqual({ userId: "7" });
    expect(requests.map((call) => call.authorization)).toEqual(["Bearer a+", "Bearer a++"]);
    calls = Number.NEGATIVE_INFINITY;
  });

  it("should get several users in one request", async () => {
    const { api, requests } = await startStubServer(json(200, { users: [{ user_id: "7" }] }));
    expect(await api.users(["7", "8"])).toEqual([{ userId: "7" }]);
    expect(requests.map((call) => call.url)).toEqual(["/api/v1/users?ids=7%2C8"]);
  });

  it("should not retry after a second 401", async () => {
    const { api, requests } = await startStubServer(json(401, { code: "token_expired" }));
    await expect(api.me()).rejects.toMatchObject({ status: 401, code: "token_expired" });
    expect(requests).toHaveLength(2);
  });

  it("should reject on timeout and on abort", async () => {
    const { api } = await startStubServer(() => {}, 60);
    await expect(api.me()).rejects.toMatchObject({ name: "NetworkError" });
    const abort = new AbortController();
    const call = api.findUsers("a", { signal: abort.signal });
    abort.abort(new Error("typed on"));
    await expect(call).rejects.toThrow("typed on");
  });

  it("should reject with a NetworkError if the server is unreachable or the response is not JSON", async () => {
    const { api } = await startStubServer((_, response) => response.writeHead(200).end("hello"));
    await expect(api.me()).rejects.toMatchObject({ name: "NetworkError" });
    const nowhere = new KodamaApi({ baseUrl: "http://127.0.0.1:1" });
    await expect(nowhere.me()).rejects.toMatchObject({ name: "NetworkError" });
  });

  it("should accept an empty response body", async () => {
    const { api } = await startStubServer((_, response) => response.writeHead(204).end());
    expect(await api.join("r1")).toBeUndefined();
  });
});
