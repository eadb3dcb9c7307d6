import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { room, SELF } from "@kodama/chat/testing";
import type { Room } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import { RoomSettings } from "./RoomSettings";

function show(fields: Partial<Room>, guest = false) {
  const archive = vi.fn(async () => {});
  const chat = {
    store: createChatStore({
      userId: SELF,
      username: "self",
      displayName: "Self",
      ...(guest && { guest }),
    }),
    client: { api: { retention: () => new Promise(() => {}) } },
    rooms: { archive },
  } as unknown as Chat;
  render(
    <ChatProvider value={chat}>
      <RoomSettings room={room({ role: "member", ...fields })} onChoose={vi.fn()} />
    </ChatProvider>,
  );
  return archive;
}

beforeEach(() => useLanguage.setState({ language: "en" }));

test("any member can unarchive a group message, but not delete it", async () => {
  const archive = show({ archived: true, equalRights: true });
  await userEvent.click(screen.getByRole("button", { name: "Unarchive" }));
  expect(archive).toHaveBeenCalledExactlyOnceWith("r1", false);
  expect(screen.queryByRole("button", { name: /^Delete/ })).toBeNull();
});

test.each([
  ["a guest in an archived group message", { archived: true, equalRights: true }, true],
  ["a member of an active group message", { equalRights: true }, false],
  ["a member of an archived room with an owner", { archived: true }, false],
] as const)("%s can neither archive nor unarchive it", (_, fields, guest) => {
  show(fields, guest);
  expect(screen.queryByRole("button", { name: /^(Unarchive|Archive)/ })).toBeNull();
});
