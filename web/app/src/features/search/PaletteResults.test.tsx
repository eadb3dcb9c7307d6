import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { room, SELF } from "@kodama/chat/testing";
import { tabId } from "@kodama/ui/browser";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import PaletteResults from "./PaletteResults";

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
      <PaletteResults query="desk" room={undefined} Room={() => null} onClose={onClose} />
    </ChatProvider>,
  );

  await userEvent.click(await screen.findByRole("button", { name: /New/ }));

  expect(bots.runShortcut).toHaveBeenCalledExactlyOnceWith("b", {
    callbackId: "new",
    tabId: tabId(),
  });
  expect(onClose).toHaveBeenCalled();
});

test.each([
  ["enginering", "engineering"],
  ["markteing", "marketing"],
])("%s finds the room or channel %s", async (query, name) => {
  const find = async () => [];
  const channels = async (part: string) =>
    "marketing".includes(part) ? [{ roomId: "m", name: "marketing", membersCount: 2 }] : [];
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  store.setState({ rooms: new Map([["r1", room({ name: "engineering" })]]) });
  const client = { api: { bots: { shortcuts: find }, channels } };
  render(
    <ChatProvider value={{ client, store, users: { find }, rooms: { find } } as unknown as Chat}>
      <PaletteResults
        query={query}
        room={undefined}
        Room={({ room }) => <b>{room.name}</b>}
        onClose={vi.fn()}
      />
    </ChatProvider>,
  );

  expect(await screen.findByRole("listitem")).toHaveTextContent(name);
});
