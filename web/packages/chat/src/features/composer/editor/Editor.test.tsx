import { type Message, type OutboxEntry, type PendingChange, ProblemError } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, cleanup, fireEvent, render, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { entry, member, message, room, SELF } from "../../../../test/values";
import type { Chat } from "../../../chat/chat";
import { ChatProvider } from "../../../chat/context";
import { createChatStore } from "../../../chat/store/store";
import { Drafts } from "../../drafts/drafts";
import { endEdit, startEdit } from "../../drafts/editing";
import { draftsOf } from "../../drafts/plugin";
import { Composer } from "../Composer";
import { Editable, LazyUnsentBanner } from "./Recoverable";

const own = (seq: number, change: Partial<Message> = {}) =>
  message(seq, { userId: SELF, ...change });
const fixed = <T,>(value: T) => ({ get: () => value, subscribe: () => () => undefined });
const notFound = () => Promise.reject(new ProblemError(404, "not_found", "", undefined));

/** A freshly loaded page with the banner, these messages and the composer. */
function load(
  messages: readonly Message[],
  { changes = [] as PendingChange[], outbox = [] as OutboxEntry[] } = {},
) {
  cleanup();
  endEdit();
  const client = {
    userId: SELF,
    outbox: fixed(outbox),
    changes: { pending: fixed(changes), edit: vi.fn(), discard: vi.fn() },
    discard: vi.fn(),
    typing: vi.fn(),
    on: () => () => undefined,
    api: {
      room: notFound,
      findUsers: async () => [],
      changes: {
        message: async (_: string, seq: number) =>
          messages.find((message) => message.seq === seq) ?? notFound(),
      },
    },
  };
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const byId = new Map([["haru", member("haru")]]);
  store.setState({
    rooms: new Map([["r1", room()]]),
    members: new Map([["r1", { status: "ready", byId, complete: true }]]),
  });
  const timelines = { findMessage: () => undefined };
  const chat = { client, store, timelines, notify: vi.fn() } as unknown as Chat;
  const drafts = draftsOf(chat);
  const page = (shown: readonly Message[]) => (
    <ChatProvider value={chat}>
      <LazyUnsentBanner />
      {shown.map((message) => (
        <article key={message.seq}>
          <Editable message={message}>
            <p>{message.content}</p>
          </Editable>
        </article>
      ))}
      <Composer room={room()} />
    </ChatProvider>
  );
  const view = render(page(messages));
  return {
    chat,
    client,
    store,
    drafts,
    show: (shown: readonly Message[]) => view.rerender(page(shown)),
  };
}

const editor = () => screen.findByLabelText("Edit the message");
const composer = () => screen.getByLabelText("Message to #general");
const click = async (name: string, where: Pick<typeof screen, "findByText"> = screen) =>
  fireEvent.click(await where.findByText(name, { selector: "button" }));
const fill = (box: HTMLElement, value: string) => fireEvent.change(box, { target: { value } });

async function open(target: Message, text?: string) {
  act(() => startEdit(target));
  const box = await editor();
  await waitFor(() => expect(box).toHaveFocus());
  if (text !== undefined) {
    fill(box, text);
  }
  return box;
}

async function openBanner() {
  const banner = within(await screen.findByLabelText("Unsent text"));
  await click("Show", banner);
  return banner;
}

function rejectedEdit(code: string, reason = ""): PendingChange {
  return {
    ...{ clientId: "c", roomId: "r1", seq: 1, createdAtMs: 0, state: "refused" },
    deed: { kind: "edit", content: "mine", rev: 0 },
    refusal: { code, reason, message: "" },
  };
}

beforeEach(() => useLanguage.setState({ language: "en" }));
afterEach(() => act(endEdit));

describe("the editor", () => {
  test("closes with an explanation at the first confirmation, and keeps the text", async () => {
    const { chat, show } = load([own(1)]);
    await open(own(1), "new text");
    show([own(1, { confirmations: { count: 1 } })]);
    await screen.findByText("new text");
    expect(screen.queryByLabelText("Edit the message")).toBeNull();
    expect(chat.notify).toHaveBeenCalledWith(expect.stringContaining("cannot be edited"));
  });

  test("starts empty for a message that has only files", async () => {
    const file = own(1, { messageType: "file", content: "image.png" });
    load([file, own(2)]);
    expect(await open(file)).toHaveValue("");
    expect(await open(own(2))).toHaveValue("message 2");
  });

  test("suggests members, replaces shortcodes and repairs pasted text", async () => {
    const { client, drafts } = load([own(1)]);
    const box = await open(own(1), "");
    await userEvent.keyboard("@ha");
    await screen.findByRole("option");
    await userEvent.keyboard("{Enter}:tada:");
    await waitFor(() => expect(box).toHaveValue("@haru 🎉"));
    await userEvent.paste("\vok\0");
    fireEvent.keyDown(box, { key: "Enter", keyCode: 229 });
    expect(client.changes.edit).not.toHaveBeenCalled();
    await userEvent.keyboard("{Enter}");
    expect(client.changes.edit).toHaveBeenCalledExactlyOnceWith(own(1), "@haru 🎉\nok");
    expect(drafts.keys()).toEqual([]);
  });

  test("suggests nothing before the user types", async () => {
    const target = own(1, { content: "ask @ha" });
    const { client } = load([target]);
    const box = await open(target);
    fireEvent.select(box);
    await userEvent.keyboard("{Enter}");
    expect(box).not.toBeInTheDocument();
    expect(client.changes.edit).not.toHaveBeenCalled();
  });

  test.each([
    ["x".repeat(4002), "2 characters over the limit"],
    ["```\n```", "A code block is empty."],
    [" ", "The message is empty."],
  ])("says why it does not save (%#)", async (text, reason) => {
    const { client } = load([own(1)]);
    const box = await open(own(1), text);
    await userEvent.keyboard("{Enter}");
    expect(screen.getByRole("alert")).toHaveTextContent(reason);
    expect(box).toHaveValue(text);
    expect(client.changes.edit).not.toHaveBeenCalled();
  });
});

