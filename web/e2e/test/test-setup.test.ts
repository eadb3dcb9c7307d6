import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Route } from "@playwright/test";
import { account } from "../src/accounts.js";
import { Visitor } from "../src/browser.js";
import { releaseContexts } from "../src/contexts.js";
import { freePort, reserve } from "../src/ports.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

// Vitest imports the files of every tier, but runs no afterAll hook in a file whose tests it skips.
test("no test file starts a server when it is imported", { tag: "@journey" }, () => {
  const offenders = readdirSync(import.meta.dirname)
    .filter((name) => name.endsWith(".test.ts"))
    .filter((name) =>
      /^(const|let) .*= await [\w.]*start/m.test(
        readFileSync(join(import.meta.dirname, name), "utf8"),
      ),
    );

  expect(offenders).toEqual([]);
});

test("allocated ports cannot be allocated again", { tag: "@journey" }, async () => {
  const base = await freePort([0, 10]);
  expect([await reserve(base), await reserve(base + 10)]).toEqual([false, false]);
});

test("a reused context keeps no state of the previous test", async () => {
  const url = sharedServer.url;
  const first = await Visitor.open(url);
  const context = first.page.context();
  await first.openSignedIn(await account(url, "Ann"));
  await context.addCookies([{ url, name: "left", value: "over" }]);
  await first.page.evaluate(() => {
    sessionStorage.setItem("left", "over");
    addEventListener("pagehide", () => localStorage.setItem("left", "over"));
    return caches.open("left");
  });
  expect(() => context.setOffline(true)).toThrow("NEW_CONTEXT");
  await releaseContexts();

  const { page } = await Visitor.open(url);

  expect(page.context()).toBe(context);
  expect(await context.cookies()).toEqual([]);
  expect(
    await page.evaluate(async () => [
      ...Object.keys({ ...localStorage, ...sessionStorage }),
      ...(await indexedDB.databases()),
      ...(await caches.keys()),
    ]),
  ).toEqual([]);
});

test("a route intercepts a script that an earlier test has cached", async () => {
  const first = await Visitor.open(sharedServer.url);
  await first.page.goto("/");
  await releaseContexts();
  const { page } = await Visitor.open(sharedServer.url);
  const intercept = vi.fn((route: Route) => route.continue());
  await page.route("**/assets/index-*.js", intercept);

  await page.goto("/");

  await expect.poll(() => intercept).toHaveBeenCalled();
});
