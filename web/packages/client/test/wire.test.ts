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

const exchanges = examples<Exchange>("http.json");

describe("the HTTP examples in docs/wire", () => {
  it("should cover every operation that this client supports", () => {
    expect(new Set(exchanges.map((one) => one.operation))).toEqual(
      new Set([...Object.keys(CALLS), "ready", "writeByWebhook", "askAsAssistant"]),
    );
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

    const known = exchanges.filter((one) => one.operation === operation && one.status < 400);
    expect(response.status).toBe(200);
    expect(
      schemaViolations(
        await response.json(),
        known.map(({ means, answer }) => means ?? answer),
      ),
    ).toEqual([]);
  });

  it.each(exchanges.filter((one) => one.operation in CALLS))(
    "should be serialized and parsed: $operation, $case",
    async ({ operation, request, status, answer, means = answer }) => {
      let written: unknown;
      const api = new KodamaApi({
        baseUrl: "http://127.0.0.1:1",
        fetch: async (_, init) => {
          written = typeof init?.body === "string" ? JSON.parse(init.body) : undefined;
          const type = status < 400 ? "application/json" : "application/problem+json";
          const headers = { "Content-Type": type };
          return new Response(answer ? JSON.stringify(answer) : null, { status, headers });
        },
      });
      const call = CALLS[operation as keyof typeof CALLS](api, fromWire(request) as never);

      if (status >= 400) {
        await expect(call).rejects.toMatchObject({ status, code: answer?.["code"] });
        await expect(call).rejects.toBeInstanceOf(ProblemError);
        return;
      }
      const read = await call;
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
