import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { SELF } from "../../../test/values";
import { tabId } from "../../browser/tabId";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import SwitcherResults from "./SwitcherResults";

test("finds a global shortcut by the name of its bot, and runs it", async () => {
  const find = async () => [];
  const onClose = vi.fn();
  const bots = {
    runShortcut: vi.fn(),
    shortcuts: async () => [
      { userId: "b", botName: "Desk", type: "global", callbackId: "new", name: "New ticket" },
      { userId: "c", botName: "Polls", type: "global", callbackId: "new", name: "New poll" },
    ],
  };
  const chat = {
    client: { api: { bots, channels: find } },
    store: createChatStore({ userId: SELF, username: "self", displayName: "Self" }),
    users: { find },
    rooms: { find },
    attempt: (call: () => unknown) => call(),
  };
  render(
    <ChatProvider value={chat as unknown as Chat}>
      <SwitcherResults query="desk" Room={() => null} onClose={onClose} />
    </ChatProvider>,
  );

  await userEvent.click(await screen.findByRole("button", { name: /New/ }));

  expect(bots.runShortcut).toHaveBeenCalledExactlyOnceWith("b", {
    callbackId: "new",
    tabId: tabId(),
  });
  expect(onClose).toHaveBeenCalled();
});
