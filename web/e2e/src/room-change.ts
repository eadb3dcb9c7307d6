import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { account } from "./accounts.js";
import { messageToolsReady } from "./browser.js";

/** The work from a click on a room until the page is idle. */
export interface ChangeCost {
  readonly mountedRows: number;
  readonly commits: number;
  readonly layouts: number;
  /** The CPU time of the main thread. */
  readonly cpuMs: number;
}

interface Counters {
  mountedRows: number;
  commits: number;
}

declare const counters: Counters;
declare const shortTimers: Set<unknown>;

/**
 * Creates rooms of 60 messages by two users. The reader has read them all. The writer never connects,
 * so no presence change renders during a measurement.
 */
export async function createReadRooms(url: string, count: number) {
  const [reader, writer] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const create = async (index: number) => {
    const name = `Room ${index}`;
    const memberIds = [reader.userId];
    const { roomId } = await writer.api.createRoom({ roomType: "group", name, memberIds });
    for (let seq = 1; seq <= 60; seq++) {
      const content = `Note ${seq} in **${name}**, about the launch`;
      const author = Math.ceil(seq / 3) % 2 ? reader : writer;
      await author.api.sendMessage(roomId, { clientId: randomUUID(), content });
    }
    await reader.api.markRead(roomId, 60);
    return roomId;
  };
  const roomIds: string[] = [];
  while (roomIds.length < count) {
    roomIds.push(await create(roomIds.length));
  }
  return { reader, writer, roomIds };
}

/** Runs in the page, before React loads. */
function installCounters(): void {
  const counters: Counters = { mountedRows: 0, commits: 0 };
  const hook = {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberRoot: () => counters.commits++,
  };
  Object.assign(globalThis, { counters, __REACT_DEVTOOLS_GLOBAL_HOOK__: hook });
  new MutationObserver((records) => {
    for (const node of records.flatMap(({ addedNodes }) => [...addedNodes])) {
      counters.mountedRows += node instanceof Element ? node.querySelectorAll("article").length : 0;
    }
  }).observe(document, { childList: true, subtree: true });
}

/** Runs in the page. Tracks the timers that finish an interaction, such as the end of a scroll. */
function trackShortTimers(): void {
  const shortTimers = new Set<unknown>();
  const { setTimeout: start, clearTimeout: clear } = window;
  Object.assign(globalThis, {
    shortTimers,
    setTimeout(run: (...values: unknown[]) => void, delayMs = 0, ...values: unknown[]) {
      const id = start(() => {
        shortTimers.delete(id);
        run(...values);
      }, delayMs);
      if (delayMs <= 2_000) {
        shortTimers.add(id);
      }
      return id;
    },
    clearTimeout(id?: number) {
      shortTimers.delete(id);
      clear(id);
    },
  });
}

/** Runs in the page. Clicks a room, and waits for some frames without a commit. */
async function clickAndSettle(roomId: string, quietFrames: number): Promise<Counters> {
  Object.assign(counters, { mountedRows: 0, commits: 0 });
  document.querySelector<HTMLElement>(`[data-part=list] a[href$="/r/${roomId}"]`)?.click();
  for (let quiet = 0; quiet < quietFrames; quiet++) {
    const before = counters.commits;
    await new Promise(requestAnimationFrame);
    if (counters.commits !== before || !document.querySelector("[role=log][aria-busy=false]")) {
      quiet = -1;
    }
  }
  return counters;
}

/** Reloads a page with counters. Returns functions that change the room and measure the page. */
export async function instrument(page: Page) {
  await page.addInitScript(installCounters);
  await page.addInitScript(trackShortTimers);
  await page.addInitScript(`globalThis.clickAndSettle = ${clickAndSettle}`);
  await page.reload();
  await page.locator("[data-message-tools]").waitFor({ state: "attached" });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const metrics = async () => {
    const { metrics } = await devtools.send("Performance.getMetrics");
    return (name: string) => metrics.find((metric) => metric.name === name)?.value ?? Number.NaN;
  };
  return {
    async open(roomId: string, quietFrames = 8): Promise<ChangeCost> {
      const before = await metrics();
      const counts = await page.evaluate<Counters>(`clickAndSettle("${roomId}", ${quietFrames})`);
      const after = await metrics();
      const growth = (name: string) => after(name) - before(name);
      return { ...counts, layouts: growth("LayoutCount"), cpuMs: growth("TaskDuration") * 1_000 };
    },
    /** Waits for the editor and for the delayed work of earlier changes, which `open` would count. */
    async idle(): Promise<void> {
      await messageToolsReady(page);
      await page.waitForFunction(() => shortTimers.size === 0);
    },
    /** Counts the live DOM nodes and event listeners. */
    async size() {
      await devtools.send("HeapProfiler.collectGarbage");
      const value = await metrics();
      return { nodes: value("Nodes"), listeners: value("JSEventListeners") };
    },
  };
}
