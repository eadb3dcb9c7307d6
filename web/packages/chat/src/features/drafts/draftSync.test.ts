import { type Draft, type DraftUpdate, NetworkError, ProblemError } from "@kodama/client";
import { expect, test, vi } from "vitest";
import { DraftSync } from "./draftSync";
import { Drafts } from "./drafts";
import { EMPTY, merge } from "./merge";
import { discardSent, preserves } from "./replacedTexts";
import { purgeSavedDrafts } from "./savedDrafts";

const KEY = "r1";
const NONE: Draft = { roomId: KEY, rev: 0, content: "", files: [] };
const tick = () => new Promise((resolve) => process.nextTick(resolve));
const wordsOf = (text: string): string[] => text.match(/<\d+>/g) ?? [];

/** One draft on a server, and three browsers with two tabs each. The network delays and loses packets. */
function world(seed: number) {
  localStorage.clear();
  let state = seed * 7919;
  const random = (bound: number) => {
    state = (state * 48271) % 2147483647;
    return state % bound;
  };
  const server = { draft: NONE, rev: 0, writes: new Map<unknown, number>() };
  const store = ({ rev, content, deviceId, writeSeq = 0 }: DraftUpdate) => {
    if ((server.writes.get(deviceId) ?? 0) < writeSeq) {
      if (rev !== server.draft.rev) {
        return new ProblemError(409, "changed", "changed", undefined);
      }
      server.writes.set(deviceId, writeSeq);
      server.draft = content ? { ...NONE, content, rev: ++server.rev } : NONE;
    }
    return server.draft;
  };
  const packets: ((isLost: boolean) => void)[] = [];
  const travel = () =>
    new Promise<void>((resolve, reject) => {
      packets.push((isLost) => (isLost ? reject(new NetworkError("lost")) : resolve()));
    });
  const call = async (handle: () => Draft | Error) => {
    await travel();
    const result = handle();
    await travel();
    return result instanceof Error ? Promise.reject(result) : result;
  };
  const openTab = (browser: string) => {
    const drafts = new Drafts(browser);
    const sync = new DraftSync(drafts, { save: (update) => call(() => store(update)) }, vi.fn());
    const save = () => void sync.save().catch(() => undefined);
    const fetch = () => {
      const version = drafts.storage.read("draftSync", "");
      call(() => server.draft).then(
        (draft) => sync.receive(draft.rev ? [draft] : [], version),
        () => undefined,
      );
    };
    return { drafts, save, fetch };
  };
  const tabs = [..."aabbcc"].map(openTab);
  const anyTab = () => tabs[random(tabs.length)] as (typeof tabs)[0];
  const deliver = async (isLost: boolean) => {
    packets.splice(random(packets.length || 1), 1)[0]?.(isLost);
    await tick();
  };
  const step = async () => {
    [anyTab().save, anyTab().fetch][random(5)]?.();
    await deliver(random(4) === 0);
  };
  const settle = async () => {
    for (const act of [...tabs, ...tabs].flatMap(({ save, fetch }) => [save, fetch, save])) {
      act();
      do {
        await deliver(false);
      } while (packets.length > 0);
    }
    return [server.draft.content, ...tabs.map(({ drafts }) => drafts.get(KEY))];
  };
  return { random, server, anyTab, step, settle };
}

const SEEDS = Array.from({ length: 15 }, (_, index) => index + 1);

test.each(SEEDS)("concurrent edits converge and lose nothing (seed %i)", async (seed) => {
  const { random, anyTab, step, settle } = world(seed);
  const unsent = new Set<string>();
  for (let i = 0; i < 300; i++) {
    const { drafts } = anyTab();
    const text = drafts.get(KEY);
    if (random(10) === 0) {
      drafts.put(KEY, [`${text} <${i}>`, `${text}\n<${i}>`][random(3)] ?? `<${i}>\n${text}`);
      unsent.add(`<${i}>`);
    } else if (random(50) === 0) {
      wordsOf(text).forEach((word) => void unsent.delete(word));
      drafts.sent(KEY, text);
    }
    await step();
  }
  const texts = await settle();
  expect(new Set(texts).size).toBe(1);
  expect(wordsOf(texts[0] ?? "")).toEqual(expect.arrayContaining([...unsent]));
});

test.each(SEEDS)(
  "text that moves between devices never returns or doubles (seed %i)",
  async (seed) => {
    const { random, server, anyTab, step, settle } = world(seed);
    let expected = "";
    let writer = anyTab().drafts;
    for (let i = 0; i < 400; i++) {
      const { drafts } = anyTab();
      if (expected && drafts.get(KEY) === expected && server.draft.content === expected) {
        writer = drafts;
      }
      expect(writer.get(KEY)).toBe(expected);
      if (random(30) === 0) {
        expected = random(3) === 0 ? "" : `<${i}>`;
        writer.put(KEY, expected);
      }
      await step();
    }
    expect(new Set(await settle())).toEqual(new Set([expected]));
  },
);

