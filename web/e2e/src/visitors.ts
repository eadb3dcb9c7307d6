import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, inject } from "vitest";
import { launch, Visitor } from "./browser.js";
import type { Credentials } from "./sessions.js";

/**
 * Starts a browser for a test file. Returns a function that opens a page, signed in unless the user is
 * null. After each test, the pages are closed and must have logged no error.
 */
export function visitors(start: () => Promise<Browser> = launch, initScript?: () => void) {
  let browser: Browser;
  const opened: Visitor[] = [];
  beforeAll(async () => {
    browser = await start();
  });
  afterEach(async () => {
    const errors = opened.flatMap(({ consoleErrors }) => consoleErrors);
    await Promise.all(opened.splice(0).map(({ page }) => page.context().close()));
    expect(errors).toEqual([]);
  });
  afterAll(() => browser.close());
  return async (
    user: Credentials | null,
    path: string,
    options: BrowserContextOptions = {},
  ): Promise<Page> => {
    const visitor = await Visitor.open(browser, options.baseURL ?? inject("url"), options);
    opened.push(visitor);
    if (initScript) {
      await visitor.page.context().addInitScript(initScript);
    }
    await (user ? visitor.openSignedIn(user, path) : visitor.page.goto(path));
    return visitor.page;
  };
}
