import { useChatState } from "@kodama/chat";
import { room, showInChat } from "@kodama/chat/testing";
import type { RoomNotificationSettings } from "@kodama/client";
import { act, fireEvent, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import RoomNotifications from "./RoomNotifications";

function StoredRoom() {
  const stored = useChatState((state) => state.rooms.get("r1"));
  return stored && <RoomNotifications room={stored} />;
}

test("saves the notification level of a room", async () => {
  const save = vi.fn(async (_roomId: string, _settings: RoomNotificationSettings) => undefined);
  const chat = showInChat(
    <StoredRoom />,
    { setRoomNotificationSettings: save },
    { rooms: new Map([["r1", room()]]) },
  );
  Object.assign(chat, { rooms: { invalidate: vi.fn() } });

  await act(async () => fireEvent.click(screen.getByRole("radio", { name: "Nothing" })));

  expect(save).toHaveBeenCalledWith("r1", { level: "none" });
  expect(screen.getByRole("radio", { name: "Nothing" })).toBeChecked();
});
