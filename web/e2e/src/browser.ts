import type { Browser, Locator, Page } from "@playwright/test";
import { PASSWORD } from "./accounts.js";
import { sharedBrowser } from "./chromium.js";
import { BLANK_PATH, type ContextOptions, openPage, openTab } from "./contexts.js";
import { type Credentials, createSession, storeSession } from "./sessions.js";

/** Context options for tests that need an empty HTTP cache, go offline or control the clock. */
export const NEW_CONTEXT = { isNew: true } as const;

/**
 * Context options for tests of offline use, notifications and requests that pass through the service
 * worker. It is blocked otherwise, because it downloads the whole app into each new context, and
 * Playwright cannot intercept its requests.
 */
export const WITH_SERVICE_WORKER = { ...NEW_CONTEXT, serviceWorkers: "allow" } as const;

/** One user's browser context, with isolated storage. */
export class Visitor {
  readonly page: Page;
  /** Every URL that this context requested, including WebSockets. */
  readonly requested: readonly string[];
  /** Script errors and content security policy violations. */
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

  /** Opens a page with empty storage in a shared browser. It is closed after the test. */
  static async open(
    url: string,
    options: ContextOptions = {},
    browserArgs: readonly string[] = [],
  ): Promise<Visitor> {
    return Visitor.#watch(await openPage(await sharedBrowser(browserArgs), url, options), url);
  }

  /** Opens a new context in any browser. */
  static async openIn(
    browser: Browser,
    url: string,
    options: ContextOptions = {},
  ): Promise<Visitor> {
    return Visitor.#watch(await openPage(browser, url, { ...options, ...NEW_CONTEXT }), url);
  }

  static #watch(page: Page, url: string): Visitor {
    const context = page.context();
    const requested: string[] = [];
    context.on("request", (request) => requested.push(request.url()));
    const watchSockets = (tab: Page) =>
      tab.on("websocket", (socket) => requested.push(socket.url()));
    watchSockets(page);
    context.on("page", watchSockets);
    const errors: string[] = [];
    context.on("weberror", (error) => errors.push(String(error.error())));
    context.on("console", (line) => {
      // The console also logs HTTP error responses.
      if (line.type() === "error" && !line.text().startsWith("Failed to load resource")) {
        errors.push(line.text());
      }
    });
    return new Visitor(page, url, requested, errors);
  }

  /** Opens another tab in the same context. */
  async tab(path: string): Promise<Page> {
    const page = await openTab(this.page.context());
    await page.goto(path);
    return page;
  }

  /** Returns the requests to any host other than the server. */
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

  /** Opens the app as a returning user with a stored session. */
  async openSignedIn(account: Credentials, path = "/"): Promise<void> {
    await this.storeSession(account);
    await this.page.goto(path);
    await this.page.getByRole("main").first().waitFor();
  }

  /** Stores a session in this context for the next navigation. */
  async storeSession(account: Credentials): Promise<void> {
    const [signIn] = await Promise.all([
      createSession(this.#url, account),
      this.page.url().endsWith(BLANK_PATH) || this.page.goto(BLANK_PATH),
    ]);
    await this.page.evaluate(storeSession, signIn);
  }
}

/**
 * Counts elements once. Use it for what must never appear, or would go away by itself, such as an alert:
 * `toHaveCount(0)` would wait for that and pass.
 */
export function countNow(elements: Locator): Promise<number> {
  return elements.count();
}

// Locators for the English UI.

export function sidebar(page: Page) {
  return page.getByRole("navigation", { name: "Conversations" });
}

/** The bottom navigation on phones. */
export function tabBar(page: Page) {
  return page.getByRole("navigation", { name: "Main navigation" });
}

/** The command palette. */
export function switcher(page: Page) {
  return page.getByRole("dialog", { name: "Search and commands" });
}

/** The room details panel. */
export function details(page: Page) {
  return page.getByRole("complementary", { name: "Conversation details" });
}

type DetailsTab = "About" | "Members" | "Files" | "Tasks" | "Settings";

export function selectDetailsTab(page: Page, name: DetailsTab): Promise<void> {
  return details(page).getByRole("tab", { name }).click();
}

export async function openDetails(page: Page, tab?: DetailsTab): Promise<void> {
  await page.getByRole("main").getByRole("button", { name: "Conversation details" }).click();
  await (tab ? selectDetailsTab(page, tab) : details(page).waitFor());
}

export async function openSettings(page: Page): Promise<void> {
  await page.locator("nav a[href='/settings']").first().click();
  await page.getByRole("heading", { name: "Settings" }).waitFor();
}

export async function signOut(page: Page): Promise<void> {
  await openSettings(page);
  await page.getByRole("button", { name: "Sign out" }).click();
}

