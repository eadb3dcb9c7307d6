import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { type Account, account, apiFor, direct, sendMany, stored } from "../src/accounts.js";
import { message, NEW_CONTEXT, settled, Visitor } from "../src/browser.js";
import { HostApp } from "../src/host-app.js";
import { API_KEY } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { storedText } from "../src/stored-text.js";
import { expect, test } from "../src/test.js";

let host: HostApp;

test.beforeAll(async () => {
  host = await HostApp.copy(join(import.meta.dirname, "../src/host-page"));
  await host.install();
  await host.run("npm", "run", "build");
  await host.preview();
});
test.afterAll(() => host?.close());

async function screenshot(page: Page, name: string): Promise<void> {
  if (process.env["PICTURES"]) {
    await page.screenshot({ path: join(process.env["PICTURES"], `${name}.png`) });
  }
}

test("the package renders on a server, and has types", async () => {
  const source = `import { Conversation, KodamaProvider, RoomList, useRooms } from "@kodama/react";
      import { createElement as h } from "react";
      import { renderToString } from "react-dom/server";
      const Names = () => useRooms().map((room) => room.name).join() || "none";
      // @ts-expect-error: rooms have their type
      const wrong = () => useRooms()[0].nothing;
      console.log(renderToString(h(KodamaProvider, { baseUrl: "", tokenUrl: "" },
        h(Names), h(RoomList, { onSelect: wrong }), h(Conversation))));`;
  await writeFile(join(host.folder, "render.mjs"), source);
  const modules = join(import.meta.dirname, "../../node_modules");

  expect(await host.run(process.execPath, "render.mjs")).toMatch(
    /^none(<div class="kodama [^>]+><\/div>){2}$/m,
  );
  await host.run(
    join(modules, ".bin/tsc"),
    "--noEmit",
    "--strict",
    "--checkJs",
    "--module",
    "nodenext",
    "render.mjs",
  );
});

test.describe("in a React 18 page with styles and shortcuts of its own", () => {
  async function openHost() {
    const { url } = sharedServer;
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
    const visitor = await Visitor.open(host.url, NEW_CONTEXT);
    const { page } = visitor;
    await page.goto(
      `/index.html?${new URLSearchParams({ server: url, token: ken.token, first, second })}`,
    );
    const pane = (name: string) => page.getByRole("region", { name });
    await pane("First").getByRole("article").first().waitFor();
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
    await sendMany(sharedServer.url, ann, first, ["```js\nconst shown = 1;\n```"]);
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
    await sendMany(sharedServer.url, mei, second, ["One"]);
    await page.locator("output").getByText("online / 2 / 1 / Mei / One / Ken").waitFor();
    await pane("First").getByRole("textbox").fill("A secret");

    await page.evaluate("tokenStatus = 401");
    await apiFor(sharedServer.url, API_KEY).admin.endSignIn(ken.userId);

    await expect
      .poll(() => page.locator("output").textContent())
      .toBe("signed_out / 0 / 0 /  /  / ");
    await expect.poll(() => storedText(page.locator("body"))).not.toContain("secret");
  });

  test("a sign-out deletes the draft of its user, and not that of another tab's user", async () => {
    const { visitor, page, pane, ann } = await openHost();
    await settled(pane("First").getByRole("textbox")).fill("Ken's draft");
    const address = new URL(page.url());
    address.searchParams.set("token", ann.token);
    const other = await visitor.tab(address.href);
    const conversation = other.getByRole("region", { name: "First" });
    await settled(conversation.getByRole("textbox")).fill("Ann's draft");

    await other.getByRole("button", { name: "Sign out" }).click();

    await conversation.getByText("Sign in to join").waitFor();
    await expect.poll(() => storedText(other.locator("body"))).not.toContain("Ann's draft");
    expect(await storedText(page.locator("body"))).toContain("Ken's draft");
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
    await sendMany(sharedServer.url, mei, second, ["One"]);
    await summary.getByText("online / 2 / 1 / Mei / One").waitFor();

    const requestCount = visitor.requested.length;
    await sendMany(sharedServer.url, mei, second, ["Two"]);
    await summary.getByText("online / 2 / 2 / Mei / Two").waitFor();
    expect(visitor.requested.slice(requestCount).filter((url) => url.includes(second))).toEqual([]);

    await page.getByRole("button", { name: "Read by hook" }).click();
    await expect.poll(async () => (await ken.api.room(second)).unread).toBe(0);
    await page.getByRole("button", { name: "Reply by hook" }).click();
    await expect.poll(() => stored(mei, second)).toHaveLength(3);

    await sendMany(sharedServer.url, mei, second, ["Three"]);
    await summary.getByText("online / 2 / 1 / Mei / Three").waitFor();
    await pane("Second").scrollIntoViewIfNeeded();
    await summary.getByText("online / 2 / 0").waitFor();
  });
});
