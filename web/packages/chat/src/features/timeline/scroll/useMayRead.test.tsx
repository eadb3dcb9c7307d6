import { act, fireEvent, render, screen } from "@testing-library/react";
import { useRef } from "react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Chat } from "../../../chat/chat";
import { ChatProvider } from "../../../chat/context";
import { rememberView } from "../../../chat/store/viewpoints";
import { useMayRead } from "./useMayRead";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function List({ isOpened }: { readonly isOpened: boolean }) {
  const list = useRef<HTMLDivElement>(null);
  const mayRead = useMayRead("r1", list, { isOpened, hasUnread: true, linkedSeq: undefined });
  return (
    <div ref={list} role="log" data-conversation>
      {mayRead ? "reading" : "waiting"}
    </div>
  );
}

function open() {
  const chat = { reads: { held: new Set() } } as Chat;
  const tree = (isOpened: boolean) => (
    <ChatProvider value={chat}>
      <List isOpened={isOpened} />
    </ChatProvider>
  );
  const { rerender } = render(tree(true));
  return { chat, log: screen.getByRole("log"), setOpened: (to: boolean) => rerender(tree(to)) };
}

const wait = (ms: number) => act(() => void vi.advanceTimersByTime(ms));

test("a conversation that flashes by is not read, however often", () => {
  const { log, setOpened } = open();
  for (let visit = 0; visit < 3; visit++) {
    wait(400);
    fireEvent.keyDown(log, { key: "ArrowDown", altKey: true });
    expect(log.textContent).toBe("waiting");
    setOpened(false);
    setOpened(true);
  }
  wait(500);
  expect(log.textContent).toBe("reading");
});

test("a conversation that Undo has reopened is read once the user scrolls", () => {
  const { chat, log } = open();
  act(rememberView(chat, { roomId: "r1" }));
  chat.reads.held.add("r1");
  wait(60_000);
  expect(log.textContent).toBe("waiting");
  fireEvent.wheel(log);
  expect(log.textContent).toBe("reading");
  expect(chat.reads.held.size).toBe(0);
});
