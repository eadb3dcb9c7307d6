import type { User } from "@kodama/client";
import { currentTranslator } from "@kodama/ui/i18n";
import { expect, it, vi } from "vitest";
import { until } from "../../../../../testing/until";
import { member, room, SELF } from "../../../test/values";
import { NO_MEMBERS, withMembers } from "./members";
import { nameOf } from "./names";
import { createChatStore } from "./store";
import { UserCache } from "./users";

const OTHER = "7";

const looking = (displayName: string, more: Partial<User> = {}): User => ({
  userId: OTHER,
  username: "other",
  displayName,
  ...more,
});

function setUp() {
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const fetchUsers = vi.fn(async (userIds: readonly string[]) =>
    userIds.map((userId) => looking("Ken", { userId })),
  );
  const users = new UserCache({ users: fetchUsers, findUsers: async () => [] }, store);
  return { store, fetchUsers, users };
}

it("fetches the users that are requested in the same tick together, 100 per request", async () => {
  const { store, fetchUsers, users } = setUp();
  const ids = Array.from({ length: 101 }, (_, i) => String(i + 1));
  for (const userId of [...ids, ...ids]) {
    users.request(userId);
  }
  await until(() => expect(ids.filter((id) => !store.getState().users.has(id))).toEqual([]));

  expect(fetchUsers.mock.calls).toEqual([[ids.slice(0, 100)], [["101"]]]);
});

it("leaves malformed IDs out of a request", async () => {
  const { fetchUsers, users } = setUp();
  for (const userId of ["", OTHER, "ken"]) {
    users.request(userId);
  }

  await until(() => expect(fetchUsers).toHaveBeenCalledExactlyOnceWith([OTHER]));
});

it("refetches stale users when they are shown", async () => {
  const { store, fetchUsers, users } = setUp();
  users.request(OTHER);
  users.request(OTHER);
  await until(() => expect(store.getState().users.get(OTHER)?.displayName).toBe("Ken"));
  expect(fetchUsers).toHaveBeenCalledOnce();

  fetchUsers.mockResolvedValue([looking("Kenji")]);
  users.invalidateAll();
  expect(fetchUsers).toHaveBeenCalledOnce();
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

it("gives a hidden user a placeholder name until they become visible", async () => {
  const { store, fetchUsers, users } = setUp();
  fetchUsers.mockResolvedValue([]);
  users.request(OTHER);
  await until(() =>
    expect(nameOf(store.getState(), OTHER)).toBe(currentTranslator()("user.unknown")),
  );
  users.update([looking("Ken")]);
  expect(nameOf(store.getState(), OTHER)).toBe("Ken");
});

it("refetches a profile if a response contradicts its last change", async () => {
  const { store, fetchUsers, users } = setUp();
  users.update([looking("Old")]);
  users.applyChanges([looking("Ken")]);
  users.update([looking("Ken")]);
  await Promise.resolve();
  expect(fetchUsers).not.toHaveBeenCalled();

  users.update([looking("Old")]);
  await until(() => expect(store.getState().users.get(OTHER)?.displayName).toBe("Ken"));
  expect(fetchUsers).toHaveBeenCalledOnce();
});
