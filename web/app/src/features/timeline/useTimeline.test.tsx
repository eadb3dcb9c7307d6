import type { OutboxEntry, TimelineView } from "@kodama/client";
import { act, renderHook } from "@testing-library/react";
import { type ReactNode, useLayoutEffect } from "react";
import { expect, it } from "vitest";
import { message, room, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider, useChatState } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import { useTimeline } from "./useTimeline";

const known = room({ lastSeq: 1, readSeq: 1 });

/**
 * Renders a conversation that is cached from the last visit. Each opening uses the next of the
 * given views.
 */
function open(...answers: readonly Partial<TimelineView>[]) {
  const self = { userId: SELF, username: "self", displayName: "Self" };
  const conversation = { roomId: "r1", messages: [message(1, { content: "kept", userId: SELF })] };
  const store = createChatStore(self, {
    ...{ userId: SELF, rooms: [known], conversation },
    ...{ users: [], groupMembers: [], blocked: [], notify: [] },
  });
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

const fresh = { status: "ready", messages: [message(1, { content: "fresh" })] } as const;

it("shows the cached messages until the room list has loaded", () => {
  const { store, shown } = open(fresh);
  expect(shown()).toEqual(["kept"]);
  act(() => store.setState({ snapshot: null, roomsStatus: "ready" }));
  expect(shown()).toEqual(["fresh"]);
});

it("does not also show a cached message as pending when it is still in the outbox", () => {
  const pending = [{ clientId: "c-1" }, { clientId: "c-2" }] as OutboxEntry[];
  const { result, shown } = open({ status: "loading", pending });
  expect(shown()).toEqual(["kept"]);
  expect(result.current.pending).toEqual([{ clientId: "c-2" }]);
});

it("never flashes the end of a room that reopens at its first unread message", () => {
  const end = { status: "ready", messages: [message(99, { content: "the end" })] } as const;
  const unread = { status: "ready", messages: [message(2, { content: "unread" })] } as const;
  const { store, everShown } = open(end, unread);
  const rooms = new Map([["r1", room({ lastSeq: 99, readSeq: 1, unread: 98 })]]);
  act(() => store.setState({ rooms, snapshot: null, roomsStatus: "ready" }));
  expect([...everShown]).toEqual(["kept", "unread"]);
});

it("shows the loaded messages when the room list fails to load", () => {
  const { store, shown } = open(fresh);
  act(() => store.setState({ roomsStatus: "failed" }));
  expect(shown()).toEqual(["fresh"]);
});

it("keeps showing the cached messages while offline", () => {
  const { store, shown } = open({ status: "failed" });
  act(() => store.setState({ roomsStatus: "failed" }));
  expect(shown()).toEqual(["kept"]);
});
