import { type Chat, createChatStore } from "@kodama/chat";
import { SELF } from "@kodama/chat/testing";
import { ProblemError, type SidebarLayout } from "@kodama/client";
import { expect, test, vi } from "vitest";
import {
  changeLayout,
  deleteSection,
  moveRoom,
  moveSection,
  setFavorite,
  updateSection,
} from "./sidebarChanges";
import { EMPTY_LAYOUT, layoutOf } from "./sidebarLayout";

const ONE = { name: "One", roomIds: ["a"] };
const TWO = { name: "Two", roomIds: ["b"] };
const EMPTIED = { ...ONE, roomIds: [] };
const LAYOUT: SidebarLayout = { rev: 4, favorites: ["a"], sections: [ONE, TWO] };
const CONFLICT = new ProblemError(409, "changed", "", undefined);

/** A chat that has not loaded the server's layout yet. */
function connect(initial: SidebarLayout) {
  let stored = initial;
  const setSidebar = vi.fn(async (next: SidebarLayout) => {
    if (next.rev !== stored.rev) {
      throw CONFLICT;
    }
    stored = { ...next, rev: next.rev + 1 };
    return stored;
  });
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const api = { setSidebar, sidebar: async () => stored };
  return { chat: { store, client: { api } } as unknown as Chat, setSidebar };
}

test.each([
  ["moves a room", moveRoom("a", "Two"), [EMPTIED, { ...TWO, roomIds: ["b", "a"] }]],
  ["creates a section", moveRoom("a", "New"), [EMPTIED, TWO, { ...ONE, name: "New" }]],
  ["removes a room from its section", moveRoom("a", ""), [EMPTIED, TWO]],
  ["renames a section", updateSection("Two", { name: "2" }), [ONE, { ...TWO, name: "2" }]],
  ["deletes a section", deleteSection("One"), [TWO]],
  ["moves a section up", moveSection("Two", -1), [TWO, ONE]],
  ["moves a section down", moveSection("One", 1), [TWO, ONE]],
  ["keeps the first section first", moveSection("One", -1), [ONE, TWO]],
  ["ignores a section that another device deleted", moveSection("Gone", 1), [ONE, TWO]],
])("%s", (_, change, sections) => {
  const layout = { ...LAYOUT, favorites: ["b"] };
  expect(change(layout)).toEqual({ ...layout, sections });
});

test("a favorite that is moved to a section leaves the favorites", () => {
  expect(moveRoom("a", "Two")(LAYOUT).favorites).toEqual([]);
});

test("adds a favorite once, and removes it", () => {
  expect(setFavorite("a", true)(LAYOUT).favorites).toEqual(["a"]);
  expect(setFavorite("a", false)(LAYOUT).favorites).toEqual([]);
});

test("keeps another device's changes after a conflict", async () => {
  const { chat } = connect(LAYOUT);
  await changeLayout(chat, setFavorite("b", true));
  expect(layoutOf(chat).getState()).toEqual({ ...LAYOUT, rev: 5, favorites: ["a", "b"] });
});

test("saves changes in order, also after one has failed", async () => {
  const { chat, setSidebar } = connect(EMPTY_LAYOUT);
  setSidebar.mockRejectedValueOnce(new Error("offline"));
  const results = await Promise.allSettled(
    ["a", "b", "c"].map((id) => changeLayout(chat, setFavorite(id, true))),
  );
  expect(results.map(({ status }) => status)).toEqual(["rejected", "fulfilled", "fulfilled"]);
  expect(layoutOf(chat).getState().favorites).toEqual(["b", "c"]);
  expect(setSidebar).toHaveBeenCalledTimes(3);
});

test("fails after three conflicts", async () => {
  const { chat, setSidebar } = connect(LAYOUT);
  setSidebar.mockRejectedValue(CONFLICT);
  await expect(changeLayout(chat, deleteSection("One"))).rejects.toBe(CONFLICT);
  expect(setSidebar).toHaveBeenCalledTimes(3);
});
