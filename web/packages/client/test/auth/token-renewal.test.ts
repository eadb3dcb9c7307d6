import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { NetworkError, TokenSession, UnauthenticatedError } from "../../src/index.js";

const LIFETIME_MS = 600_000;
const ANN = { user_id: "1", username: "ann", display_name: "Ann", admin: false };

type Endpoint = () => Response | Promise<Response>;

let serial = 0;

/** Returns a new JWT from a server whose clock differs from the local one by years. */
function jwt(): string {
  const claims = { sub: "1", note: "???>>>", iat: 1_000, exp: 1_000 + LIFETIME_MS / 1000 };
  return `eyJhbGciOiJIUzI1NiJ9.${Buffer.from(JSON.stringify(claims)).toString("base64url")}.s${serial++}`;
}

const healthy: Endpoint = () => new Response(`${jwt()}\n`);

const OUTAGES: Record<string, Endpoint> = {
  "502": () => new Response("<h1>502 Bad Gateway</h1>", { status: 502 }),
  "500 with one word": () => new Response("error", { status: 500 }),
  "503 without a body": () => new Response(null, { status: 503 }),
  "404": () => new Response("Not Found", { status: 404 }),
  "a sign-in page": () => new Response("<!doctype html><title>Sign in</title>"),
  "a network error": () => Promise.reject(new TypeError("fetch failed")),
};

/** An application with a replaceable token endpoint, and a chat server that accepts any token. */
function application() {
  const state = { endpoint: healthy, calls: 0 };
  const callEndpoint = async () => {
    state.calls++;
    return state.endpoint();
  };
  const server = { baseUrl: "http://chat", fetch: async () => Response.json(ANN) };
  const withUrl = { ...server, tokenUrl: "/chat-token", tokenFetch: callEndpoint };
  const withFunction = { ...server, token: async () => (await callEndpoint()).text() };
  return { state, withUrl, withFunction };
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(Math, "random").mockReturnValue(0.5);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe.for(["withUrl", "withFunction"] as const)("a session %s", (form) => {
  async function open() {
    const app = application();
    const session = await TokenSession.open(app[form]);
    return { state: app.state, session, first: await session.accessToken() };
  }

  test("should learn the expiry from the token, and renew before it", async () => {
    const { session, first } = await open();
    expect(first.expiresAtMs).toBe(Date.now() + LIFETIME_MS);
    vi.advanceTimersByTime(LIFETIME_MS * 0.79);
    expect((await session.accessToken()).value).toBe(first.value);
    vi.advanceTimersByTime(LIFETIME_MS * 0.02);
    expect((await session.accessToken()).value).not.toBe(first.value);
  });

  test.for(Object.entries(OUTAGES))("should outlast %s", async ([, outage]) => {
    const { state, session, first } = await open();
    state.endpoint = outage;
    vi.advanceTimersByTime(LIFETIME_MS * 0.9);
    expect((await session.accessToken()).value).toBe(first.value);
    await session.accessToken();
    expect(state.calls, "the second request does not wait for the endpoint").toBe(2);

    vi.advanceTimersByTime(LIFETIME_MS * 0.1);
    const error = await session.accessToken().catch((error: unknown) => error);
    expect(error).toBeInstanceOf(Error);
    expect(error).not.toBeInstanceOf(UnauthenticatedError);

    state.endpoint = healthy;
    expect((await session.accessToken()).expiresAtMs).toBe(Date.now() + LIFETIME_MS);
  });

  test("should not return a rejected token during an outage", async () => {
    const { state, session, first } = await open();
    state.endpoint = () => new Response("Bad Gateway", { status: 502 });
    await expect(session.accessToken(first.value)).rejects.toThrow(NetworkError);
  });

  test.for([
    [401, "Unauthorized"],
    [403, "<h1>403 Forbidden</h1>"],
  ] as const)("should report a sign-out after %i", async ([status, body]) => {
    const { state, session } = await open();
    state.endpoint = () => new Response(body, { status });
    vi.advanceTimersByTime(LIFETIME_MS * 0.9);
    await expect(session.accessToken()).rejects.toThrow(UnauthenticatedError);
  });

  test("should keep the expiry of a token that the backend returns again", async () => {
    const { state, session, first } = await open();
    state.endpoint = () => new Response(first.value);
    vi.advanceTimersByTime(LIFETIME_MS * 0.9);
    expect((await session.accessToken()).expiresAtMs).toBe(first.expiresAtMs);
    await session.accessToken();
    expect(state.calls).toBe(2);
  });
});

describe("opening with tokenUrl", () => {
  test.for(Object.entries(OUTAGES))("should retry %s with backoff", async ([, outage]) => {
    const { state, withUrl } = application();
    state.endpoint = outage;
    const opening = TokenSession.open(withUrl);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(state.calls).toBeGreaterThan(3);
    expect(state.calls).toBeLessThan(15);
    state.endpoint = healthy;
    await vi.advanceTimersByTimeAsync(20_000);
    expect((await opening).user?.username).toBe("ann");
  });

  test("should retry while the chat server restarts", async () => {
    const responses = [Response.json(ANN), new Response("Bad Gateway", { status: 502 })];
    const fetch = async () => responses.pop() as Response;
    const opening = TokenSession.open({ ...application().withUrl, fetch });
    await vi.advanceTimersByTimeAsync(1_000);
    expect((await opening).user?.username).toBe("ann");
  });

  test("should fail at once if no user is signed in", async () => {
    const { state, withUrl } = application();
    state.endpoint = () => new Response(null, { status: 401 });
    await expect(TokenSession.open(withUrl)).rejects.toThrow(UnauthenticatedError);
  });

  test("should stop when the signal aborts", async () => {
    const { state, withUrl } = application();
    const controller = new AbortController();
    state.endpoint = () => {
      controller.abort(new Error("unmounted"));
      return new Response(null, { status: 502 });
    };
    const opening = TokenSession.open({ ...withUrl, signal: controller.signal });
    await expect(opening).rejects.toThrow("unmounted");
    await vi.advanceTimersByTimeAsync(60_000);
    expect(state.calls).toBe(1);
  });
});
