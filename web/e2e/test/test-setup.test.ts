import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { account } from "../src/accounts.js";
import { Visitor } from "../src/browser.js";
import { releaseContexts } from "../src/contexts.js";
import { freePort, reserve } from "../src/ports.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

/** Returns the lines of the test files that match a pattern. */
function linesMatching(pattern: RegExp): string[] {
  return readdirSync(import.meta.dirname)
    .filter((name) => name.endsWith(".test.ts"))
    .flatMap((name) => {
      const source = readFileSync(join(import.meta.dirname, name), "utf8");
      return (source.match(pattern) ?? []).map((line) => `${name}: ${line}`);
    });
}

// Playwright imports every file to list its tests, and again in the worker that runs them.
test("no test file starts a server when it is imported", { tag: "@journey" }, () => {
  expect(linesMatching(/^((const|let) [^(]*= )?await .*/gm)).toEqual([]);
});

test("assertions about an element's state wait for it", { tag: "@journey" }, () => {
  const read =
    "count|is(Visible|Hidden|Checked|Disabled|Enabled)|(text|inner|all|input)(Text|Content|Value)\\w*|getAttribute";
  const once = new RegExp(
    `expect\\(\\s*await [^;]*\\.(${read})\\([^()]*\\),?\\s*\\)\\.to(Be|Equal|Contain|Match)\\(`,
    "g",
  );
  expect(linesMatching(once)).toEqual([]);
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
  let isIntercepted = false;
  await page.route("**/assets/index-*.js", (route) => {
    isIntercepted = true;
    return route.continue();
  });

  await page.goto("/");

  await expect.poll(() => isIntercepted).toBe(true);
});
