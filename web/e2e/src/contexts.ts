// Creates browser contexts, and reuses them between tests. In a reused context, the renderer process
// is running and the app's scripts are compiled, which saves a third of a page load's CPU time.

import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type Page,
  test,
} from "@playwright/test";
import { watchForBareText } from "../../testing/bare-text.js";
import { sharedContexts } from "./chromium.js";
import { SLOW_SEED, slowDown, throttle } from "./slow-mode.js";

export interface ContextOptions extends BrowserContextOptions {
  readonly initScripts?: readonly (() => void)[];
  /** Prevents the reuse of an earlier test's context. */
  readonly isNew?: boolean;
}

/** Any small file of the server. It gives a page access to the storage of the server's origin. */
export const BLANK_PATH = "/boot.js";

/** Each idle context keeps a renderer process. */
const MAX_IDLE = 8;

interface PooledContext {
  readonly browser: Browser;
  readonly key: string;
  /** Stays open, so that the renderer process keeps running. */
  readonly opener: Page;
}

/** The most recently used come first. */
let idle: PooledContext[] = [];
const inUse: PooledContext[] = [];
let unpooled: BrowserContext[] = [];
let slowedPages = 0;

/** Opens a page in a context that has no cookies and no storage, but may have a warm HTTP cache. */
export async function openPage(
  browser: Browser,
  url: string,
  { isNew, ...options }: ContextOptions,
): Promise<Page> {
  if (SLOW_SEED) {
    await throttle(browser, SLOW_SEED);
  }
  if (isNew) {
    const context = await newContext(browser, url, options);
    unpooled.push(context);
    return openTab(context);
  }
  const key = JSON.stringify([url, options, options.initScripts?.map(String)]);
  const found = idle.find((pooled) => pooled.browser === browser && pooled.key === key);
  idle = idle.filter((pooled) => pooled !== found);
  const opener = found?.opener ?? (await newOpener(await newContext(browser, url, options)));
  inUse.push({ browser, key, opener });
  if (found) {
    await clearStorage(opener);
  }
  // Unlike a page from `newPage`, this one runs in the opener's process.
  const [page] = await Promise.all([
    opener.waitForEvent("popup"),
    opener.evaluate((path) => {
      (window.open(path) as Window).opener = null;
    }, BLANK_PATH),
  ]);
  await page.waitForLoadState();
  return applySlowMode(page);
}

/** Opens another page in a context. */
export async function openTab(context: BrowserContext): Promise<Page> {
  return applySlowMode(await context.newPage());
}

async function applySlowMode(page: Page): Promise<Page> {
  if (SLOW_SEED) {
    await slowDown(page, `${SLOW_SEED} ${test.info().title} ${slowedPages++}`);
  }
  return page;
}

/** Returns the pages that the current test has open. */
export function testPages(): Page[] {
  const openers = inUse.map(({ opener }) => opener);
  return [...openers.map((opener) => opener.context()), ...unpooled]
    .flatMap((context) => context.pages())
    .filter((page) => !openers.includes(page));
}

/** Closes the pages of a test, and the contexts that will not be reused. */
export async function releaseContexts(): Promise<void> {
  unpooled = [];
  slowedPages = 0;
  idle = [...inUse.splice(0), ...idle]
    .filter(({ opener }) => !opener.isClosed())
    .slice(0, MAX_IDLE);
  const release = async (context: BrowserContext) => {
    const opener = idle.find((pooled) => pooled.opener.context() === context)?.opener;
    if (!opener) {
      return context.close();
    }
    await Promise.all(context.pages().map((page) => page === opener || page.close()));
    for (const event of ["request", "page", "weberror", "console"]) {
      context.removeAllListeners(event);
    }
  };
  await Promise.all((await sharedContexts()).map(release));
}

async function newContext(
  browser: Browser,
  url: string,
  { initScripts = [], ...options }: ContextOptions,
): Promise<BrowserContext> {
  const context = await browser.newContext({
    baseURL: url,
    locale: "en-GB",
    timezoneId: "Asia/Tokyo",
    viewport: { width: 1280, height: 800 },
    reducedMotion: "reduce",
    serviceWorkers: "block",
    ...options,
  });
  await context.addInitScript(watchForBareText, true);
  for (const script of initScripts) {
    await context.addInitScript(script);
  }
  return context;
}

async function newOpener(context: BrowserContext): Promise<Page> {
  // These would affect later tests. Offline, a warm cache would also hide a missing script.
  forbid(context, /^(addInitScript|expose|route|set[A-Z]|(grant|clear)Permissions)/);
  forbid(context.clock, /^(?!constructor)/);
  const opener = await context.newPage();
  await opener.goto(BLANK_PATH);
  return opener;
}

function forbid(target: object, methods: RegExp): void {
  for (const name of Object.getOwnPropertyNames(Object.getPrototypeOf(target))) {
    if (methods.test(name)) {
      Reflect.set(target, name, () => {
        throw new Error(`${name} would change a reused context. Open the page with NEW_CONTEXT.`);
      });
    }
  }
}

async function clearStorage(opener: Page): Promise<void> {
  const devtools = await opener.context().newCDPSession(opener);
  const { origin } = new URL(opener.url());
  await devtools.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
  await devtools.detach();
  // The renderer caches local storage, and learns of the deletion only later.
  await opener.evaluate(() => localStorage.clear());
}
