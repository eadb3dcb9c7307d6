import type { GroupMention } from "@kodama/client";
import { afterEach, expect, test, vi } from "vitest";
import { member, message, room, SELF } from "../../../test/values";
import { watchOwnGroups } from "./ownGroups";
import type { ChatParts } from "./readTracker";
import { Refresher } from "./refresher";
import { createChatStore } from "./store";

afterEach(() => vi.useRealTimers());

test("a large room ignores other groups, and notices a new membership with one later request", async () => {
  vi.useFakeTimers();
  const store = createChatStore(member(SELF));
  store.setState({
    rooms: new Map([
      ["r1", room({ membersCount: 5_000 })],
      ["small", room()],
    ]),
  });
  const mine = vi.fn(async () => [{ groupId: "1" }]);
  const onJoined = vi.fn();
  const parts = {
    client: { api: { groups: { mine } } },
    store,
    refresher: new Refresher(() => true),
  };
  const { load, isForOthers } = watchOwnGroups(parts as unknown as ChatParts, onJoined);
  const ignores = (target: Partial<GroupMention>, roomId = "r1") =>
    isForOthers(message(1, { roomId, groupMentions: [{ from: 0, to: 5, ...target }] }));
  load();
  await vi.runAllTimersAsync();

  expect([
    ignores({ groupId: "1" }),
    ignores({ here: true }),
    ignores({ groupId: "2" }, "small"),
  ]).toEqual([false, false, false]);
  expect([ignores({ groupId: "2" }), ignores({ groupId: "3" })]).toEqual([true, true]);
  mine.mockResolvedValue([{ groupId: "2" }]);
  await vi.runAllTimersAsync();
  expect(mine).toHaveBeenCalledTimes(2);
  expect(onJoined).toHaveBeenCalledOnce();
  expect(ignores({ groupId: "2" })).toBe(false);
});
