import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { Page, Request, WebSocketRoute } from "@playwright/test";
import { type Account, account, sendMany } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  composer,
  countNow,
  delivery,
  jump,
  message,
  messageToolsReady,
  NEW_CONTEXT,
  openSearch,
  searchField,
  sendMessage,
  sidebar,
  Visitor,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
/** The load generator's tests assert the same file. */
const WORKDAY_REQUESTS = new URL("../../../bench/workday-requests.json", import.meta.url);
/** Longer than the app delays any background request. */
const BACKGROUND_DELAY_MS = 2_500;

/** Returns the method, the path template and the sorted parameter names. */
function templateOf(request: Request): string {
  const { pathname, searchParams } = new URL(request.url());
  const path = pathname
    .replace("/api/v1", "")
    .replace(/rooms\/\d+/, "rooms/{id}")
    .replace(/messages\/\d+/, "messages/{seq}")
    .replace(/reactions\/.+/, "reactions/{emoji}");
  searchParams.delete("message_id"); // The precondition costs no query, so the load generator omits it.
  const names = [...searchParams.keys()].sort().join("&");
  return `${request.method()} ${path}${names && `?${names}`}`;
}

/** Records a page's API requests and the types of the frames that it receives. */
class Traffic {
  readonly #page: Page;
  readonly #requests: Request[] = [];
  readonly #frames = new Set<string | undefined>();
  socket: WebSocketRoute | undefined;
  /** The text of all frames. */
  received = "";

  constructor(page: Page) {
    this.#page = page;
  }

  async start(): Promise<void> {
    const page = this.#page;
    // A script that loads late can make requests too.
    page.on(
      "request",
      (request) => /\/api\/|\.js$/.test(request.url()) && this.#requests.push(request),
    );
    await page.clock.install();
    await page.routeWebSocket(/\/ws$/, (socket) => {
      socket.connectToServer().onMessage((frames) => {
        socket.send(frames);
        this.received += frames;
        for (const [, type] of String(frames).matchAll(/"type":"(\w+)"/g)) {
          this.#frames.add(type);
          if (type === "welcome") {
            this.socket = socket; // The client may also open a socket as a probe.
          }
        }
      });
    });
  }

