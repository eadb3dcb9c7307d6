import { confirm, room, showInChat } from "@kodama/chat/testing";
import type { RoomAddress } from "@kodama/client";
import { act, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { RoomAddresses } from "./RoomAddresses";

const SUPPORT: RoomAddress = {
  addressId: "8",
  roomId: "r1",
  name: "Support",
  alias: "support@example.com",
  createdAt: "2026-01-01T00:00:00.000Z",
};

const show = (api: object) => act(async () => showInChat(<RoomAddresses room={room()} />, api));

test("adds, copies and deletes an address", async () => {
  const user = userEvent.setup();
  const address = "chat+secret@example.com";
  const api = {
    listRoomAddresses: async () => ({ available: true, addresses: [] }),
    addRoomAddress: vi.fn(async () => ({ ...SUPPORT, address })),
    removeRoomAddress: vi.fn(async () => undefined),
  };
  await show(api);

  await user.click(screen.getByRole("button", { name: "Add an email address" }));
  await user.type(screen.getByLabelText("Name to post as"), "{Enter}");
  expect(api.addRoomAddress).toHaveBeenCalledExactlyOnceWith("r1", { name: "Email" });
  await user.click(screen.getAllByRole("button", { name: "Copy" }).at(-1) as HTMLElement);
  expect(await navigator.clipboard.readText()).toBe(address);

  await user.click(screen.getByRole("button", { name: "Delete" }));
  await confirm("Delete");
  expect(api.removeRoomAddress).toHaveBeenCalledExactlyOnceWith("r1", "8");
  expect(screen.queryByText(address)).toBeNull();
});

test("without a mailbox, offers no new address and warns about existing ones", async () => {
  await show({ listRoomAddresses: async () => ({ available: false, addresses: [SUPPORT] }) });
  expect(screen.getByText(/^Receives no email/)).toBeVisible();
  expect(screen.queryByRole("button", { name: "Add an email address" })).toBeNull();
});
