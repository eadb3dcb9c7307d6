import type { Page } from "@playwright/test";
import { Visitor } from "./browser.js";
import type { ContextOptions } from "./contexts.js";
import type { Credentials } from "./sessions.js";
import { sharedServer } from "./shared-server.js";
import { expect, test } from "./test.js";

interface VisitorOptions extends ContextOptions {
  /** Additional Chromium flags. */
  readonly args?: readonly string[];
  /** Console errors that do not fail a test. */
  readonly expectedErrors?: RegExp | undefined;
}

/**
 * Returns a function that opens a page, signed in unless the user is null. After each test, the pages
 * are closed and must have logged no error.
 */
export function visitors({ args, expectedErrors, ...common }: VisitorOptions = {}) {
  const opened: Visitor[] = [];
  test.afterEach(() => {
    const errors = opened.splice(0).flatMap(({ consoleErrors }) => consoleErrors);
    expect(errors.filter((error) => !expectedErrors?.test(error))).toEqual([]);
  });
  return async (
    user: Credentials | null,
    path: string,
    options: ContextOptions = {},
  ): Promise<Page> => {
    const { baseURL = sharedServer.url, ...rest } = options;
    const visitor = await Visitor.open(baseURL, { ...common, ...rest }, args);
    opened.push(visitor);
    await (user ? visitor.openSignedIn(user, path) : visitor.page.goto(path));
    return visitor.page;
  };
}
