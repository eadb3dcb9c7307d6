import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { WebSocketServer } from "ws";
import { sharedBrowser } from "../src/chromium.js";
import { delayMs, slowDown } from "../src/slow-mode.js";
import { expect, onTestFinished, test } from "../src/test.js";

const NUMBERS = Array.from({ length: 100 }, (_, n) => String(n));

/** Opens a slowed page of a server that sends each WebSocket the numbers and then closes it. */
async function openSlowPage(holdResponse?: (ms: number) => Promise<unknown>) {
  const server = createServer((_, response) => response.end("ok"));
  new WebSocketServer({ server }).on("connection", (socket) => {
    for (const number of NUMBERS) {
      socket.send(number);
    }
    socket.close(4000);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close());
  const page = await (await sharedBrowser()).newPage();
  await slowDown(page, "1", holdResponse);
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  return page;
}

test("the seed fixes the delays", () => {
  const delays = (seed: string) => NUMBERS.map((event) => delayMs(seed, event));

  expect(delays("1")).toEqual(delays("1"));
  expect(delays("1")).not.toEqual(delays("2"));
});

test("delayed frames keep their order, and arrive before the close event", async () => {
  const page = await openSlowPage();

  const received = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const events: string[] = [];
        const socket = new WebSocket(`ws://${location.host}/`);
        // The browser's own events are trusted, and their delayed copies are not.
        socket.onmessage = ({ data, isTrusted }) => events.push(isTrusted ? "not delayed" : data);
        socket.onclose = ({ code }) => resolve([...events, code]);
      }),
  );

  expect(received).toEqual([...NUMBERS, 4000]);
});

test("a response is held for its delay", async () => {
  let hold = async (_ms: number): Promise<unknown> => undefined;
  const page = await openSlowPage((ms) => hold(ms));
  const held = new Map<number, (value?: unknown) => void>();
  hold = (ms) => new Promise((release) => held.set(ms, release));
  const delay = delayMs("1", "GET /note 1");

  await page.evaluate(() => {
    void fetch("/note").then(() => document.body.append(" arrived"));
  });
  await expect.poll(() => held.has(delay)).toBe(true);
  await expect(page.locator("body")).toHaveText("ok");

  held.get(delay)?.();
  await expect(page.locator("body")).toHaveText("ok arrived");
});