test.each([
  ["no draft", NONE, "Hi Ken"],
  ["an earlier version", { ...NONE, rev: 7, content: "Hi" }, "Hi Ken"],
  ["another draft with the same revision", { ...NONE, rev: 1, content: "Late" }, "Late\nHi Ken"],
])("uploads a draft again if the restored server has %s", async (_, restored, expected) => {
  const { server, anyTab, settle } = world(1);
  anyTab().drafts.put(KEY, "Hi Ken");
  await settle();

  server.draft = restored;
  server.writes.clear();
  await settle();

  expect(new Set(await settle())).toEqual(new Set([expected]));
});

test.each([
  ["Hi\nMonday\nAnn", "Hi\nFriday\nAnn", "Hi\nFriday\nMonday\nAnn"],
  ["Hi there", "Hi there, Ken", "Hi there, Ken"],
  ["no", "I know", "I know\nno"],
  ["", "Hi Ken", "Hi Ken"],
  ["Hi", "", ""],
])("merges %j and %j", (local, remote, merged) => {
  expect(merge({ content: "Hi" }, { content: local }, { content: remote }).content).toBe(merged);
});

test("keeps a draft that another device has replaced, until it is sent", async () => {
  const { settle } = world(1);
  const browsers = [new Drafts("a"), new Drafts("b"), new Drafts("c")] as const;
  const [desktop, phone] = browsers;
  const replaced = () => browsers.map((drafts) => drafts.replaced(KEY).map(({ text }) => text));
  for (const [drafts, text] of [
    [desktop, "A long plan"],
    [phone, "A long plan!"],
    [phone, "late"],
  ] as const) {
    drafts.put(KEY, text);
    expect(new Set(await settle())).toEqual(new Set([text]));
  }
  discardSent(desktop, { roomId: KEY, content: "late" });
  discardSent(desktop, { roomId: KEY, content: "A long plan" }, Date.now() - 3_600_000);
  expect(replaced()).toEqual([["A long plan"], [], []]);

  discardSent(desktop, { roomId: KEY, content: "A long plan" });
  expect(replaced()).toEqual([[], [], []]);
});

test.each([
  ["See you at the station tomorow", "See you at the station tomorrow!", true],
  ["明日の会議は十時からです", "明日の会議は十時からです。よろしく", true],
  ["明日の会議は十時からです", "遅れます", false],
  ["ok", "", false],
  [" ", "", true],
])("decides whether %j is preserved in %j", (text, whole, expected) => {
  expect(preserves(whole, text)).toBe(expected);
});

test("deletes only the saved drafts of users who are not signed in", async () => {
  const { settle } = world(1);
  new Drafts("a").put(KEY, "saved");
  await settle();
  new Drafts("b").put(KEY, "saved and more");

  purgeSavedDrafts("c");

  expect(new Drafts("a").storage.keys()).toEqual([]);
  expect([..."bc"].map((user) => new Drafts(user).get(KEY))).toEqual(["saved and more", "saved"]);
  expect(new Set(await settle())).toEqual(new Set(["saved and more"]));
});

test("merges files, polls and options", () => {
  const draft = (ids: string, ...options: string[]) => ({
    ...EMPTY,
    files: [...ids].map((fileId) => ({ fileId, name: fileId, contentType: "", size: 1 })),
    poll: { options, multiple: false, anonymous: false },
  });
  expect(merge(draft("12"), { ...draft("23", "a"), confirm: true }, draft("124", "b"))).toEqual({
    ...draft("243", "a", "b"),
    confirm: true,
  });
});

test("keeps the shared draft and the tab's draft of release 0.3.0", () => {
  localStorage.setItem("kodama.draft.u.r1", "shared");
  sessionStorage.setItem("kodama.draft.u.r1", "of this tab");
  new Drafts("u").listen()();
  expect(new Drafts("u").get("r1")).toBe("shared\nof this tab");
});

test("keeps a draft in memory if the storage is full", () => {
  const write = vi.spyOn(Storage.prototype, "setItem").mockImplementation(() => {
    throw new Error("full");
  });
  const drafts = new Drafts("full");
  drafts.put(KEY, "text");
  write.mockRestore();
  expect([drafts.keys(), drafts.get(KEY)]).toEqual([[KEY], "text"]);
});
