import type { Room, TimelineView } from "@kodama/client";
import { act, renderHook } from "@testing-library/react";
import { type ReactNode, useLayoutEffect } from "react";
import { expect, it } from "vitest";
import { message, room, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider, useChatState } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import { useTimeline } from "./useTimeline";

const known = room({ lastSeq: 1, readSeq: 1 });

/** Renders a room of the stored room list. Each opening uses the next of the given views. */
function open(...answers: readonly Partial<TimelineView>[]) {
  const self = { userId: SELF, username: "self", displayName: "Self" };
  const store = createChatStore(self);
  store.setState({ storedRooms: new Set(["r1"]) });
  const timelines = answers.map((answer) => {
    const view = { messages: [], pending: [], ...answer };
    return { subscribe: () => () => undefined, get: () => view, close: () => undefined };
  });
  const chat = { store, timelines: { open: () => timelines.shift() } } as unknown as Chat;
  const wrapper = ({ children }: { readonly children: ReactNode }) => (
    <ChatProvider value={chat}>{children}</ChatProvider>
  );
  const contents = (view: TimelineView) => view.messages.map(({ content }) => content);
  const everShown = new Set<string>();
  const { result } = renderHook(
    () => {
      const { view } = useTimeline(useChatState((state) => state.rooms.get("r1") ?? known));
      useLayoutEffect(() => {
        for (const content of contents(view)) {
          everShown.add(content);
        }
      });
      return view;
    },
    { wrapper },
  );
  return { store, result, everShown, shown: () => contents(result.current) };
}

const kept = message(1, { content: "kept" });
const caughtUp = { status: "ready", messages: [kept, message(2, { content: "new" })] } as const;
const listOf = (fields: Partial<Room>) => new Map([["r1", room(fields)]]);

it("keeps the timeline if the room list confirms a read marker that moved locally", () => {
  const { store, shown } = open({ status: "ready", messages: [kept] }, { status: "loading" });
  expect(shown()).toEqual(["kept"]);
  act(() => store.setState({ rooms: listOf({ lastSeq: 1, readSeq: 0 }) }));
  act(() => store.setState({ storedRooms: new Set(), roomsStatus: "ready" }));
  expect(shown()).toEqual(["kept"]);
});

it("never flashes the end of a room that reopens at its first unread message", () => {
  const unread = { status: "ready", messages: [message(2, { content: "unread" })] } as const;
  const { store, everShown } = open(caughtUp, unread);
  const rooms = listOf({ lastSeq: 99, readSeq: 1, unread: 98 });
  act(() => store.setState({ rooms, storedRooms: new Set(), roomsStatus: "ready" }));
  expect([...everShown]).toEqual(["kept", "unread"]);
});

it("waits for the room list if all loaded messages are newer than the stored one", () => {
  const { result } = open({ status: "ready", messages: [message(99)] });
  expect(result.current).toMatchObject({ status: "loading", messages: [] });
});

it("shows the loaded messages when the room list fails to load", () => {
  const { store, shown } = open(caughtUp);
  act(() => store.setState({ roomsStatus: "failed" }));
  expect(shown()).toEqual(["kept", "new"]);
});

it("keeps one placeholder for an expired message that has replies", () => {
  const messages = [
    message(7),
    message(8, { threadSeq: 2 }),
    message(9, { threadSeq: 2 }),
    message(10, { threadSeq: 5 }),
  ];
  const { store, result } = open({ status: "ready", messages, hasBefore: true, expiredSeq: 4 });
  act(() => store.setState({ roomsStatus: "failed" }));
  expect(result.current.expiredRoots).toMatchObject([{ rootSeq: 2, afterSeq: 7 }]);
});
