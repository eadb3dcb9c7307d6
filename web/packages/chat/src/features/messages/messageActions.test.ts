import type { Message, Room } from "@kodama/client";
import { NO_NAVIGATION } from "@kodama/ui/browser";
import { expect, test } from "vitest";
import { member, message, OTHER, room, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { NO_MEMBERS, withMembers } from "../../chat/store/members";
import type { ChatState } from "../../chat/store/store";
import { createChatStore } from "../../chat/store/store";
import { groupActions, MENU, SHEET } from "./actionGroups";
import { messageActions } from "./messageActions";
import type { OfferedAction } from "./useOfferedActions";

function actionsOf(
  userId: string,
  shown: Room,
  state: Partial<ChatState>,
  fields: Partial<Message> = {},
) {
  const store = createChatStore(member(SELF));
  store.setState(state);
  const chat = { store, client: { userId: SELF }, saved: new Set() } as unknown as Chat;
  return messageActions(
    chat,
    NO_NAVIGATION,
    message(1, { userId, ...fields }),
    shown,
    undefined,
  ).map(({ name }) => name);
}

test("in a blocked direct room, an own message can be deleted but not changed", () => {
  const direct = room({ roomType: "direct", peer: member(OTHER) });
  expect(actionsOf(SELF, direct, { blocked: new Set([OTHER]) })).toEqual([
    "thread",
    "save",
    "forward",
    "remind",
    "copy",
    "copyLink",
    "markUnread",
    "delete",
  ]);
});

test("a guest can report a former member, but block only a current one", () => {
  const state = {
    self: member(SELF, { guest: true }),
    members: new Map([["r1", withMembers(NO_MEMBERS, [member(OTHER)], true)]]),
  };
  expect(actionsOf(OTHER, room(), state).slice(-2)).toEqual(["report", "block"]);
  expect(actionsOf("former", room(), state).at(-1)).toBe("report");
});

test("a member who may post can make a task of any message that has no other kind", () => {
  expect(actionsOf(OTHER, room(), {})).toContain("request");
  expect(actionsOf(OTHER, room({ postsFrom: "admins" }), {})).not.toContain("request");
  expect(actionsOf(OTHER, room(), {}, { confirmations: { count: 0 } })).not.toContain("request");
});

test("only admins can quote in an announcement room", () => {
  expect(actionsOf(OTHER, room({ postsFrom: "admins" }), {})).not.toContain("quote");
  expect(actionsOf(OTHER, room({ postsFrom: "admins", role: "admin" }), {})).toContain("quote");
});

test("members who may post edit a note, and only its author turns a message into one", () => {
  const note = { note: {} };
  expect(actionsOf(OTHER, room(), {}, note)).toContain("edit");
  expect(actionsOf(OTHER, room({ postsFrom: "admins" }), {}, note)).not.toContain("edit");
  expect(actionsOf(OTHER, room({ archived: true }), {}, note)).not.toContain("edit");
  expect(actionsOf(OTHER, room(), {})).not.toContain("edit");

  expect(actionsOf(SELF, room(), {})).toContain("shareAsNote");
  expect(actionsOf(SELF, room(), {}, note)).not.toContain("shareAsNote");
  expect(actionsOf(OTHER, room(), {})).not.toContain("shareAsNote");
});

test.each([SELF, OTHER])(
  "menus have each action once, and Pin and Remind me among at most ten outside the submenu",
  (author) => {
    const names = actionsOf(author, room({ role: "admin" }), {});
    for (const layout of [MENU, SHEET]) {
      const { common, more, last } = groupActions(
        names.map((name) => ({ name }) as OfferedAction),
        layout,
      );
      expect([common, last].flat(2).length).toBeLessThanOrEqual(10);
      expect(common.flat().map(({ name }) => name)).toEqual(
        expect.arrayContaining(["pin", "remind"]),
      );
      expect(
        [common, more, last]
          .flat(2)
          .map(({ name }) => name)
          .sort(),
      ).toEqual(names.toSorted());
    }
  },
);
