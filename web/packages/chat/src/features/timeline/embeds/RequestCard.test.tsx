import { type MessageRequest, ProblemError, type RequestStatus, type Room } from "@kodama/client";
import { act, screen } from "@testing-library/react";
import { useState } from "react";
import { expect, test, vi } from "vitest";
import { click, showInChat } from "../../../../test/show";
import { member, message, OTHER, room, SELF } from "../../../../test/values";
import { RequestCard } from "./RequestCard";

const of = (statuses: Record<string, RequestStatus>) => ({
  assignees: Object.entries(statuses).map(([userId, status]) => ({ userId, status })),
});

function show(fields: Partial<MessageRequest>, shownIn: Partial<Room> = {}, api: object = {}) {
  const request: MessageRequest = {
    ...{ kind: "task", status: "open", requesterId: OTHER },
    ...of({ [SELF]: "open" }),
    ...fields,
  };
  return showInChat(
    <RequestCard
      message={message(1, { userId: request.requesterId, request })}
      request={request}
      isReadOnly={!!shownIn.archived}
    />,
    api,
    {
      rooms: new Map([["r1", room(shownIn)]]),
      users: new Map([SELF, OTHER, "third"].map((id) => [id, member(id)])),
    },
  );
}

const own = { requesterId: SELF, ...of({ [OTHER]: "open" }) };
const approval = { kind: "approval" } as const;

test.each<[string, Partial<MessageRequest>, Partial<Room>, string[]]>([
  ["an assignee", {}, {}, ["Done", "Task options"]],
  ["an assignee who cannot post", {}, { postsFrom: "admins" }, ["Done"]],
  ["an assignee in an archived room", {}, { archived: true }, []],
  ["a finisher", { status: "done", ...of({ [SELF]: "done" }) }, {}, ["Reopen", "Task options"]],
  [
    "an assignee after another has finished",
    { status: "done", ...of({ [SELF]: "open", third: "done" }) },
    {},
    ["Task options"],
  ],
  ["the requester", own, {}, ["Remind", "Task options"]],
  [
    "the requester of a returned task",
    { ...own, status: "returned", ...of({ [OTHER]: "returned" }) },
    {},
    ["Reassign", "Task options"],
  ],
  ["an approver", approval, {}, ["Approve", "Decline"]],
  [
    "an approver who has decided",
    { ...approval, ...of({ [SELF]: "approved", third: "open" }) },
    {},
    [],
  ],
  [
    "the requester of a finished approval",
    { ...own, ...approval, status: "declined", ...of({ [OTHER]: "declined" }) },
    {},
    [],
  ],
])("%s gets the permitted actions", (_, fields, shownIn, names) => {
  show(fields, shownIn);
  const buttons = screen.queryAllByRole("button");
  expect(buttons.map((it) => it.getAttribute("aria-label") ?? it.textContent)).toEqual(names);
});

test("a second reminder on one day says when the next is possible", async () => {
  const limit = new ProblemError(429, "rate_limited", "", 80_000_000);
  const remindNonResponders = vi.fn().mockResolvedValueOnce({ count: 2 }).mockRejectedValue(limit);
  const { notify } = show(own, {}, { remindNonResponders });
  await act(async () => click("Remind"));
  await act(async () => click("Remind"));
  expect(notify.mock.calls).toEqual([
    ["Reminded 2 people"],
    [expect.stringMatching(/^A reminder was already sent\. .* after .*\d/)],
  ]);
});

function ReassignedCard() {
  const [count, setCount] = useState(8);
  const request: MessageRequest = {
    ...{ kind: "task", status: "open", requesterId: OTHER },
    assignees: Array.from({ length: count }, (_, n) => ({ userId: `u${n}`, status: "open" })),
  };
  return (
    <>
      <RequestCard message={message(1, { request })} request={request} isReadOnly />
      <button type="button" onClick={() => setCount(6)}>
        Reassign
      </button>
    </>
  );
}

test("lists all assignees after a reassignment has left too few to fold", () => {
  const userIds = [OTHER, ...Array.from({ length: 8 }, (_, n) => `u${n}`)];
  showInChat(<ReassignedCard />, {}, { users: new Map(userIds.map((id) => [id, member(id)])) });
  expect(screen.getAllByRole("listitem")).toHaveLength(5);
  click("Reassign");
  expect(screen.getAllByRole("listitem")).toHaveLength(6);
});
