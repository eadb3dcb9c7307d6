import { expect, test } from "vitest";
import { member, message } from "../../../test/values";
import { findGroupCandidates } from "../input/suggestions/mentionCandidates";
import { missedMentions } from "./missedMentions";

const SALES = { handle: "sales", name: "営業部" };

test("suggests groups by handle or name, and @here unless a member has that name", () => {
  expect(findGroupCandidates("sa", [SALES], [])).toEqual([SALES]);
  expect(findGroupCandidates("営業", [SALES], [])).toEqual([SALES]);
  expect(findGroupCandidates("he", [SALES], [])).toEqual([{ handle: "here" }]);
  expect(findGroupCandidates("he", [SALES], [member("Here")])).toEqual([]);
});

test("a handle is not a missed mention of a user whose name it starts with", async () => {
  const sent = message(1, {
    content: "@dev-team",
    groupMentions: [{ from: 0, to: 9, groupId: "7" }],
  });
  expect(await missedMentions(sent, async () => [member("dev")])).toEqual([]);
});
