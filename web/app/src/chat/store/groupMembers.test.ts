import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { member, OTHER, room, SELF } from "../../../test/values";
import { GroupMemberLoader } from "./groupMembers";
import { createChatStore } from "./store";

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test("fetches the members of an unnamed group only once", async () => {
  const api = {
    members: vi.fn(async () => ({ members: [member(SELF), member(OTHER)] })),
  };
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const facts = new GroupMemberLoader(api, store, SELF);

  for (const roomId of ["1", "2", "3"]) {
    facts.request(room({ roomId, roomType: "group", name: roomId === "3" ? null : "Tea" }));
    facts.request(room({ roomId }));
  }
  await vi.runAllTimersAsync();

  expect(api.members).toHaveBeenCalledExactlyOnceWith("3", expect.anything());
  expect(store.getState().groupMembers.get("3")).toEqual([OTHER]);
});
