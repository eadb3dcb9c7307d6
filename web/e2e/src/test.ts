// Playwright Test with this suite's defaults. Tests import `test` and `expect` from here.

import { basename } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect as baseExpect, test as baseTest, type TestInfo } from "@playwright/test";
import { TIMEOUT_MS } from "./chromium.js";
import { releaseContexts, testPages } from "./contexts.js";
import { SLOW_SEED } from "./slow-mode.js";

const POLL_INTERVAL_MS = 50;
const NOTICES = "[role=alert], [role=status]";

const cleanups: (() => unknown)[] = [];

export const test = baseTest.extend<{ cleanUp: undefined }>({
  cleanUp: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from the pattern
    async ({}, use, info) => {
      await use(undefined);
      if (hasFailed(info)) {
        await attachPages(info);
      }
      // A page that stays open keeps rendering and reconnecting during later tests.
      const errors = await runAll([releaseContexts, ...cleanups.splice(0).reverse()]);
      if (SLOW_SEED && (hasFailed(info) || errors.length > 0)) {
        const command = `./kodama test --slow=${SLOW_SEED} e2e/test/${basename(info.file)}`;
        const message = `The test failed in slow mode with seed ${SLOW_SEED}. To repeat it: ${command}`;
        throw new Error(message, errors.length > 0 ? { cause: errors[0] } : {});
      }
      if (errors.length > 0) {
        throw errors[0];
      }
    },
    { auto: true, box: true },
  ],
});

/** Runs an action after the current test, even if that fails. The last one registered runs first. */
export function onTestFinished(action: () => unknown): void {
  cleanups.push(action);
}

export function hasFailed(info = baseTest.info()): boolean {
  return info.status === "failed" || info.status === "timedOut";
}

export const expect = baseExpect.configure({});

// Playwright's own `poll` slows to once a second, and gives up when a read throws, as during a reload.
expect.poll = (read, options) =>
  baseExpect.poll(() => eventually(read, TIMEOUT_MS / 2), {
    intervals: [POLL_INTERVAL_MS],
    ...(typeof options === "string" ? { message: options } : options),
  });

/** Repeats an action until it does not throw, and returns its result. */
export async function eventually<T>(
  action: () => T | Promise<T>,
  timeoutMs = TIMEOUT_MS,
): Promise<T> {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (Date.now() > deadline) {
        throw error;
      }
      await pause(POLL_INTERVAL_MS);
    }
  }
}

async function runAll(actions: readonly (() => unknown)[]): Promise<unknown[]> {
  const errors: unknown[] = [];
  for (const action of actions) {
    try {
      await action();
    } catch (error) {
      errors.push(error);
    }
  }
  return errors;
}

/**
 * Adds each page to the trace, and its notices to the log. Playwright's option would also capture
 * the idle contexts.
 */
async function attachPages(info: TestInfo): Promise<void> {
  for (const [index, page] of testPages().entries()) {
    const path = info.outputPath(`page-${index + 1}.png`);
    try {
      await page.screenshot({ path, timeout: 10_000 });
      info.attachments.push({ name: page.url(), path, contentType: "image/png" });
      const notices = (await page.locator(NOTICES).allInnerTexts()).filter(Boolean);
      const body = `Notices on page ${index + 1}: ${JSON.stringify(notices)}`;
      await info.attach("notices", { body });
    } catch {
      // A page that hangs or has crashed has neither.
    }
  }
}
