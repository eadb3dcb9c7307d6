import type { BrowserContextOptions, Page } from "playwright-core";
import { afterEach, expect, inject } from "vitest";
import { Visitor } from "./browser.js";
import { sharedBrowser } from "./chromium.js";
import type { Credentials } from "./sessions.js";

interface VisitorOptions {
  /** Additional Chromium flags. */
  readonly args?: readonly string[];
  readonly initScripts?: readonly (() => void)[];
  readonly permissions?: readonly string[];
  /** Console errors that do not fail a test. */
  readonly expectedErrors?: RegExp | undefined;
}

/**
 * Returns a function that opens a page, signed in unless the user is null. After each test, the pages
 * are closed and must have logged no error.
 */
export function visitors({
  args,
  initScripts = [],
  permissions,
  expectedErrors,
}: VisitorOptions = {}) {
  const opened: Visitor[] = [];
  afterEach(async () => {
    const errors = opened.flatMap(({ consoleErrors }) => consoleErrors);
    await Promise.all(opened.splice(0).map(({ page }) => page.context().close()));
    expect(errors.filter((error) => !expectedErrors?.test(error))).toEqual([]);
  });
  return async (
    user: Credentials | null,
    path: string,
    options: BrowserContextOptions = {},
  ): Promise<Page> => {
    const browser = await sharedBrowser(args);
    const visitor = await Visitor.openIn(browser, options.baseURL ?? inject("url"), options);
    opened.push(visitor);
    if (permissions) {
      await visitor.page.context().grantPermissions(permissions);
    }
    for (const script of initScripts) {
      await visitor.page.context().addInitScript(script);
    }
    await (user ? visitor.openSignedIn(user, path) : visitor.page.goto(path));
    return visitor.page;
  };
}
