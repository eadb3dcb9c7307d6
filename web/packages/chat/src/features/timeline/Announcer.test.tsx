import type { TimelineView } from "@kodama/client";
import { render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { message, OTHER, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import { Announcer } from "./Announcer";

function announcing() {
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const ann = { userId: OTHER, username: "ann", displayName: "Ann" };
  store.setState({ users: new Map([[OTHER, ann]]) });
  const chat = { client: { userId: SELF }, store } as unknown as Chat;
  const shown = (seqs: readonly number[], change: Partial<TimelineView> = {}) => {
    const messages = seqs.map((seq) => message(seq, { userId: seq % 10 === 0 ? SELF : OTHER }));
    const view = { status: "ready", messages, hasAfter: false, ...change } as TimelineView;
    return (
      <ChatProvider value={chat}>
        <Announcer view={view} />
      </ChatProvider>
    );
  };
  const { rerender } = render(shown([], { status: "loading" }));
  return (...values: Parameters<typeof shown>) => {
    rerender(shown(...values));
    return screen.queryAllByText(/message/).map((line) => line.textContent);
  };
}

it("announces each incoming message from other users", () => {
  const show = announcing();
  expect(show([1, 2])).toEqual([]);
  expect(show([1, 2, 3, 4])).toEqual(["Ann: message 3", "Ann: message 4"]);
  expect(show([1, 2, 3, 4, 5])).toEqual(["Ann: message 3", "Ann: message 4", "Ann: message 5"]);
});

it("announces the first message of an empty room", () => {
  const show = announcing();
  expect(show([])).toEqual([]);
  expect(show([1])).toEqual(["Ann: message 1"]);
});

it("does not announce own messages or loaded history", () => {
  const show = announcing();
  show([8, 9]);
  expect(show([8, 9, 10])).toEqual([]);
  expect(show([5, 6, 7, 8, 9, 10])).toEqual([]);
  expect(show([1, 2, 3], { hasAfter: true })).toEqual([]);
});

it("announces a streamed answer once, when it is complete", () => {
  const show = announcing();
  show([]);
  const writing = message(1, { userId: OTHER, streaming: true });
  expect(show([], { messages: [writing] })).toEqual([]);
  expect(show([], { messages: [writing, message(2, { userId: OTHER })] })).toHaveLength(1);
  show([1, 2]);
  expect(show([1, 2])).toEqual(["Ann: message 2", "Ann: message 1"]);
});
