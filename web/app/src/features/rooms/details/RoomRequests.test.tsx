import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { message, SELF } from "@kodama/chat/testing";
import type { Message, MessageRequest } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, render, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { RoomRequests } from "./RoomRequests";

const task = (rev: number, status: MessageRequest["status"]) =>
  message(1, { rev, request: { kind: "task", status, requesterId: SELF, assignees: [] } });

test("a late response does not bring back a task that someone has finished since", async () => {
  useLanguage.setState({ language: "en" });
  const listeners = new Map<string, (message: Message) => void>();
  const chat = {
    store: createChatStore({ userId: SELF, username: "self", displayName: "Self" }),
    users: { need() {} },
    client: {
      api: { listRoomRequests: async () => ({ messages: [task(1, "open")] }) },
      on(name: string, listener: (message: Message) => void) {
        listeners.set(name, listener);
        return () => listeners.delete(name);
      },
    },
  } as unknown as Chat;
  const change = (state: Message) => act(() => listeners.get("changed")?.(state));
  render(
    <ChatProvider value={chat}>
      <RoomRequests roomId="r1" />
    </ChatProvider>,
  );
  await screen.findByRole("listitem");

  change(task(3, "done"));
  change(task(2, "open"));
  expect(screen.queryAllByRole("listitem")).toHaveLength(0);

  change(task(4, "open"));
  expect(screen.queryAllByRole("listitem")).toHaveLength(1);
});