describe("an unfinished edit", () => {
  test("survives another edit, Escape and a reload, until it is cancelled", async () => {
    load([own(1), own(2)]);
    await open(own(1), "first");
    await open(own(2), "second");
    await userEvent.keyboard("{Escape}");
    expect(screen.getAllByText("Your edit is not saved.")).toHaveLength(2);

    const { drafts } = load([own(1), own(2)]);
    expect(await open(own(1))).toHaveValue("first");
    await click("Cancel");
    await click("Continue editing");
    expect(await editor()).toHaveValue("second");
    expect(drafts.keys()).toEqual(["r1/2/edit"]);
    act(() => drafts.clear());
    expect(JSON.stringify([{ ...localStorage }, { ...sessionStorage }])).not.toContain("second");
  });

  test("returns with Undo after Cancel", async () => {
    const { chat, drafts } = load([own(1)]);
    await open(own(1));
    await click("Cancel");
    expect(chat.notify).not.toHaveBeenCalled();

    await open(own(1), "long edit");
    await click("Cancel");
    expect(drafts.keys()).toEqual([]);
    act(() => vi.mocked(chat.notify).mock.lastCall?.[1]?.run());
    expect(await editor()).toHaveValue("long edit");
  });

  test("returns with its row without taking the focus", async () => {
    const { show } = load([own(1)]);
    await open(own(1), "long edit");
    show([]);
    composer().focus();
    show([own(1)]);
    expect(await editor()).toHaveValue("long edit");
    expect(composer()).toHaveFocus();
  });

  test("keeps its base version when another device edits the message", async () => {
    load([own(1)]);
    await open(own(1), "mine");
    const theirs = own(1, { content: "theirs", rev: 4, editedAt: "2026-01-15T05:00:00.000Z" });
    const { client } = load([theirs]);
    await open(theirs);
    await click("Save");
    expect(client.changes.edit).toHaveBeenCalledExactlyOnceWith(own(1), "mine");
  });

  test("can be appended to the composer after the message is deleted", async () => {
    load([own(1)]);
    await open(own(1), "mine");
    const { drafts } = load([own(1, { messageType: "deleted" })]);
    fill(composer(), "a draft");
    await click("Move to the message box", await openBanner());
    expect(composer()).toHaveValue("a draft\nmine");
    expect(drafts.keys()).toEqual(["r1"]);
  });
});

describe("rejected text", () => {
  test.each([
    ["changed", "", /edited on another device/],
    ["not_allowed", "", /can no longer be edited/],
    ["not_allowed", "mention_limit", /Only room admins can mention this many/],
  ])("of an edit has a reason and can be edited again (%s %s)", async (code, reason, text) => {
    const { client } = load([own(1)], { changes: [rejectedEdit(code, reason)] });
    expect(await screen.findByText(text)).toBeVisible();
    expect(screen.getByText("message 1")).toBeVisible();
    await click("Edit again");
    expect(await editor()).toHaveValue("mine");
    await click("Cancel");
    await click("Discard");
    await click("Discard", within(screen.getByRole("dialog")));
    expect(client.changes.discard).toHaveBeenCalledWith("c");
  });

  test("is listed when its room is gone", async () => {
    new Drafts(SELF).put("gone/3", "a reply");
    const rejection = { code: "not_member", message: "" };
    load([], {
      outbox: [
        entry({ roomId: "gone", state: "refused", refusal: rejection, content: "a message" }),
      ],
      changes: [{ ...rejectedEdit("not_found"), roomId: "gone" }],
    });
    const banner = await openBanner();
    for (const text of ["a message", "mine", "a reply"]) {
      expect(await banner.findByText(text)).toBeVisible();
    }
    expect(banner.getAllByRole("button", { name: "Copy" })).toHaveLength(3);
    expect(banner.queryByRole("button", { name: "Move to the message box" })).toBeNull();
  });

  test("keeps its task when the banner moves it to the message box", async () => {
    const request = { kind: "task", assigneeIds: ["haru"] } as const;
    const refusal = { code: "bad_request", message: "" };
    const { drafts } = load([], {
      outbox: [entry({ roomId: "r1", state: "refused", refusal, content: "Book it", request })],
    });
    await click("Move to the message box", await openBanner());
    expect([drafts.get("r1"), drafts.details("r1").request]).toEqual(["Book it", request]);
  });

  test("returns to the editor of a new note if it was a note", async () => {
    const draft = (text: string) => JSON.stringify({ text, base: { content: "" } });
    new Drafts(SELF).put("r1/0/edit", draft("# Next"));
    const refusal = { code: "bad_request", message: "" };
    const { drafts } = load([], {
      outbox: [entry({ roomId: "r1", state: "refused", refusal, content: "# Plan", note: true })],
    });
    await click("Move to the message box", await openBanner());
    expect([drafts.get("r1"), drafts.get("r1/0/edit")]).toEqual(["", draft("# Next\n# Plan")]);
  });

  test("includes the draft of a room while that is archived", async () => {
    const { store, drafts } = load([]);
    fill(composer(), "a draft");
    act(() => store.setState({ rooms: new Map([["r1", room({ archived: true })]]) }));
    expect((await openBanner()).getByText("a draft")).toBeVisible();
    act(() => store.setState({ rooms: new Map([["r1", room()]]) }));
    await waitFor(() => expect(screen.queryByRole("region")).toBeNull());
    expect(drafts.get("r1")).toBe("a draft");
  });
});