  /** Waits for a frame since the last `take`. */
  async frame(type: string): Promise<void> {
    await expect.poll(() => [...this.#frames]).toContain(type);
  }

  /** Runs the page's timers until they cause no more requests. Returns all since the last call. */
  async take(): Promise<readonly string[]> {
    for (let idleRounds = 0; idleRounds < 2;) {
      const count = this.#requests.length;
      await Promise.all(this.#requests.map((request) => request.response()));
      await this.#page.clock.fastForward(BACKGROUND_DELAY_MS);
      await this.#page.evaluate(() => new Promise(requestAnimationFrame));
      idleRounds = this.#requests.length === count ? idleRounds + 1 : 0;
    }
    this.#frames.clear();
    const requests = this.#requests.splice(0).filter((request) => request.url().includes("/api/"));
    return requests.map(templateOf).sort();
  }
}

/** Creates a room with the messages "NAME 1." and so on, which the reader has read. */
async function createRoom(author: Account, reader: Account, name: string, count: number) {
  const { roomId } = await author.api.createRoom({
    roomType: "group",
    name,
    memberIds: [reader.userId],
  });
  await sendMany(
    url,
    author,
    roomId,
    Array.from({ length: count }, (_, i) => `${name} ${i + 1}.`),
  );
  await expect.poll(async () => (await reader.api.room(roomId)).lastSeq).toBe(count);
  await reader.api.markRead(roomId, count);
  return roomId;
}

test("makes the requests that the workday benchmark simulates", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const garden = await createRoom(ken, ann, "Garden", 3);
  const archive = await createRoom(ken, ann, "Archive", 600);
  const visitor = await Visitor.open(url, NEW_CONTEXT);
  const { page } = visitor;
  const traffic = new Traffic(page);
  await traffic.start();
  await visitor.openSignedIn(ann);
  await traffic.frame("welcome");
  await traffic.take();

  const thread = page.getByRole("complementary", { name: "Thread" });
  const kenSends = (content: string, threadSeq?: number) =>
    ken.api.sendMessage(garden, { clientId: randomUUID(), content, threadSeq });
  const follow = async (path: string, text: string) => {
    await page.evaluate((path) => {
      history.pushState(null, "", path);
      dispatchEvent(new PopStateEvent("popstate"));
    }, path);
    await message(page, text).waitFor();
  };
  const open = async (name: string, text: string) => {
    await sidebar(page).getByRole("link", { name }).click();
    await message(page, text).waitFor();
    await traffic.frame("head");
  };

  const actions: Record<string, () => Promise<unknown>> = {
    "page load": async () => {
      await page.goto(`/r/${garden}`);
      await message(page, "Garden 3.").waitFor();
      await traffic.frame("head");
    },
    "open a room for the first time": () => open("Archive", "Archive 600."),
    "scroll back": async () => {
      const loaded = page.waitForResponse(/before_seq/);
      await page.getByRole("log").evaluate((log) => log.scrollTo(0, 0));
      await loaded;
      await jump(page).click(); // The room reopens where it is left.
      await message(page, "Archive 600.").waitFor();
    },
    "reopen a room with unread messages": async () => {
      await kenSends("The roses are out");
      await sidebar(page).getByRole("link", { name: "Garden" }).getByText("unread").waitFor();
      await open("Garden", "The roses are out");
      await traffic.frame("read");
    },
    "pause while typing": async () => {
      const saved = page.waitForResponse(/v1\/drafts/);
      await composer(page).fill("Let me think");
      await saved;
    },
    "send a saved draft": async () => {
      await composer(page).press("Enter");
      await traffic.frame("state");
      await traffic.frame("message");
    },
    post: async () => {
      await sendMessage(page, "Lovely");
      await delivery(page, "Lovely", "acked").waitFor();
      await traffic.frame("read");
    },
    react: async () => {
      await messageToolsReady(page);
      await message(page, "Garden 3.").hover();
      await button(page.getByRole("toolbar", { name: "Message actions" }), "Got it").click();
      await traffic.frame("changes");
    },
    "open a loaded thread": async () => {
      await kenSends("First reply", 2);
      await message(page, "Garden 2.").getByRole("link", { name: "1 reply" }).click();
      await thread.getByRole("article").filter({ hasText: "First reply" }).waitFor();
    },
    "reply in a followed thread": async () => {
      await thread.getByRole("textbox", { name: "Reply" }).fill("Second reply");
      await page.keyboard.press("Enter");
      await traffic.frame("state");
    },
    "list threads": async () => {
      await sidebar(page).getByRole("link", { name: "Inbox" }).click();
      await page.getByRole("radio", { name: "Threads" }).click();
      await page.getByRole("list", { name: "Threads" }).getByText("Garden 2.").waitFor();
    },
    "reopen a room": () => open("Archive", "Archive 600."),
    reconnect: async () => {
      await traffic.socket?.close();
      await traffic.frame("head");
    },
    "reopen a room after a reconnect": () => open("Garden", "Lovely"),
    "follow a permalink to a loaded message": () => follow(`/r/${archive}/590`, "Archive 590."),
    "follow a permalink to an old message": async () => {
      await open("Garden", "Lovely");
      await follow(`/r/${archive}/150`, "Archive 150.");
    },
    search: async () => {
      await openSearch(page);
      const found = page.waitForResponse(/v1\/search\?/);
      await searchField(page).fill("roses");
      await found;
    },
    "find user": async () => {
      await chooseFromMenu(page, "New conversation", "New direct message");
      const dialog = page.getByRole("dialog");
      await dialog.getByRole("searchbox").waitFor();
      await traffic.take(); // The dialog first lists some users.
      await dialog.getByRole("searchbox").fill(ken.username);
      await dialog.getByText(`@${ken.username}`).waitFor();
    },
  };

  const expected = JSON.parse(await readFile(WORKDAY_REQUESTS, "utf8"));
  expect(Object.keys(actions).sort()).toEqual(Object.keys(expected).sort());
  for (const [name, act] of Object.entries(actions)) {
    await act();
    expect.soft(await traffic.take(), name).toEqual(expected[name]);
  }
});

for (const kind of ["unopened", "retained"]) {
  test(`follows mentions of many and profiles without a request (${kind} room)`, async () => {
    const [ann, ken, mei] = await Promise.all([
      account(url, "Ann"),
      account(url, "Ken"),
      account(url, "Mei"),
    ]);
    const roomId = await createRoom(ken, ann, "Garden", 1);
    const visitor = await Visitor.open(url, NEW_CONTEXT);
    const { page } = visitor;
    const traffic = new Traffic(page);
    await traffic.start();
    await visitor.openSignedIn(ann);
    await traffic.frame("welcome");
    const garden = sidebar(page).getByRole("link", { name: "Garden" });
    if (kind === "retained") {
      await garden.click();
      await message(page, "Garden 1.").waitFor();
      await traffic.frame("head");
      await sidebar(page).getByRole("link", { name: "Later" }).click();
      await page.getByRole("heading", { name: "Later" }).waitFor();
    }
    await traffic.take();
    const send = (content: string) =>
      ken.api.sendMessage(roomId, { clientId: randomUUID(), content });
    const expectMentions = async (count: number) => {
      await garden.getByText(`@${count}`, { exact: true }).waitFor();
      await garden.getByText("Ken mentioned you").waitFor();
      expect((await ann.api.room(roomId)).unreadMentions).toBe(count);
      expect(await traffic.take()).toEqual([]);
    };

    await send("@all Water the roses");
    await expectMentions(1);
    await send("@here Lunch");
    await expectMentions(2);
    await ken.api.changes.edit(roomId, 1, "@all Welcome");
    await expectMentions(3);
    await ken.api.changes.edit(roomId, 2, "Water the roses");
    await expectMentions(2);
    await ken.api.changes.delete(roomId, 1);
    await expectMentions(1);

    await mei.api.updateMe({ displayName: "Mei Sato" });
    await ken.api.updateMe({ displayName: "Ken Ito" });
    await garden.getByText("Ken Ito mentioned you").waitFor();
    expect(await traffic.take()).toEqual([]);
    expect(traffic.received).not.toContain("Mei Sato");

    await sidebar(page).getByRole("link", { name: "Inbox" }).click();
    await page.getByRole("radio", { name: "Mentions" }).click();
    const list = page.getByRole("list", { name: "Mentions" });
    await list.getByText("Lunch").waitFor();
    expect(await countNow(list.getByText(/Welcome|roses/))).toBe(0);
  });
}
