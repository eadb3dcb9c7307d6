// Slow mode makes races appear on an idle machine: it delays responses and WebSocket frames, and
// throttles the CPU. The seed fixes the delays, but not how the machine schedules its processes.

import { createHash } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import type { Browser, Page } from "@playwright/test";

/** Undefined unless the run is in slow mode. */
export const SLOW_SEED = process.env["TEST_SLOW_SEED"] || undefined;

/** Longer than the waits after which the app retries or falls back, as a stall of a busy machine is. */
const MAX_DELAY_MS = 2_000;
/** A browser runs for this long, and is then suspended for as long on average. */
const TIME_SLICE_MS = 25;
/** After this many frames, a page's delays repeat at a tenth, so that hundreds of round trips end in time. */
const FRAME_DELAYS = 31;

/** Returns the delay of an event. Most are short, so that the few long ones are overtaken. */
export function delayMs(seed: string, event: string): number {
  return Math.round(MAX_DELAY_MS * fraction(seed, event) ** 5);
}

function fraction(seed: string, event: string): number {
  return createHash("sha256").update(`${seed} ${event}`).digest().readUInt32BE() / 2 ** 32;
}

/**
 * Slows a page from its next navigation on. Responses that a service worker fetches are not delayed.
 *
 * @param seed should differ between the pages of a test
 * @param holdResponse waits for a delay in milliseconds
 */
export async function slowDown(
  page: Page,
  seed: string,
  holdResponse: (ms: number) => Promise<unknown> = pause,
): Promise<void> {
  const frameDelays = Array.from({ length: FRAME_DELAYS }, (_, n) => delayMs(seed, `frame ${n}`));
  await page.addInitScript(delayFrames, frameDelays);

  // Unlike `page.route`, a separate session keeps the HTTP cache and a test's own routes working.
  const devtools = await page.context().newCDPSession(page);
  const counts = new Map<string, number>();
  devtools.on("Fetch.requestPaused", async ({ requestId, request }) => {
    // IDs differ between runs.
    const route = `${request.method} ${new URL(request.url).pathname.replace(/[^/]{20,}/g, "*")}`;
    const count = (counts.get(route) ?? 0) + 1;
    counts.set(route, count);
    await holdResponse(delayMs(seed, `${route} ${count}`));
    // The page may have closed, or cancelled the request.
    await devtools.send("Fetch.continueRequest", { requestId }).catch(() => undefined);
  });
  await devtools.send("Fetch.enable", { patterns: [{ requestStage: "Response" }] });
}

const throttled = new WeakSet<Browser>();

/**
 * Halves the speed of a browser until it exits, by suspending its processes for up to 50 ms at a
 * time. Chromium's own throttling spins, so that each idle page would take half a core.
 */
export async function throttle(browser: Browser, seed: string): Promise<void> {
  if (throttled.has(browser)) {
    return;
  }
  throttled.add(browser);
  const devtools = await browser.newBrowserCDPSession();
  const { processInfo } = await devtools.send("SystemInfo.getProcessInfo");
  await devtools.detach();
  // Playwright makes each browser the leader of a new process group.
  for (const { id } of processInfo.filter(({ type }) => type === "browser")) {
    void suspendRepeatedly(-id, seed).catch((error) => {
      if (error.code !== "ESRCH") {
        throw error;
      }
    });
  }
}

/** Fails with `ESRCH` when the processes have exited. */
async function suspendRepeatedly(group: number, seed: string): Promise<never> {
  for (let slice = 0; ; slice++) {
    await pause(TIME_SLICE_MS, undefined, { ref: false });
    process.kill(group, "SIGSTOP");
    await pause(2 * TIME_SLICE_MS * fraction(seed, `slice ${slice}`));
    process.kill(group, "SIGCONT");
  }
}

/** Delays the incoming frames and the end of each WebSocket, in order. Runs in the page. */
function delayFrames(delays: readonly number[]): void {
  const { setTimeout } = globalThis; // A test may replace the clock later.
  const wait = (ms = 0) => new Promise((resolve) => setTimeout(resolve, ms));
  let count = 0;
  globalThis.WebSocket = class extends WebSocket {
    constructor(url: string | URL, protocols?: string | string[]) {
      super(url, protocols);
      let previous: Promise<unknown> = Promise.resolve();
      const hold = (event: Event, copy: () => Event) => {
        if (event.isTrusted) {
          event.stopImmediatePropagation();
          const delay = delays[count % delays.length] ?? 0;
          const due = wait(count++ < delays.length ? delay : delay / 10);
          // As in a browser, each event has a task of its own.
          previous = Promise.all([previous, due])
            .then(() => wait())
            .then(() => this.dispatchEvent(copy()));
        }
      };
      this.addEventListener("message", (event) =>
        hold(event, () => new MessageEvent("message", { data: event.data })),
      );
      this.addEventListener("close", (event) => hold(event, () => new CloseEvent("close", event)));
    }
  };
}
