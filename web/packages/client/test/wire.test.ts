import { describe, expect, it } from "vitest";
import WebSocket from "ws";
import { type ClientFrame, parseFrames, writeFrame } from "../src/connection/frames.js";
import { fromWire } from "../src/http/json.js";
import { KodamaApi, ProblemError } from "../src/index.js";
import { CALLS } from "./calls-by-operation.js";
import {
  type Exchange,
  examples,
  expectedFrames,
  type FrameExample,
  schemaViolations,
} from "./fake/examples.js";
import { atEnd, startServer, until } from "./fake/harness.js";
import { OPERATIONS } from "./fake/operations.js";

const clientFrames = examples<FrameExample>("client-frames.json").filter((one) => !one.refused);

describe("the frame examples in docs/wire", () => {
  it.each(clientFrames)("should serialize $case", (example) => {
    for (const frame of expectedFrames(example)) {
      expect(JSON.parse(writeFrame(fromWire(frame) as ClientFrame))).toEqual(frame);
    }
  });

  it.each(examples<FrameExample>("server-frames.json"))("should parse $case", (example) => {
    const frames = parseFrames(example.text ?? JSON.stringify(example.frame));

    expect(frames).toMatchObject(fromWire(expectedFrames(example)) as object[]);
  });

  it("should match the frames of the fake server", async () => {
    const server = await startServer();
    const frames = clientFrames.filter((one) => one.frame).flatMap(expectedFrames);
    const rooms = frames.flatMap((frame) => frame["room_ids"] ?? frame["room_id"]);
    for (const room of new Set(rooms)) {
      server.room(String(room), "me");
    }
    const socket = new WebSocket(`${server.baseUrl.replace("http", "ws")}/ws`);
    atEnd(() => socket.terminate());
    const received: Record<string, unknown>[] = [];
    socket.on("message", (data) => received.push(JSON.parse(String(data))));
    await new Promise((resolve) => socket.on("open", resolve));

    for (const frame of frames) {
      const token = frame["type"] === "hello" && { token: server.accounts.issue("me") };
      socket.send(JSON.stringify({ ...frame, ...token }));
    }

    const types = () => new Set(received.map((frame) => frame["type"]));
    const answers = [
      "welcome",
      "ack",
      "message",
      "sync",
      "changes",
      "read",
      "presence",
      "event",
      "pong",
    ];
    await until(() => expect(types()).toEqual(new Set(answers)));
    const known = examples<FrameExample>("server-frames.json").flatMap(expectedFrames);
    for (const frame of received) {
      const alike = known.filter((one) => one["type"] === frame["type"]);
      expect(schemaViolations(frame, alike), JSON.stringify(frame)).toEqual([]);
    }
  });
});

const edgeCases = examples<Exchange>("http.json");
const exchanges = [...edgeCases, ...examples<Exchange>("http-openapi.json")];

/** The operations with a JSON body that only other programs call. */
const WITHOUT_METHOD = ["ready", "writeByWebhook", "askAsAssistant"];

/** Calls the method that is named after an operation, with its path parameters and its body. */
function callByName(api: KodamaApi, id: string, body: unknown): Promise<unknown> {
  const path = OPERATIONS.get(id)?.path ?? "";
  const owner = path.startsWith("/admin/") ? api.admin : api;
  expect(owner, `Add the method ${id}`).toHaveProperty(id);
  const parameters = [...path.matchAll(/\{\w+\}/g)].map(() => "5");
  return Reflect.apply(Reflect.get(owner, id), owner, [...parameters, body]);
}

describe("the HTTP examples in docs/wire", () => {
  it("should cover every operation that has a JSON body or a listed call", () => {
    const withJson = [...OPERATIONS].filter(([, { hasJson }]) => hasJson).map(([id]) => id);
    const uncovered = [...withJson, ...Object.keys(CALLS), ...WITHOUT_METHOD].filter(
      (id) => !exchanges.some(({ operation }) => operation === id),
    );

    expect(uncovered, "Add `examples` to each JSON body in docs/openapi").toEqual([]);
  });

  it.each([
    ["login", "POST", "/auth/login"],
    ["getSelf", "GET", "/users/me"],
    ["listRooms", "GET", "/rooms"],
    ["getRoom", "GET", "/rooms/5"],
    ["listMessages", "GET", "/rooms/5/messages"],
  ])("should match the responses of the fake server: %s", async (operation, method, path) => {
    const server = await startServer();
    server.post(server.room("5", "me"), "me", "hello");
    const headers = { Authorization: `Bearer ${server.accounts.issue("me")}` };
    const body = JSON.stringify({ username: "me", password: "correct horse" });
    const response = await fetch(`${server.baseUrl}/api/v1${path}`, {
      method,
      headers,
      ...(method === "POST" && { body }),
    });

    const known = edgeCases.filter((one) => one.operation === operation && one.status < 400);
    expect(response.status).toBe(200);
    expect(
      schemaViolations(
        await response.json(),
        known.map(({ means, answer }) => means ?? answer),
      ),
    ).toEqual([]);
  });

  it.each(exchanges.filter((one) => !WITHOUT_METHOD.includes(one.operation)))(
    "should be serialized and parsed: $operation, $case",
    async ({ operation, request, status, answer, means = answer }) => {
      let target = "";
      let written: unknown;
      const api = new KodamaApi({
        baseUrl: "http://127.0.0.1:1",
        fetch: async (url, init) => {
          target = `${init?.method} ${new URL(String(url)).pathname}`;
          written = typeof init?.body === "string" ? JSON.parse(init.body) : undefined;
          const type = status < 400 ? "application/json" : "application/problem+json";
          const headers = { "Content-Type": type };
          return new Response(answer ? JSON.stringify(answer) : null, { status, headers });
        },
      });
      const body = fromWire(request) as never;
      const call = CALLS[operation]?.(api, body) ?? callByName(api, operation, body);

      if (status >= 400) {
        await expect(call).rejects.toMatchObject({ status, code: answer?.["code"] });
        await expect(call).rejects.toBeInstanceOf(ProblemError);
        return;
      }
      const read = await call;
      const { method, path } = OPERATIONS.get(operation) ?? {};
      expect(target).toMatch(RegExp(`^${method} /api/v1${path?.replace(/\{\w+\}/g, "[^/]+")}$`));
      expect(written).toEqual(request);
      if (means) {
        const fields = fromWire(means) as object;
        const [list] = Object.values(fields);
        const items = operation === "createRooms" ? list.flatMap(Object.values) : list;
        // Methods that return a list unwrap it from the response object.
        expect(read).toMatchObject(Array.isArray(read) ? items : fields);
      }
    },
  );
});