/** Waits until messages respond to keys and long presses. That code and the editor load after the messages. */
export async function messageToolsReady(page: Page, part = "#main"): Promise<void> {
  await page.locator(`${part}[data-message-tools]`).waitFor({ state: "attached" });
  await page.locator(`${part} [data-provisional]`).waitFor({ state: "detached" });
}

/** Excludes the text area that stands in until the editor has loaded, so that no key is sent to it. */
export function settled(input: Locator) {
  return input.and(input.page().locator(":not([data-provisional])"));
}

export function composer(page: Page) {
  return settled(page.getByRole("textbox", { name: /^Message to / }));
}

/** Returns the visible text of a message input, with a line break between blocks. */
export function textIn(input: Locator): Promise<string> {
  return input.evaluate((element) =>
    element instanceof HTMLTextAreaElement
      ? element.value
      : [...element.querySelectorAll("p, pre")].map((line) => line.textContent).join("\n"),
  );
}

export function messages(page: Page) {
  return page.getByRole("log").getByRole("article");
}

export function message(page: Page, text: string) {
  return messages(page).filter({ hasText: text });
}

/** Locates a message after its `message` frame. An acknowledged message has no actions until then. */
export function storedMessage(page: Page, text: string) {
  return message(page, text).and(page.locator("[data-seq]"));
}

/** Locates the user's message in a delivery state: `queued`, `acked`, `read` or `refused`. */
export function delivery(page: Page, text: string, state: string) {
  return message(page, text).locator(`[data-testid=delivery][data-delivery=${state}]`);
}

/**
 * The button that jumps to the latest message, present while that is out of view. Its name includes
 * the number of messages below.
 */
export function jump(page: Page) {
  return page.getByRole("button", { name: "Jump to the latest" });
}

/** Ends the reconnection backoff. The button is absent if the page is already reconnecting. */
export function connectNow(page: Page): Promise<void> {
  return page.getByRole("button", { name: "Connect now" }).evaluateAll((buttons: HTMLElement[]) => {
    buttons[0]?.click();
  });
}

/** Types and sends a message. Also works on phones, where Enter inserts a line break. */
export async function sendMessage(page: Page, text: string): Promise<void> {
  await composer(page).fill(text);
  await composer(page).press("Control+Enter");
}

/** The search field for users, rooms and messages. */
export function searchField(page: Page) {
  return page.getByRole("search").getByRole("searchbox");
}

export async function openSearch(page: Page): Promise<void> {
  await sidebar(page).getByRole("button", { name: "Search" }).click();
  await switcher(page).getByRole("button", { name: "Search messages" }).click();
  await searchField(page).waitFor();
}

/** Finds a user by username and opens the direct conversation with them. */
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
 * Opens a menu. A dialog that has just closed restores the focus from a zero-delay timer,
 * which would close the new menu. The timer here is queued after that one.
 */
export async function openMenu(page: Page, press: () => Promise<void>): Promise<void> {
  const menu = page.getByRole("menu");
  await menu.waitFor({ state: "detached" });
  await page.evaluate(() => new Promise((next) => requestAnimationFrame(() => setTimeout(next))));
  await press();
  await menu.waitFor();
}

/** Locates a button by its whole name. */
export function button(scope: Page | Locator, name: string) {
  return scope.getByRole("button", { name, exact: true });
}

/** Opens the menu of a button and selects an item. */
export async function chooseFromMenu(page: Page, menu: string, item: string): Promise<void> {
  await openMenu(page, () => button(page, menu).click());
  await page.getByRole("menuitem", { name: item }).click();
}

/** Clicks a dialog's button, and waits until the dialog and its history entry are gone. */
export async function closeDialog(page: Page, name = "Close"): Promise<void> {
  await button(page.getByRole("dialog"), name).last().click();
  await dialogClosed(page);
}

/** A closed dialog goes back in the history, which would cancel a navigation that starts earlier. */
export async function dialogClosed(page: Page): Promise<void> {
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await page.waitForFunction(() => !history.state?.layers);
}

/** Returns the visible messages of the form `m12`, from top to bottom. */
export async function numberedMessages(visitor: Visitor): Promise<readonly string[]> {
  const texts = await messages(visitor.page).allInnerTexts();
  return texts.flatMap((text) => /\bm\d+\b/.exec(text)?.[0] ?? []);
}

/** Selects an item from the menu of the message that contains a text. */
export async function chooseForMessage(page: Page, text: string, item: string): Promise<void> {
  await messageToolsReady(page);
  await message(page, text).hover();
  await openMenu(page, () => button(message(page, text), "More").click());
  const target = page.getByRole("menuitem", { name: item });
  if ((await target.count()) === 0) {
    await page.getByRole("menuitem", { name: "More actions" }).click();
  }
  await target.click();
}
