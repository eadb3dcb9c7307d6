import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, inject } from "vitest";
import { launch, Visitor } from "./browser.js";
import type { Credentials } from "./sessions.js";

interface VisitorOptions {
  /** Additional Chromium flags. */
  readonly args?: readonly string[];
  readonly initScript?: () => void;
  readonly permissions?: readonly string[];
  /** Console errors that do not fail a test. */
  readonly expectedErrors?: RegExp | undefined;
}

/**
 * Starts a browser for a test file. Returns a function that opens a page, signed in unless the user is
 * null. After each test, the pages are closed and must have logged no error.
 */
export function visitors({ args, initScript, permissions, expectedErrors }: VisitorOptions = {}) {
  let browser: Browser;
  const opened: Visitor[] = [];
  beforeAll(async () => {
    browser = await launch(args);
  });
  afterEach(async () => {
    const errors = opened.flatMap(({ consoleErrors }) => consoleErrors);
    await Promise.all(opened.splice(0).map(({ page }) => page.context().close()));
    expect(errors.filter((error) => !expectedErrors?.test(error))).toEqual([]);
  });
  afterAll(() => browser.close());
  return async (
    user: Credentials | null,
    path: string,
    options: BrowserContextOptions = {},
  ): Promise<Page> => {
    const visitor = await Visitor.open(browser, options.baseURL ?? inject("url"), options);
    opened.push(visitor);
    if (permissions) {
      await visitor.page.context().grantPermissions(permissions);
    }
    if (initScript) {
      await visitor.page.context().addInitScript(initScript);
    }
    await (user ? visitor.openSignedIn(user, path) : visitor.page.goto(path));
    return visitor.page;
  };
}
