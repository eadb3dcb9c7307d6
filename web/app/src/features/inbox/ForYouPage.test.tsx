import type { Message } from "@kodama/client";
import { act, render, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { room, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { Refresher } from "../../chat/store/refresher";
import { ServerList } from "../../chat/store/serverList";
import { createChatStore } from "../../chat/store/store";
import ForYouPage from "./ForYouPage";

test("opens the tab with unread items, even if the counts load later", async () => {
  const mentions = new ServerList<Message>("mentions", new Refresher(() => true), async () => ({
    items: [],
  }));
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const chat = { store, mentions: { list: mentions } };
  render(
    <ChatProvider value={chat as unknown as Chat}>
      <ForYouPage threadsSlot={<p>All threads</p>} />
    </ChatProvider>,
  );
  expect(await screen.findByText("No mentions yet")).toBeVisible();

  const loaded = (unreadThreads: number) =>
    store.setState({ roomsStatus: "ready", rooms: new Map([["r1", room({ unreadThreads })]]) });
  act(() => loaded(1));
  expect(screen.getByText("All threads")).toBeVisible();
  act(() => loaded(0));
  expect(screen.getByText("All threads")).toBeVisible();
});
