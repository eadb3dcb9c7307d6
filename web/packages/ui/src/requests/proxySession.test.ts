import { afterEach, expect, test, vi } from "vitest";
import { isProxySessionExpired, watchProxySession } from "./proxySession";

const reply = (status: number, type: string) => async () =>
  new Response("", { status, headers: { "Content-Type": type } });
const success = reply(200, "application/json");
const failure = () => Promise.reject(new TypeError("Failed to fetch"));

async function request(first: () => Promise<Response>, check = first) {
  const send = vi.fn(success).mockImplementationOnce(first).mockImplementationOnce(check);
  await watchProxySession("", send)("/api/v1/rooms").catch(() => undefined);
  return isProxySessionExpired();
}

afterEach(async () => expect(await request(success)).toBe(false));

test.each([
  [401, "application/json", true],
  [403, "text/html", true],
  [200, "text/html", true],
  [401, "application/problem+json", false],
  [403, "application/problem+json", false],
  [502, "text/html", false],
])("%d with %s means an expired proxy session: %s", async (status, type, isExpired) => {
  expect(await request(reply(status, type))).toBe(isExpired);
});

test("ignores an outage, and a firewall that rejects one request", async () => {
  expect(await request(failure)).toBe(false);
  expect(await request(reply(403, "text/html"), success)).toBe(false);
});
