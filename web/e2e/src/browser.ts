import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Page,
} from "playwright-core";
import { watchForBareText } from "../../app/test/bare-text.js";
import { PASSWORD } from "./accounts.js";
import { chromiumPath, headlessShellPath } from "./executables.js";
import { type Credentials, createSession, storeSession } from "./sessions.js";

const ARGS = [
  "--headless=new",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/** The upper limit of every wait. It only ends tests that hang. */
const TIMEOUT_MS = 60_000;

/** Starts Chromium with a fresh profile, preferring the headless shell. */
export function launch(): Promise<Browser> {
  const executablePath = headlessShellPath();
  return executablePath
    ? chromium.launch({ executablePath, args: ARGS.slice(1) })
    : launchFullBrowser();
}

/** The one that people use, which shows notifications too. */
export function launchFullBrowser(): Promise<Browser> {
  return chromium.launch({ executablePath: chromiumPath(), args: ARGS });
}

/** The same with the profile, and so the settings, in a folder. */
export async function launchWithProfile(profile: string): Promise<BrowserContext> {
  const options = { executablePath: chromiumPath(), args: ARGS, locale: "en-GB" };
  const context = await chromium.launchPersistentContext(profile, options);
  context.setDefaultTimeout(TIMEOUT_MS);
  return context;
}

/** A browser window of one person, with storage of its own. */
export class Visitor {
  readonly page: Page;
  /** Every address that a page of this window asked for, its socket's too. */
  readonly requested: readonly string[];
  /** What the browser complained of: failures of scripts, and what the security policy forbade. */
  readonly consoleErrors: readonly string[];
  readonly #url: string;

  private constructor(
    page: Page,
    url: string,
    requested: readonly string[],
    errors: readonly string[],
  ) {
    this.page = page;
    this.requested = requested;
    this.consoleErrors = errors;
    this.#url = url;
  }

  static async open(
    browser: Browser,
    url: string,
    options: BrowserContextOptions = {},
  ): Promise<Visitor> {
    const context = await browser.newContext({
      baseURL: url,
      locale: "en-GB",
      timezoneId: "Asia/Tokyo",
      viewport: { width: 1280, height: 800 },
      reducedMotion: "reduce",
      ...options,
    });
    context.setDefaultTimeout(TIMEOUT_MS);
    await context.addInitScript(watchForBareText, true);
    const requested: string[] = [];
    context.on("request", (request) => requested.push(request.url()));
    context.on("page", (page) => page.on("websocket", (socket) => requested.push(socket.url())));
    const errors: string[] = [];
    context.on("weberror", (error) => errors.push(String(error.error())));
    context.on("console", (line) => {
      // An answer of the server that is a refusal is told there too.
      if (line.type() === "error" && !line.text().startsWith("Failed to load resource")) {
        errors.push(line.text());
      }
    });
    return new Visitor(await context.newPage(), url, requested, errors);
  }

  /** Another tab of the same window. */
  async tab(path: string): Promise<Page> {
    const page = await this.page.context().newPage();
    await page.goto(path);
    return page;
  }

  /** What was asked of anybody but the server that the page comes from. */
  foreignRequests(): readonly string[] {
    const own = new URL(this.#url).host;
    return this.requested.filter((address) => {
      const { protocol, host } = new URL(address);
      return protocol !== "data:" && protocol !== "blob:" && host !== own;
    });
  }

  async register(username: string, displayName: string): Promise<void> {
    await this.page.goto("/register");
    await this.page.getByLabel("Username").fill(username);
    await this.page.getByLabel("Display name").fill(displayName);
    await this.page.getByLabel("Password", { exact: true }).fill(PASSWORD);
    await this.page.getByRole("button", { name: "Create account" }).click();
    await sidebar(this.page).waitFor();
  }

  async signIn(account: Credentials, path = "/"): Promise<void> {
    await this.page.goto(path);
    await this.page.locator("input[name=username]").fill(account.username);
    await this.page.locator("input[name=password]").fill(account.password ?? PASSWORD);
    await this.page.locator("button[type=submit]").click();
    await this.page.locator("input[name=password]").waitFor({ state: "detached" });
    await this.page.getByRole("main").first().waitFor();
  }

  /** Opens the page as somebody who signed in the last time. */
  async openSignedIn(account: Credentials, path = "/"): Promise<void> {
    await this.storeSession(account);
    await this.page.goto(path);
    await this.page.getByRole("main").first().waitFor();
  }

  /** Leaves a sign-in in this window, for whichever address is opened next. */
  async storeSession(account: Credentials): Promise<void> {
    // Any file of the server will do: what is kept belongs to its origin.
    const [signIn] = await Promise.all([
      createSession(this.#url, account),
      this.page.goto("/boot.js"),
    ]);
    await this.page.evaluate(storeSession, signIn);
  }
}

// Where things are on the page, in English.

export function sidebar(page: Page) {
  return page.getByRole("navigation", { name: "Conversations" });
}

/** What stands beside a conversation: who is in it, and what may be changed. */
export function details(page: Page) {
  return page.getByRole("complementary", { name: "About this conversation" });
}

export async function openDetails(page: Page): Promise<void> {
  await page.getByRole("main").getByRole("button", { name: "About this conversation" }).click();
  await details(page).waitFor();
}

export async function openSettings(page: Page): Promise<void> {
  await page.locator("nav a[href='/settings']").first().click();
  await page.getByRole("heading", { name: "Settings" }).waitFor();
}

export async function signOut(page: Page): Promise<void> {
  await openSettings(page);
  await page.getByRole("button", { name: "Sign out" }).click();
}

/** Waits until messages respond to keys and long presses. That code loads after the messages. */
export async function messageToolsReady(page: Page, part = "#main"): Promise<void> {
  await page.locator(`${part}[data-message-tools]`).waitFor({ state: "attached" });
}

export function composer(page: Page) {
  return page.getByRole("textbox", { name: /^Message to / });
}

export function messages(page: Page) {
  return page.getByRole("log").getByRole("article");
}

export function message(page: Page, text: string) {
  return messages(page).filter({ hasText: text });
}

/** What became of an own message: `queued`, `acked`, `read` or `refused`. */
export function delivery(page: Page, text: string, state: string) {
  return message(page, text).locator(`[data-testid=delivery][data-delivery=${state}]`);
}

/** Goes to the newest message; there where it is not in view. Its name tells how many there are till then. */
export function jump(page: Page) {
  return page.getByRole("button", { name: "Jump to the latest" });
}

/** Ends the reconnection backoff. The button is absent if the page is already reconnecting. */
export function connectNow(page: Page): Promise<void> {
  return page.getByRole("button", { name: "Connect now" }).evaluateAll((buttons: HTMLElement[]) => {
    buttons[0]?.click();
  });
}

/** Writes a message and sends it, on phones too, where Enter alone breaks the line. */
export async function sendMessage(page: Page, text: string): Promise<void> {
  await composer(page).fill(text);
  await composer(page).press("Control+Enter");
}

/** Where people, conversations and messages are looked for. */
export function searchField(page: Page) {
  return page.getByRole("main").getByRole("searchbox");
}

export async function openSearch(page: Page): Promise<void> {
  await sidebar(page).getByRole("button", { name: "Search" }).click();
  await searchField(page).waitFor();
}

/** Finds somebody by their user name and opens the conversation with them. */
export async function startDirect(page: Page, username: string): Promise<void> {
  await openSearch(page);
  await searchField(page).fill(username);
  await page
    .getByRole("region", { name: "People and conversations" })
    .getByRole("button", { name: `@${username}` })
    .click();
  await composer(page).waitFor();
}

/**
 * Opens a menu. A menu or dialog that has just closed restores the focus from a zero-delay timer,
 * which would close the new menu. The timer here is queued after that one.
 */
export async function openMenu(page: Page, press: () => Promise<void>): Promise<void> {
  const menu = page.getByRole("menu");
  await menu.waitFor({ state: "detached" });
  await page.evaluate(() => new Promise((next) => requestAnimationFrame(() => setTimeout(next))));
  await press();
  await menu.waitFor();
}
