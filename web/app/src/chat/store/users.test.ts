import type { User } from "@kodama/client";
import { expect, it, vi } from "vitest";
import { until } from "../../../test/until";
import { member, OTHER, room, SELF } from "../../../test/values";
import { NO_MEMBERS, withMembers } from "./members";
import { createChatStore } from "./store";
import { UserCache } from "./users";

const looking = (displayName: string, more: Partial<User> = {}): User => ({
  userId: OTHER,
  username: "other",
  displayName,
  ...more,
});

function setUp() {
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const user = vi.fn(async () => looking("Ken"));
  return { store, user, users: new UserCache({ user, findUsers: async () => [] }, store) };
}

it("refetches individually loaded users when they are shown after a reconnect", async () => {
  const { store, user, users } = setUp();
  users.request(OTHER);
  users.request(OTHER);
  await until(() => expect(store.getState().users.get(OTHER)?.displayName).toBe("Ken"));
  expect(user).toHaveBeenCalledOnce();

  user.mockResolvedValue(looking("Kenji"));
  users.catchUp();
  expect(user).toHaveBeenCalledOnce();
  users.request(OTHER);

  await until(() => expect(store.getState().users.get(OTHER)?.displayName).toBe("Kenji"));
});

it("applies a profile change to rooms and member lists", () => {
  const { store, users } = setUp();
  const before = looking("Kenji", { status: { text: "away" } });
  users.update([before]);
  const direct = room({ roomType: "direct", name: null, peer: before });
  store.setState({
    rooms: new Map([[direct.roomId, direct]]),
    members: new Map([
      [direct.roomId, withMembers(NO_MEMBERS, [member(OTHER, { ...before, readSeq: 7 })], true)],
    ]),
  });

  users.update([looking("Ken", { pictureUrl: "/p" })]);

  const { rooms, members } = store.getState();
  expect(rooms.get(direct.roomId)?.peer).toEqual(looking("Ken", { pictureUrl: "/p" }));
  expect(members.get(direct.roomId)?.byId.get(OTHER)).toEqual(
    member(OTHER, { ...looking("Ken", { pictureUrl: "/p" }), readSeq: 7 }),
  );
});

it("keeps the same state when no profile changed", () => {
  const { store, users } = setUp();
  users.update([looking("Ken")]);
  const before = store.getState();
  users.update([looking("Ken")]);
  expect(store.getState()).toBe(before);
});
