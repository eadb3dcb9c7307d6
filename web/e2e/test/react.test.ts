import { once } from "node:events";
import { cp, readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { type Account, account, apiFor, direct, sendMany, stored } from "../src/accounts.js";
import { violationsInTheme } from "../src/axe.js";
import {
  composer,
  countNow,
  delivery,
  message,
  messages,
  NEW_CONTEXT,
  settled,
  Visitor,
} from "../src/browser.js";
import { EXAMPLE, Marketplace } from "../src/marketplace.js";
import { API_KEY } from "../src/server.js";
import { storedText } from "../src/stored-text.js";
import { expect, test } from "../src/test.js";

let shop: Marketplace;

test.beforeAll(async () => {
  test.setTimeout(600_000);
  shop = await Marketplace.create();
  await shop.start();
});
test.afterAll(() => shop?.close());

async function say(page: Page, text: string): Promise<void> {
  await composer(page).fill(text);
  await composer(page).press("Enter");
}

async function screenshot(page: Page, name: string): Promise<void> {
  if (process.env["PICTURES"]) {
    await page.screenshot({ path: join(process.env["PICTURES"], `${name}.png`) });
  }
}

test.describe("the marketplace example", () => {
  const order = (page: Page, number: number) =>
    page.getByRole("button", { name: `Order ${number}` });

  async function visit(user: string): Promise<Visitor> {
    const visitor = await Visitor.open(shop.url, NEW_CONTEXT);
    await visitor.page.goto(`/${user}/`);
    return visitor;
  }

  test("has at most 60 lines of React", async () => {
    const files = ["main.jsx", "Marketplace.jsx"].map((name) =>
      readFile(join(EXAMPLE, name), "utf8"),
    );
    expect((await Promise.all(files)).join("").split("\n").length).toBeLessThanOrEqual(60);
  });

  test("a buyer and a seller settle an order", async () => {
    const [buyer, seller] = await Promise.all([visit("buyer"), visit("pottery")]);
    await buyer.page.getByRole("heading", { name: "Buyer · 2 unread" }).waitFor();
    await order(buyer.page, 4712).getByText("1 unread").waitFor();
    await order(buyer.page, 4711).click();
    await order(seller.page, 4711).click();
    expect(await countNow(order(seller.page, 4712))).toBe(0);
    await buyer.page.getByRole("heading", { name: "Buyer · 1 unread" }).waitFor();

    await say(buyer.page, "Call me on 090-1234-5678");
    await buyer.page.getByRole("alert").getByText("Please do not share phone numbers.").waitFor();

    await message(buyer.page, "€42.00").getByRole("button", { name: "Accept offer" }).click();
    await message(seller.page, "I accept the offer.").waitFor();
    expect(await countNow(message(seller.page, "090"))).toBe(0);

    const file = { name: "invoice.txt", mimeType: "text/plain", buffer: Buffer.from("42.00 EUR") };
    await seller.page.locator("input[type=file]").first().setInputFiles(file);
    await say(seller.page, "Thank you!");
    const invoice = message(buyer.page, "Thank you!").getByRole("link", { name: /invoice/ });
    await invoice.waitFor();
    // Both are connected now, so the indicator cannot be missed.
    await composer(buyer.page).pressSequentially("Thanks");
    await seller.page.getByText("Buyer is typing").first().waitFor();

    expect(await violationsInTheme(buyer.page, "marketplace", "light")).toEqual([]);
    expect([...buyer.consoleErrors, ...seller.consoleErrors]).toEqual([]);
    await screenshot(buyer.page, "marketplace");
    await buyer.page.setViewportSize({ width: 360, height: 700 });
    await screenshot(buyer.page, "marketplace-phone");

    // A file must not replace the application's page.
    const [tab] = await Promise.all([buyer.page.context().waitForEvent("page"), invoice.click()]);
    await tab.getByText("42.00 EUR").waitFor();
  });

  test("messages arrive once after an outage of the token endpoint and a server crash", async () => {
    const [buyer, seller] = await Promise.all([visit("buyer"), visit("records")]);
    await Promise.all([buyer, seller].map(({ page }) => order(page, 4712).click()));
    await say(buyer.page, "Before");
    await message(seller.page, "Before").waitFor();
    const { admin } = apiFor(shop.server.url, API_KEY);
    const [{ userId = "" } = {}] = await admin.createUsers([{ externalId: "buyer" }]);

    await shop.stopBackend();
    const failed = buyer.page.waitForEvent("requestfailed", (it) =>
      it.url().endsWith("/chat-token"),
    );
    await admin.endSignIn(userId); // The server closes the connection, as it does on expiry.
    await failed;
    await buyer.page.getByText("You are offline").waitFor();
    await say(buyer.page, "During the outage");
    await shop.startBackend();
    await message(seller.page, "During the outage").waitFor();

    await shop.server.kill();
    await seller.page.getByText("You are offline").waitFor();
    await say(seller.page, "During the crash");
    await delivery(seller.page, "During the crash", "queued").waitFor({ state: "attached" });
    await shop.restartServer();
    await message(buyer.page, "During the crash").waitFor();

    await expect
      .poll(() => messages(buyer.page).locator("[data-prose]").allTextContents())
      .toEqual(["Before", "During the outage", "During the crash"]);
  });

  test("a sign-out deletes the draft of its user, and not that of another tab's user", async () => {
    const { page: buyer } = await visit("buyer");
    const seller = await buyer.context().newPage();
    await order(buyer, 4711).click();
    await settled(composer(buyer)).fill("The buyer's draft");
    await seller.goto("/pottery/");
    await order(seller, 4711).click();
    await settled(composer(seller)).fill("The seller's draft");

    await seller.getByRole("button", { name: "Sign out" }).click();

    await seller.getByText("Sign in to join").waitFor();
    await expect.poll(() => storedText(seller.locator("body"))).not.toContain("seller's draft");
    expect(await storedText(buyer.locator("body"))).toContain("buyer's draft");
  });

  test("the package renders on a server, and has types", async () => {
    const source = `import { Conversation, KodamaProvider, RoomList, useRooms } from "@kodama/react";
      import { createElement as h } from "react";
      import { renderToString } from "react-dom/server";
      const Names = () => useRooms().map((room) => room.name).join() || "none";
      // @ts-expect-error: rooms have their type
      const wrong = () => useRooms()[0].nothing;
      console.log(renderToString(h(KodamaProvider, { baseUrl: "", tokenUrl: "" },
        h(Names), h(RoomList, { onSelect: wrong }), h(Conversation))));`;
    await writeFile(join(shop.folder, "render.mjs"), source);
    const modules = join(import.meta.dirname, "../../node_modules");
    for (const name of ["@types/react", "@types/react-dom", "csstype"]) {
      await cp(join(modules, name), join(shop.folder, "node_modules", name), { recursive: true });
    }

    expect(await shop.run(process.execPath, "render.mjs")).toMatch(
      /^none(<div class="kodama [^>]+><\/div>){2}$/m,
    );
    await shop.run(
      join(modules, ".bin/tsc"),
      "--noEmit",
      "--strict",
      "--checkJs",
      "--module",
      "nodenext",
      "render.mjs",
    );
  });
});

test.describe("in a page with styles and shortcuts of its own", () => {
  const TYPES: Record<string, string> = {
    ".html": "text/html",
    ".js": "text/javascript",
    ".css": "text/css",
  };
  const host = createServer(({ url = "" }, response) => {
    const file = join(shop.folder, "dist/host", new URL(url, shop.url).pathname);
    readFile(file).then(
      (content) => response.writeHead(200, { "Content-Type": TYPES[extname(file)] }).end(content),
      () => response.writeHead(404).end(),
    );
  });

  test.beforeAll(async () => {
    await cp(join(import.meta.dirname, "../src/host-page"), join(shop.folder, "host"), {
      recursive: true,
    });
    await shop.run("npx", "vite", "build", "host", "--outDir", "../dist/host");
    host.listen(0, "127.0.0.1");
    await once(host, "listening");
  });
  test.afterAll(() => void host.close().closeAllConnections());

  async function openHost() {
    const { url } = shop.server;
    const [ann, ken, mei] = await Promise.all([
      account(url, "Ann"),
      account(url, "Ken"),
      account(url, "Mei"),
    ]);
    const [{ roomId: first }, { roomId: second }] = await Promise.all([
      direct(ann, ken),
      direct(mei, ken),
    ]);
    await sendMany(url, ann, first, ["Hello"]);
    const { port } = host.address() as AddressInfo;
    const visitor = await Visitor.open(`http://127.0.0.1:${port}`, NEW_CONTEXT);
    const { page } = visitor;
    await page.goto(
      `/index.html?${new URLSearchParams({ server: url, token: ken.token, first, second })}`,
    );
    const pane = (name: string) => page.getByRole("region", { name });
    await pane("First").locator("[data-message-tools]").waitFor();
    await settled(pane("First").getByRole("textbox")).waitFor();
    return { visitor, page, pane, ann, ken, mei, first, second };
  }

  const style = (element: Locator, name: string) =>
    element.evaluate((it, name) => getComputedStyle(it).getPropertyValue(name), name);

  const sendCard = (
    from: Account,
    roomId: string,
    content: string,
    data: Record<string, unknown>,
  ) =>
    from.api.sendMessage(roomId, {
      clientId: crypto.randomUUID(),
      messageType: "card",
      content,
      data,
    });

  test("a user finishes a task, and opens and edits a note", async () => {
    const { visitor, page, pane, ann, ken, first } = await openHost();
    await ann.api.sendMessage(first, {
      clientId: crypto.randomUUID(),
      content: "Book the room",
      request: { kind: "task", assigneeIds: [ken.userId] },
    });
    const task = pane("First").getByRole("group", { name: "Task" });
    await task.getByRole("button", { name: "Done" }).click();
    await task.getByRole("button", { name: "Reopen" }).waitFor();
    await expect
      .poll(async () => (await ann.api.changes.message(first, 2)).request?.status)
      .toBe("done");

    const content = "# Agenda\nAt nine";
    await ann.api.sendMessage(first, { clientId: crypto.randomUUID(), content, note: true });
    const note = message(page, "At nine");
    await note.getByRole("heading", { name: "Agenda" }).waitFor();
    await note.getByRole("button", { name: "Open", exact: true }).click();
    const panel = pane("First").getByRole("region", { name: "Note", exact: true });
    await panel.getByRole("heading", { name: "Agenda" }).waitFor();
    await panel.getByRole("button", { name: "Edit", exact: true }).click();
    await settled(panel.getByRole("textbox")).pressSequentially(" sharp");
    await panel.getByRole("button", { name: "Save" }).click();
    await expect.poll(async () => (await stored(ann, first)).at(-1)).toBe(`${content} sharp`);
    await panel.getByRole("button", { name: "Close" }).click();
    await panel.waitFor({ state: "detached" });
    await message(page, "At nine sharp").getByText("Edited by Ken").waitFor();
    expect(visitor.consoleErrors).toEqual([]);
  });

  test("the styles of the page and of the components stay apart", async () => {
    const { page, pane, ann, first } = await openHost();
    const pageStyles = () =>
      page.locator("html, body, #page, #page *").evaluateAll((elements) =>
        elements.map((element) => {
          const computed = getComputedStyle(element);
          const names = [...computed].filter(
            (name) => !/^--kodama-|height|block-size|origin/.test(name),
          );
          return names.map((name) => `${name}: ${computed.getPropertyValue(name)}`);
        }),
      );
    await sendCard(ann, first, "A card", { text: "shown" });
    await sendCard(ann, first, "A card that throws", {});

    const card = pane("First").getByText("SHOWN");
    expect([await style(card, "color"), await style(card, "margin-top")]).toEqual([
      "rgb(0, 0, 255)",
      "40px",
    ]);
    const text = pane("First").getByRole("log").getByText("A card that throws");
    expect([await style(text, "color"), await style(text, "font-size")]).toEqual([
      "rgb(27, 33, 29)",
      "15px",
    ]);
    await expect
      .poll(() => style(pane("First").getByRole("article").first(), "margin-top"))
      .toBe("0px");
    await expect
      .poll(() => style(pane("First").locator("form button").first(), "text-transform"))
      .toBe("none");
    await sendMany(shop.server.url, ann, first, ["```js\nconst shown = 1;\n```"]);
    await pane("First").locator("code span").getByText("const", { exact: true }).waitFor(); // by the package's worker
    await screenshot(page, "host-page");

    const withKodama = await pageStyles();
    await page.locator("link[rel=stylesheet]").evaluate((link) => link.remove());
    expect(await pageStyles()).toEqual(withKodama);
  });

  test("the page keeps its URL, title, focus, shortcuts and dropped files", async () => {
    const { visitor, page, pane } = await openHost();
    const state = () =>
      page.evaluate(() => [
        location.href,
        history.length,
        history.state,
        document.title,
        document.documentElement.outerHTML.split(">")[0],
      ]);
    const before = await state();
    await expect
      .poll(() => page.getByLabel("Search").evaluate((it) => it === document.activeElement))
      .toBe(true);
    const isHandled = await page.locator("#page").evaluate((element) => {
      const options = { bubbles: true, cancelable: true };
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(["x"], "x.txt"));
      return [
        ...["k", "/", "e", "Escape", "ArrowUp", "F6"].flatMap((key) =>
          [{}, { ctrlKey: true }, { altKey: true }].map(
            (more) => new KeyboardEvent("keydown", { ...options, key, ...more }),
          ),
        ),
        new DragEvent("drop", { ...options, dataTransfer }),
      ].some((event) => !element.dispatchEvent(event));
    });
    expect(isHandled).toBe(false);

    const hello = pane("First").getByRole("article").first();
    await hello.hover();
    await hello.getByRole("button", { name: "More" }).click();
    expect(await page.getByRole("menuitem").allTextContents()).not.toContainEqual(
      expect.stringMatching(/Save|Remind|link/),
    );
    await screenshot(page, "host-page-menu");
    await page.getByRole("menuitem", { name: "More actions" }).press("ArrowRight");
    await pane("First").getByRole("menuitem", { name: "Report message" }).press("Enter");
    await page.locator(".kodama [role=dialog]").waitFor();
    await expect(page.getByRole("dialog")).toHaveCount(1);
    await screenshot(page, "host-page-dialog");
    await page.keyboard.press("Escape");

    await hello.hover();
    await hello.getByRole("button", { name: "Reply in thread" }).click();
    const thread = page.getByRole("region", { name: "Thread" });
    await settled(thread.getByRole("textbox")).fill("In the thread");
    await page.keyboard.press("Enter");
    await thread.getByRole("log").getByText("In the thread").waitFor();
    await screenshot(page, "host-page-thread");
    await thread.getByRole("button", { name: "Close" }).click();
    await hello.getByText("1 reply").waitFor();

    expect(await state()).toEqual(before);
    expect(visitor.consoleErrors).toEqual([]);
  });

  test("401 at renewal empties every hook and the storage", async () => {
    const { page, pane, ken, mei, second } = await openHost();
    await sendMany(shop.server.url, mei, second, ["One"]);
    await page.locator("output").getByText("online / 2 / 1 / Mei / One / Ken").waitFor();
    await pane("First").getByRole("textbox").fill("A secret");

    await page.evaluate("tokenStatus = 401");
    await apiFor(shop.server.url, API_KEY).admin.endSignIn(ken.userId);

    await expect
      .poll(() => page.locator("output").textContent())
      .toBe("signed_out / 0 / 0 /  /  / ");
    await expect.poll(() => storedText(page.locator("body"))).not.toContain("secret");
  });

  test("an unmount deletes a draft only after a sign-out", async () => {
    const { page, pane } = await openHost();
    const draft = () => settled(pane("First").getByRole("textbox"));
    await draft().fill("A secret");
    await Promise.all([page.waitForResponse("**/users/me"), page.evaluate("root.unmount()")]);
    expect(await storedText(page.locator("body"))).toContain("secret");
    await page.reload();
    await draft().getByText("A secret").waitFor();

    await page.evaluate("tokenStatus = 401; root.unmount()");

    await expect.poll(() => storedText(page.locator("body"))).not.toContain("secret");
  });

  test("a room out of view stays unread, and hooks follow it without a request", async () => {
    const { visitor, page, pane, ken, mei, second } = await openHost();
    const summary = page.locator("output");
    await sendMany(shop.server.url, mei, second, ["One"]);
    await summary.getByText("online / 2 / 1 / Mei / One").waitFor();

    const requestCount = visitor.requested.length;
    await sendMany(shop.server.url, mei, second, ["Two"]);
    await summary.getByText("online / 2 / 2 / Mei / Two").waitFor();
    expect(visitor.requested.slice(requestCount).filter((url) => url.includes(second))).toEqual([]);

    await page.getByRole("button", { name: "Read by hook" }).click();
    await expect.poll(async () => (await ken.api.room(second)).unread).toBe(0);
    await page.getByRole("button", { name: "Reply by hook" }).click();
    await expect.poll(() => stored(mei, second)).toHaveLength(3);

    await sendMany(shop.server.url, mei, second, ["Three"]);
    await summary.getByText("online / 2 / 1 / Mei / Three").waitFor();
    await pane("Second").scrollIntoViewIfNeeded();
    await summary.getByText("online / 2 / 0").waitFor();
  });
});
