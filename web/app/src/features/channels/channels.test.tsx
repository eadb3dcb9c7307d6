import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { ChannelLabel, channelLink } from "@kodama/chat/channels";
import { tokenAt } from "@kodama/chat/input";
import { member, room, SELF } from "@kodama/chat/testing";
import { useLanguage } from "@kodama/ui/i18n";
import { act, render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import type { ReactNode } from "react";
import { beforeEach, expect, test, vi } from "vitest";
import CreateRoomDialog from "../rooms/CreateRoomDialog";

function show(children: ReactNode) {
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const rooms = {
    create: vi.fn(async () => room()),
    direct: vi.fn(async () => room()),
    loadUnlisted: vi.fn(),
  };
  const users = { find: async () => [member("ben"), member("mei")] };
  const client = { api: { channels: async () => [{ roomId: "7", name: "Everyone" }] } };
  render(
    <ChatProvider value={{ store, rooms, users, client } as unknown as Chat}>
      {children}
    </ChatProvider>,
  );
  return { store, rooms };
}

const click = async (name: string | RegExp) =>
  userEvent.click(await screen.findByRole("button", { name }));

beforeEach(() => useLanguage.setState({ language: "en" }));

test.each([
  ["see #gen", "gen"],
  ["詳細は＃営業", "営業"],
  ["#", ""],
  ["C#", undefined],
  ["fixes #12", undefined],
  ["[#tea](https://example.com/r/7)", undefined],
])("the channel query of %s is %s", (text, query) => {
  expect(tokenAt(text, text.length)?.query).toBe(query);
});

test("a channel's name can neither end its link nor mention users", () => {
  expect(channelLink({ roomId: "7", name: "a](x) @all" })).toBe(
    `[#a(x) all](${location.origin}/r/7)`,
  );
});

test("a link shows the current name only of a visible room on this server", () => {
  const { store } = show(
    <>
      <ChannelLabel href={`${location.origin}/r/7`}>#old</ChannelLabel>
      <ChannelLabel href="https://example.com/r/7">#other</ChannelLabel>
    </>,
  );
  expect(screen.getByText("#old")).toBeVisible();
  act(() => store.setState({ rooms: new Map([["7", room({ name: "new" })]]) }));
  expect(screen.getByText("#new")).toBeVisible();
  expect(screen.getByText("#other")).toBeVisible();
});

test("a taken name offers the existing channel", async () => {
  show(<CreateRoomDialog kind="channel" onClose={vi.fn()} />);
  await userEvent.type(screen.getByLabelText("Name"), "Ｅveryone");
  expect(await screen.findByRole("button", { name: "Open #Everyone" })).toBeVisible();
  expect(screen.getByRole("button", { name: "Create" })).toBeDisabled();
});

test("the switch makes a new channel private", async () => {
  const { rooms } = show(<CreateRoomDialog kind="channel" onClose={vi.fn()} />);
  await userEvent.type(screen.getByLabelText("Name"), "Tea");
  await userEvent.click(screen.getByRole("switch", { name: "Private channel" }));
  await click("Create");
  expect(rooms.create).toHaveBeenCalledWith({ roomType: "group", name: "Tea", memberIds: [] });
});

test("a direct message goes to oneself, one user or several", async () => {
  const { rooms } = show(<CreateRoomDialog kind="direct" onClose={vi.fn()} />);
  await click("Notes to self");
  await click(/@ben/);
  await click("Open conversation");
  expect(location.pathname).toBe("/dm/ben");
  await click(/@mei/);
  await click("Open conversation");
  expect(rooms.direct.mock.calls).toMatchObject([[{ userId: SELF }]]);
  expect(rooms.create).toHaveBeenCalledWith({ roomType: "group", memberIds: ["ben", "mei"] });
});
