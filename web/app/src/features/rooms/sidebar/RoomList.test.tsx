import { click, room, showInChat } from "@kodama/chat/testing";
import { act, cleanup, fireEvent, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { create } from "zustand";
import { RoomMenuLayer } from "../menu/RoomMenuLayer";
import { Sidebar } from "./Sidebar";

/** A row reads `room.mentions` whenever it renders. */
const rendered = new Set<string>();

const useOpenRoomId = create<string>(() => "");

function List() {
  const openRoomId = useOpenRoomId() || undefined;
  const slot = () => null;
  return (
    <>
      <Sidebar
        openRoomId={openRoomId}
        rail={false}
        searchSlot={slot}
        linksSlot={slot}
        footerSlot={slot}
      />
      <RoomMenuLayer />
    </>
  );
}

/** Shows unread channels whose IDs and names count from 100. */
function show(length: number, openRoomId = "", api = {}) {
  useOpenRoomId.setState(openRoomId);
  const createdAt = new Date().toISOString();
  const ids = Array.from({ length }, (_, i) => String(100 + i));
  const rooms = new Map(
    ids.map((roomId) => [
      roomId,
      {
        ...room({ roomId, name: roomId, unread: 1, createdAt }),
        get mentions() {
          rendered.add(roomId);
          return [];
        },
      },
    ]),
  );
  return Object.assign(showInChat(<List />, api, { rooms }), {
    attempt: (action: () => unknown) => action(),
    rooms: { invalidate: vi.fn() },
  });
}

const listed = () =>
  [...document.querySelectorAll("a [translate] > bdi")].map(({ textContent }) => textContent);

test("a long section shows its first rows and the open room, and the rest on request", () => {
  show(40, "139");
  expect(listed().slice(29)).toEqual(["129", "139"]);
  click("Show 9 more9 unread");
  expect(listed()).toHaveLength(40);
  expect(document.activeElement).toHaveAttribute("href", "/r/130");
  click("Show fewer");
  expect(listed()).toHaveLength(31);
});

test("a collapsed section shows only the open room and a count, also on the next visit", () => {
  show(3);
  click("Channels");
  cleanup();
  show(3, "101");
  expect(listed()).toEqual(["101"]);
  expect(screen.getByRole("button", { name: /^Channels/ })).toHaveTextContent("2 unread");
});

test("a room that arrives under the pointer takes its place when the pointer leaves", () => {
  const { store } = show(2);
  const sidebar = screen.getByRole("navigation").parentElement as HTMLElement;
  const added = room({ roomId: "1", name: "1", createdAt: new Date().toISOString() });
  fireEvent(sidebar, new Event("pointerenter"));
  act(() => store.setState(({ rooms }) => ({ rooms: new Map(rooms).set("1", added) })));
  expect(listed()).toEqual(["100", "101", "1"]);
  fireEvent(sidebar, new Event("pointerleave"));
  expect(listed()).toEqual(["1", "100", "101"]);
  click("Unread only");
  expect(listed()).toEqual(["100", "101"]);
});

test("changing rooms renders two rows", () => {
  show(300, "100");
  rendered.clear();
  act(() => useOpenRoomId.setState("105"));
  expect([...rendered]).toEqual(["100", "105"]);
});

test.each([
  ["8 hours", { mutedUntil: "2026-01-15T08:00:00.000Z" }, { mutedUntil: null }],
  ["Until I unmute", { level: "none", mutedUntil: null }, { level: null, mutedUntil: null }],
])("a row's menu mutes and unmutes its room: %s", async (choice, muted, unmuted) => {
  vi.setSystemTime("2026-01-15T00:00:00Z");
  const save = vi.fn();
  const choose = async (name: string | RegExp) =>
    fireEvent.click(await screen.findByRole("menuitem", { name }));
  show(1, "", { setRoomNotificationSettings: save });
  fireEvent.contextMenu(screen.getByRole("link"));
  await choose("Mute");
  await choose(choice);
  await screen.findByRole("img", { name: "Muted" });
  fireEvent.keyDown(screen.getByRole("link"), { key: "F10", shiftKey: true });
  await choose(/^Unmute/);
  expect(save.mock.calls).toEqual([
    ["100", muted],
    ["100", unmuted],
  ]);
});
