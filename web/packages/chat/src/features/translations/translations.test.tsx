import {
  type Message,
  NetworkError,
  type Translation,
  type TranslationRequest,
} from "@kodama/client";
import { HiddenContext, NO_NAVIGATION } from "@kodama/ui/browser";
import { LanguageProvider, switchLanguage, useLanguage } from "@kodama/ui/i18n";
import { act, render, screen } from "@testing-library/react";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { until } from "../../../../../testing/until";
import { click } from "../../../test/show";
import { member, message, OTHER, room, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { MentionStore } from "../../chat/store/mentions";
import { Refresher } from "../../chat/store/refresher";
import { createChatStore } from "../../chat/store/store";
import { MentionContext } from "../../markdown/Markdown";
import { messageActions } from "../messages/messageActions";
import { MessageRow } from "../timeline/MessageRow";
import { RowBuilder } from "../timeline/rows";
import { translationsPlugin } from "./plugin";
import TranslationNotice from "./TranslationNotice";
import { translateRoom, translationsOf } from "./translations";

const HOST = "llm.example";
const NONE: readonly never[] = [];

/** The rows that are on screen. All are, unless a test says otherwise. */
let isOnScreen: (seq: number) => boolean;
const observers = new Set<FakeObserver>();

class FakeObserver {
  #seq = 0;
  constructor(readonly callback: (entries: object[]) => void) {}
  observe(element: Element): void {
    this.#seq = Number(element.closest("article")?.dataset["seq"]);
    observers.add(this);
    this.report();
  }
  report(): void {
    this.callback([{ isIntersecting: isOnScreen(this.#seq) }]);
  }
  disconnect(): void {
    observers.delete(this);
  }
}

function scrollTo(...seqs: number[]): void {
  isOnScreen = (seq) => seqs.includes(seq);
  for (const observer of observers) {
    observer.report();
  }
}

beforeEach(() => {
  useLanguage.setState({ language: "en" });
  localStorage.clear();
  isOnScreen = () => true;
  vi.stubGlobal("IntersectionObserver", FakeObserver);
  return () => void vi.unstubAllGlobals();
});

const translated = (seq: number): Translation => ({
  seq,
  status: "translated",
  content: `translation ${seq}`,
});
const failed = (seq: number, reason: "model_unavailable" | "model_bad_answer"): Translation => ({
  seq,
  status: "failed",
  error: { error: "", reason },
});

function Rows({ messages }: { readonly messages: readonly Message[] }) {
  const settings = { selfId: SELF, newSince: null, hasBefore: true, events: NONE };
  return new RowBuilder()
    .build(messages, NONE, settings)
    .map(
      (row) =>
        row.kind === "bubble" && (
          <MessageRow
            key={row.key}
            row={row}
            layout="column"
            isRead={false}
            readers={NONE}
            isNewest={false}
          />
        ),
    );
}

const Mention = ({ userId }: { readonly userId: string | null }) => <b>{`mention of ${userId}`}</b>;

function show(messages: readonly Message[], answer: (seq: number) => Translation = translated) {
  const model = { chat: { host: HOST } };
  const translateMessages = vi.fn(async (_: string, { seqs }: TranslationRequest) => ({
    translations: seqs.map(answer),
  }));
  const listeners = new Map<string, (event: object) => void>();
  const store = createChatStore(member(SELF));
  store.setState({ model, modelRooms: new Map([["r1", true]]), rooms: new Map([["r1", room()]]) });
  const chat = {
    store,
    client: {
      userId: SELF,
      api: {
        translateMessages,
        getModel: async () => model,
        getRoomModel: async () => ({ allowed: true }),
      },
      on: (name: string, listener: (event: object) => void) => {
        listeners.set(name, listener);
        return () => listeners.delete(name);
      },
    },
    users: { request: vi.fn() },
    saved: new Set(),
    notify: vi.fn(),
    mentions: new MentionStore(
      { mentions: vi.fn(), myState: vi.fn() },
      SELF,
      new Refresher(() => false),
    ),
  } as unknown as Chat;
  for (const stop of translationsPlugin.start(chat)) {
    onTestFinished(() => void stop());
  }
  const page = (shown: readonly Message[], isHidden = false) => (
    <ChatProvider value={chat}>
      <LanguageProvider>
        <MentionContext.Provider value={Mention}>
          <HiddenContext.Provider value={isHidden}>
            <Rows messages={shown} />
          </HiddenContext.Provider>
          <TranslationNotice roomId="r1" host={HOST} isThread={false} />
        </MentionContext.Provider>
      </LanguageProvider>
    </ChatProvider>
  );
  const { rerender } = render(page(messages));
  const actionsOf = (target: Message) =>
    messageActions(chat, NO_NAVIGATION, target, room(), undefined);
  return {
    chat,
    translateMessages,
    batches: () => translateMessages.mock.calls.map(([, { seqs }]) => seqs),
    update: (...args: Parameters<typeof page>) => rerender(page(...args)),
    emit: (name: string, event: object = {}) => act(async () => listeners.get(name)?.(event)),
    startRoom: () => act(() => translateRoom(chat, "r1", true)),
    actionsOf,
    run: (name: string, target: Message) =>
      act(async () =>
        actionsOf(target)
          .find((action) => action.name === name)
          ?.run(),
      ),
  };
}

const numbered = (count: number) => Array.from({ length: count }, (_, i) => message(i + 1));

test("one message is translated in place, names the host, and shows its original again", async () => {
  const { run, batches } = show(numbered(2));
  await run("translate", message(1));
  const text = await screen.findByText("translation 1");
  expect(text.closest("[lang]")).toHaveAttribute("lang", "en");
  expect(text.closest("article")).toHaveTextContent(`Made by a model, at ${HOST}`);
  expect(screen.queryByText("message 1")).toBeNull();

  click("Show original");
  expect(await screen.findByText("message 1")).toBeVisible();
  click("Show translation");
  expect(screen.getByText("translation 1")).toBeVisible();
  expect(batches()).toEqual([[1]]);
});

test("a room requests the messages on screen in one batch, and never the user's own", async () => {
  const messages = [...numbered(4), message(5, { userId: SELF })];
  scrollTo(3, 4, 5);
  const { startRoom, batches } = show(messages);
  startRoom();
  await screen.findByText("translation 4");
  scrollTo(2, 3);
  await screen.findByText("translation 2");
  expect(batches()).toEqual([[3, 4], [2]]);

  click("Stop translating");
  expect(screen.queryByText(/translation \d/)).toBeNull();
});

test("a batch has at most 50 messages", async () => {
  const { startRoom, batches } = show(numbered(52));
  startRoom();
  await screen.findByText("translation 52");
  expect(batches().map(({ length }) => length)).toEqual([50, 2]);
});

test("a hidden tab and a hidden room watch nothing until they are shown", async () => {
  const hidden = vi.spyOn(document, "hidden", "get").mockReturnValue(false);
  const setHidden = (isHidden: boolean) => {
    hidden.mockReturnValue(isHidden);
    act(() => void document.dispatchEvent(new Event("visibilitychange")));
  };
  const { startRoom, update } = show(numbered(1));
  startRoom();
  await screen.findByText("translation 1");
  setHidden(true);
  update(numbered(2));
  expect(observers.size).toBe(0);
  update(numbered(2), true);
  setHidden(false);
  expect(observers.size).toBe(0);
  update(numbered(2));
  await screen.findByText("translation 2");
});

test("a pending message is requested again only while it is on screen", async () => {
  const { startRoom, translateMessages, batches } = show(numbered(2));
  translateMessages.mockImplementationOnce(async (_, { seqs }) => {
    scrollTo(2);
    return { translations: seqs.map((seq) => ({ seq, status: "pending" })) };
  });
  startRoom();
  await screen.findByText("translation 2");
  expect(batches()).toEqual([[1, 2], [2]]);
});

test("an edit or a deletion discards the translation, and a reaction keeps it", async () => {
  let prefix = "old";
  const { chat, startRoom, update, emit, batches } = show(numbered(3), (seq) => ({
    ...translated(seq),
    content: `${prefix} ${seq}`,
  }));
  startRoom();
  await screen.findByText("old 1");
  prefix = "new";
  const changed = [
    message(1, { rev: 1, content: "corrected", editedAt: "2026-01-16T00:00:00.000Z" }),
    message(2, { rev: 2, content: "", messageType: "deleted" }),
    message(3, { rev: 3, reactions: [] }),
  ];
  for (const each of changed) {
    await emit("changed", each);
  }
  update(changed);
  expect(screen.getByText("corrected")).toBeVisible();
  expect([...translationsOf(chat).getState().results.values()]).toMatchObject([
    { content: "old 3" },
  ]);
  await screen.findByText("new 1");
  expect(batches()).toEqual([[1, 2, 3], [1]]);
});

test("an answer for a text that was edited meanwhile is not shown", async () => {
  const { startRoom, translateMessages, update } = show(numbered(1));
  translateMessages.mockImplementationOnce(async () => {
    update([message(1, { content: "corrected" })]);
    return { translations: [{ ...translated(1), content: "outdated" }] };
  });
  startRoom();
  expect(await screen.findByText(/outdated|translation 1/)).toHaveTextContent("translation 1");
});

test("an unfaithful answer shows the original with a notice", async () => {
  const { startRoom } = show(numbered(2), (seq) => ({
    seq,
    status: seq === 1 ? "unfaithful" : "same_language",
  }));
  startRoom();
  expect((await screen.findByText(/^Not translated/)).closest("article")).toHaveTextContent(
    "message 1",
  );
  expect(screen.getByText("message 2").closest("article")).not.toHaveTextContent(/translat/i);
});

test("a failing model causes one message, and no request until the user tries again", async () => {
  let isDown = true;
  const { startRoom, update, batches } = show(numbered(2), (seq) =>
    isDown ? failed(seq, "model_unavailable") : translated(seq),
  );
  startRoom();
  expect(await screen.findByRole("alert")).toHaveTextContent(
    "Translation failed. The model is unavailable.",
  );
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  update(numbered(3));
  await vi.runOnlyPendingTimersAsync();
  vi.useRealTimers();
  isDown = false;
  click("Try again");
  await screen.findByText("translation 3");
  expect(screen.queryByRole("alert")).toBeNull();
  expect(batches().map((seqs) => seqs.toSorted())).toEqual([
    [1, 2],
    [1, 2, 3],
  ]);
});

test("a bad answer for one message does not stop the others", async () => {
  const { startRoom, update, batches } = show(numbered(1), (seq) =>
    seq === 1 ? failed(seq, "model_bad_answer") : translated(seq),
  );
  startRoom();
  await screen.findByRole("alert");
  update(numbered(2));
  await screen.findByText("translation 2");
  click("Dismiss");
  expect(screen.queryByRole("alert")).toBeNull();
  expect(batches()).toEqual([[1], [2]]);
});

test("a lost connection is explained, and translation resumes after a reconnect", async () => {
  const { run, translateMessages, emit } = show(numbered(1));
  translateMessages.mockRejectedValueOnce(new NetworkError("offline"));
  await run("translate", message(1));
  expect(await screen.findByRole("alert")).toHaveTextContent("Check your connection.");
  await emit("welcome");
  await screen.findByText("translation 1");
});

test("mentions, forwarded text and poll options follow the translation", async () => {
  const poll = {
    options: [{ text: "はい", count: 0 }],
    multiple: false,
    anonymous: true,
    closed: false,
  };
  const { startRoom } = show(
    [
      message(1, { content: "@ken さん", mentions: [{ from: 0, to: 4, userId: OTHER }] }),
      message(2, {
        content: "転送",
        forwarded: { content: "転送", timestamp: message(1).timestamp },
      }),
      message(3, { poll }),
    ],
    (seq) => ({
      seq,
      status: "translated",
      ...[
        { content: "Dear @ken", mentions: [{ from: 5, to: 9, userId: OTHER }] },
        { forwardedContent: "passed on" },
        { pollOptions: ["Yes"] },
      ][seq - 1],
    }),
  );
  startRoom();
  expect(await screen.findByText(/^Dear/)).toHaveTextContent(`Dear mention of ${OTHER}`);
  expect(await screen.findByText("passed on")).toBeVisible();
  expect(await screen.findByText("Yes")).toHaveAttribute("lang", "en");
});

test("Copy text takes the original, and only the original's checklist can be ticked", async () => {
  const note = message(1, { content: "- [ ] 牛乳", note: {} });
  const writeText = vi.fn();
  vi.stubGlobal("navigator", { ...navigator, languages: ["en"], clipboard: { writeText } });
  const { run } = show([note], (seq) => ({ ...translated(seq), content: "- [ ] Milk" }));
  await run("translate", note);
  expect(await screen.findByRole("checkbox", { name: "Milk" })).toHaveAttribute(
    "aria-disabled",
    "true",
  );
  await run("copy", note);
  expect(writeText).toHaveBeenCalledWith("- [ ] 牛乳");
  click("Show original");
  expect(screen.getByRole("checkbox", { name: "牛乳" })).not.toHaveAttribute(
    "aria-disabled",
    "true",
  );
});

test("another interface language is requested, with its own direction", async () => {
  const { startRoom, translateMessages } = show(numbered(1));
  startRoom();
  await screen.findByText("translation 1");
  onTestFinished(() => useLanguage.setState({ chosen: null, language: "en" }));
  await act(() => switchLanguage("ar"));
  await until(() =>
    expect(screen.getByText("translation 1").closest("[lang=ar]")).toHaveAttribute("dir", "rtl"),
  );
  expect(translateMessages).toHaveBeenLastCalledWith("r1", { language: "ar", seqs: [1] });
});

test("nothing is offered or shown once the room forbids the model", async () => {
  const { chat, startRoom, actionsOf } = show(numbered(1));
  const offered = (target: Message) =>
    actionsOf(target).flatMap(({ name }) => (name.startsWith("translate") ? name : []));
  expect(offered(message(1))).toEqual(["translate", "translateRoom"]);
  expect(offered(message(2, { userId: SELF }))).toEqual(["translateRoom"]);
  expect(offered(message(3, { streaming: true }))).toEqual(["translateRoom"]);
  startRoom();
  await screen.findByText("translation 1");
  act(() => chat.store.setState({ modelRooms: new Map([["r1", false]]) }));
  expect(screen.getByRole("article")).toHaveTextContent(/message 1$/);
  expect(offered(message(1))).toEqual([]);
});

test("the browser stores only the translated rooms, until sign-out", async () => {
  const { chat, startRoom } = show(numbered(1));
  startRoom();
  await screen.findByText("translation 1");
  expect({ ...localStorage }).toEqual({ [`kodama.translate.${SELF}`]: "r1" });
  expect(translationsOf({ ...chat } as Chat).getState().rooms).toEqual(new Set(["r1"]));
  translationsPlugin.signOut?.(chat);
  expect(localStorage).toHaveLength(0);
});
