import { randomUUID } from "node:crypto";
import { KodamaApi, type Room, type StoredSession } from "@kodama/client";
import WebSocket from "ws";
import { createSession, PASSWORD, register } from "./sessions.js";

export { PASSWORD };

/** A test user with an authenticated HTTP API client. */
export interface Account {
  readonly userId: string;
  readonly username: string;
  readonly displayName: string;
  readonly token: string;
  readonly api: KodamaApi;
}

/** Registers a user with a unique username. */
export async function account(url: string, displayName: string): Promise<Account> {
  const username = `u${randomUUID().replaceAll("-", "").slice(0, 12)}`;
  return signedIn(url, await register(url, username, displayName));
}

/** Signs in to an existing account, such as one registered through the UI. */
export async function registeredInBrowser(url: string, username: string): Promise<Account> {
  return signedIn(url, await createSession(url, { username }));
}

function signedIn(url: string, { user, accessToken: token }: StoredSession): Account {
  return { ...user, token, api: apiFor(url, token) };
}

/** Returns a client for an access token or an API key. */
export function apiFor(baseUrl: string, token: string): KodamaApi {
  return new KodamaApi({
    baseUrl,
    tokens: { accessToken: async () => ({ value: token, expiresAtMs: Number.MAX_VALUE }) },
  });
}

export function direct(from: Account, to: Account): Promise<Room> {
  return from.api.createRoom({ roomType: "direct", memberIds: [to.userId] });
}

/** Sends many messages in order, with many in flight at once. Resolves when all are acked. */
export function sendMany(
  url: string,
  from: { readonly token: string },
  roomId: string,
  contents: readonly string[],
): Promise<void> {
  const frames = contents.map((content) => ({ room_id: roomId, content }));
  return sendFrames(url, from, frames);
}

/** The fields of a `send` frame. */
export interface SendFrame {
  readonly room_id: string;
  readonly content: string;
  readonly thread_seq?: number;
}

/** Like `sendMany`, for any rooms and threads. */
export function sendFrames(
  url: string,
  from: { readonly token: string },
  frames: readonly SendFrame[],
): Promise<void> {
  const window = 500;
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(`${url.replace("http", "ws")}/ws`, "kodama.v1");
    let sent = 0;
    let acked = 0;
    const send = () => {
      while (sent < frames.length && sent - acked < window) {
        socket.send(JSON.stringify({ type: "send", client_id: randomUUID(), ...frames[sent++] }));
      }
    };
    socket.once("open", () =>
      socket.send(
        JSON.stringify({ type: "hello", token: from.token, device_id: "pour", batch: true }),
      ),
    );
    socket.on("message", (data) => {
      for (const line of String(data).split("\n")) {
        const frame = JSON.parse(line) as { readonly type: string };
        if (frame.type === "welcome") {
          send();
        } else if (frame.type === "ack") {
          acked++;
          send();
        } else if (frame.type === "error") {
          reject(new Error(line));
          socket.close();
        }
      }
      if (acked === frames.length) {
        socket.close();
        resolve();
      }
    });
    socket.once("error", reject);
    socket.once("close", () => reject(new Error("the connection ended early")));
  });
}

/** Returns the texts of the newest messages that the server has stored in a room. */
export async function stored(reader: Account, roomId: string): Promise<readonly string[]> {
  return (await reader.api.messages(roomId)).messages.map((message) => message.content);
}
