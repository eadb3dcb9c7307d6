import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { member, message, room, SELF, showInChat } from "@kodama/chat/testing";
import { render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { RoomItem } from "./RoomItem";

function showUnreadRoom(membersCount: number, userId: string) {
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  store.setState({ users: new Map([["ben", member("ben")]]) });
  const request = vi.fn();
  const lastMessage = message(1, { userId, content: "Hello" });
  render(
    <ChatProvider value={{ store, users: { request } } as unknown as Chat}>
      <RoomItem room={room({ membersCount, unread: 1, lastMessage })} open={false} />
    </ChatProvider>,
  );
  return request;
}

test("the preview of a small room loads its author", () => {
  expect(showUnreadRoom(100, "stranger")).toHaveBeenCalledWith("stranger");
});

test("the preview of a large room omits an unknown author instead of loading them", () => {
  expect(showUnreadRoom(101, "stranger")).not.toHaveBeenCalled();
  expect(screen.getByText("Hello")).toBeVisible();
  expect(screen.getByText("Hello").parentElement).toHaveTextContent(/^Hello$/);
});

test("the preview of a large room names a known author", () => {
  expect(showUnreadRoom(101, "ben")).not.toHaveBeenCalled();
  expect(screen.getByText("Hello").parentElement).toHaveTextContent(/ben.*Hello/);
});

test("a read room has a time and a preview, and a mention badge counts with an at sign", () => {
  vi.setSystemTime("2026-01-16T12:00:00Z");
  const lastMessage = message(1, { content: "Hello", timestamp: "2026-01-15T12:00:00Z" });
  const mentions = [{ seq: 1, userId: SELF }];
  showInChat(<RoomItem room={room({ lastMessage, mentions, unreadMentions: 1 })} open={false} />);
  expect(screen.getByRole("link")).toHaveTextContent(/Yesterday.*Hello@1/);
});
