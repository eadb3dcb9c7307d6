import type { Room } from "@kodama/client";
import { Menu } from "@kodama/ui";
import { tabId } from "@kodama/ui/browser";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { message, room } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { MessageMenuItems } from "./MessageMenuItems";

async function openMoreActions(shown: Room) {
  const bots = {
    runShortcut: vi.fn(),
    shortcuts: vi.fn(async () => [
      { userId: "b", botName: "Desk", type: "global", callbackId: "new", name: "New ticket" },
      { userId: "b", botName: "Desk", type: "message", callbackId: "file", name: "File ticket" },
    ]),
  };
  const chat = { client: { api: { bots } }, attempt: (call: () => unknown) => call() };
  render(
    <ChatProvider value={chat as unknown as Chat}>
      <Menu trigger={<button type="button">Open</button>}>
        <MessageMenuItems actions={[]} message={message(3)} room={shown} />
      </Menu>
    </ChatProvider>,
  );
  await userEvent.click(screen.getByRole("button"));
  const more = await screen.findByRole("menuitem");
  expect(bots.shortcuts).not.toHaveBeenCalled();
  await userEvent.click(more);
  return bots;
}

test("the submenu loads the message shortcuts and runs one", async () => {
  const { runShortcut } = await openMoreActions(room());
  await userEvent.click(await screen.findByRole("menuitem", { name: /ticket/ }));

  expect(runShortcut).toHaveBeenCalledExactlyOnceWith("b", {
    callbackId: "file",
    roomId: "r1",
    seq: 3,
    tabId: tabId(),
  });
});

test("an archived room has no message shortcuts", async () => {
  const { shortcuts } = await openMoreActions(room({ archived: true }));
  expect(shortcuts).not.toHaveBeenCalled();
});
