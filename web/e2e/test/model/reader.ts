import type { Page, WebSocketRoute } from "@playwright/test";
import { type Account, sendFrames } from "../../src/accounts.js";
import { expect } from "../../src/test.js";

/** Runs in the page. Records each message that is on an attended screen, also across reloads. */
function recordSeenMessages(): void {
  document.hasFocus = () => sessionStorage["away"] !== "true";
  const sample = () => {
    const log = [...document.querySelectorAll("[role=log]:not([aria-busy=true])")].at(-1);
    if (!log || !document.hasFocus()) {
      return;
    }
    const screen = log.getBoundingClientRect();
    for (const article of log.querySelectorAll<HTMLElement>("article[data-seq]")) {
      const { top, bottom } = (article.closest("[data-index]") ?? article).getBoundingClientRect();
      if (bottom >= screen.top && top < screen.bottom) {
        sessionStorage[`seen ${article.dataset["seq"]}`] = "1";
      }
    }
  };
  // A resize observer runs after the page's own frame callbacks, just before the paint.
  const observer = new ResizeObserver(sample);
  const onFrame = () => {
    observer.disconnect();
    observer.observe(document.documentElement);
    requestAnimationFrame(onFrame);
  };
  requestAnimationFrame(onFrame);
}

interface Conversation {
  readonly reader: Account;
  readonly sender: Account;
  readonly roomId: string;
  readonly threadSeq: number | undefined;
}

/** A user with a room or thread open in a real viewport. The room starts with one read message. */
export class Reader {
  readonly #page: Page;
  readonly #conversation: Conversation;
  /** The user has explicitly marked the messages up to this one as read. */
  #markedSeq = 1;
  #lastSeq = 1;
  #isOffline = false;
  #sockets: WebSocketRoute[] = [];
  readonly #incoming: number[] = [];

  constructor(page: Page, conversation: Conversation) {
    this.#page = page;
    this.#conversation = conversation;
  }

  /** Call before the page loads. */
  async watch(): Promise<void> {
    await this.#page.addInitScript(recordSeenMessages);
    // The browser's offline mode leaves the socket open until a ping times out.
    // Without a WebSocket, the client would connect by long polling.
    await this.#page.route(/\/api\/|\/ws\?polling=/, (route) =>
      this.#isOffline ? route.abort() : route.continue(),
    );
    await this.#page.routeWebSocket(/\/ws$/, (socket) =>
      this.#isOffline ? socket.close() : this.#sockets.push(socket.connectToServer(), socket),
    );
  }

  async disconnect(): Promise<void> {
    this.#isOffline = true;
    await Promise.all(this.#sockets.splice(0).map((socket) => socket.close()));
  }

  get #log() {
    return this.#page.getByRole("log").last();
  }

  /** Returns the `seq` of the first new message. */
  async receive(count: number): Promise<number> {
    const { sender, roomId, threadSeq } = this.#conversation;
    const seqs = Array.from({ length: count }, () => ++this.#lastSeq);
    this.#incoming.push(...seqs);
    const placement = { room_id: roomId, ...(threadSeq && { thread_seq: threadSeq }) };
    await sendFrames(
      sender.api.baseUrl,
      sender,
      seqs.map((seq) => ({ ...placement, content: `note ${seq}` })),
    );
    await this.#stored();
    return seqs[0] ?? 0;
  }

  /** Receives messages during a disconnect, in which the user can also answer. */
  async miss(count: number, answers = false): Promise<number> {
    await this.disconnect();
    const first = await this.receive(count);
    if (answers) {
      await this.#page.getByRole("textbox").last().fill("my answer");
      await this.#page.keyboard.press("Control+Enter");
      this.#lastSeq++;
    }
    this.#isOffline = false;
    await this.#page.evaluate(() => dispatchEvent(new Event("online")));
    await this.#stored();
    return first;
  }

  async setAway(isAway: boolean): Promise<void> {
    await this.#page.evaluate((away) => {
      sessionStorage["away"] = away;
      dispatchEvent(new Event(away ? "blur" : "focus"));
    }, isAway);
  }

  async scroll(screens: number): Promise<void> {
    await this.#log.evaluate(async (log, by) => {
      log.scrollBy(0, by * log.clientHeight);
      await new Promise(requestAnimationFrame);
    }, screens);
  }

  /** Marks everything as read on another device, and scrolls to the end. */
  async catchUp(): Promise<void> {
    const {
      reader: { api },
      roomId,
      threadSeq,
    } = this.#conversation;
    const seq = this.#lastSeq;
    this.#markedSeq = seq;
    await (threadSeq ? api.threads.markRead(roomId, threadSeq, seq) : api.markRead(roomId, seq));
    await expect.poll(() => this.scroll(1_000).then(() => this.#isOnScreen(seq))).toBe(true);
    await this.expectReading(await this.receive(1));
  }

  /** Asserts that a message has become read, and is still on screen. */
  async expectReading(seq: number): Promise<void> {
    await expect.poll(() => this.#readSeq()).toBeGreaterThanOrEqual(seq);
    await this.expectReadMeansSeen();
    await expect.poll(() => this.#isOnScreen(seq), { message: `${seq} is on screen` }).toBe(true);
  }

  /** Asserts that the server's marker has passed no unseen message. */
  async expectReadMeansSeen(): Promise<void> {
    const compare = async () => {
      const readSeq = await this.#readSeq();
      const seen = await this.#page.evaluate(() => Object.keys(sessionStorage));
      const unseen = this.#incoming.filter(
        (seq) => seq > this.#markedSeq && !seen.includes(`seen ${seq}`),
      );
      return unseen.filter((seq) => seq <= readSeq);
    };
    // The server moves a thread's marker to the user's reply, and the page then moves it back.
    await expect.poll(compare, { message: "read, but never on screen" }).toEqual([]);
  }

  /** Waits until the server has all reads of the page. */
  async reported(): Promise<void> {
    const key = `kodama.reads.${this.#conversation.reader.userId}`;
    await expect.poll(() => this.#page.evaluate((name) => localStorage[name], key)).toBe("{}");
  }

  #isOnScreen(seq: number): Promise<boolean> {
    return this.#log.evaluate((log, target) => {
      const screen = log.getBoundingClientRect();
      const box = log.querySelector(`article[data-seq="${target}"]`)?.getBoundingClientRect();
      return !!box && box.top >= screen.top && box.bottom <= screen.bottom;
    }, seq);
  }

  async #readSeq(): Promise<number> {
    const {
      reader: { api },
      roomId,
      threadSeq,
    } = this.#conversation;
    return (
      (threadSeq ? (await api.threads.list()).threads[0] : await api.room(roomId))?.readSeq ?? 0
    );
  }

  async #stored(): Promise<void> {
    const { sender, roomId } = this.#conversation;
    await expect.poll(() => sender.api.room(roomId)).toMatchObject({ lastSeq: this.#lastSeq });
  }
}
