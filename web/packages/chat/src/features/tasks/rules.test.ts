import type { MessageRequest } from "@kodama/client";
import { dates, translator } from "@kodama/ui/i18n";
import { afterEach, expect, test, vi } from "vitest";
import { message, OTHER, SELF } from "../../../test/values";
import { formatDue } from "./DueLabel";
import { isAwaited, isOverdue, isOwed } from "./rules";

afterEach(() => vi.unstubAllEnvs());

function task(fields: Partial<MessageRequest> = {}): MessageRequest {
  const assignees = [{ userId: SELF, status: "open" }] as const;
  return { kind: "task", status: "open", requesterId: OTHER, assignees, ...fields };
}

test.each(["Pacific/Honolulu", "Europe/Berlin", "Pacific/Kiritimati"])(
  "a due day is the same in %s, and ends at midnight there",
  (zone) => {
    vi.stubEnv("TZ", zone);
    const request = task({ dueDate: "2027-01-31" });
    const evening = new Date(2027, 0, 31, 23, 59);
    expect(formatDue(request, dates("en", translator("en")), evening)).toBe("Sun 31 Jan");
    expect(isOverdue(request, evening)).toBe(false);
    expect(isOverdue(request, new Date(2027, 1, 1))).toBe(true);
  },
);

test("a request is overdue after its time, unless it is finished or has no due date", () => {
  const dueAt = "2027-01-31T08:00:00.000Z";
  const later = new Date("2027-01-31T08:01:00Z");
  expect(isOverdue(task({ dueAt }), new Date(dueAt))).toBe(false);
  expect(isOverdue(task({ dueAt }), later)).toBe(true);
  expect(isOverdue(task({ dueAt, status: "done" }), later)).toBe(false);
  expect(isOverdue(task(), later)).toBe(false);
});

const forOther = { requesterId: SELF, assignees: [{ userId: OTHER, status: "open" }] } as const;

test.each([
  ["an open task", { request: task() }, "owed"],
  ["the user's own task", { request: task({ requesterId: SELF }) }, "owed"],
  ["a task that another assignee has finished", { request: task({ status: "done" }) }, ""],
  ["a task for another user", { request: task(forOther) }, "awaited"],
  ["a returned task", { request: task({ ...forOther, status: "returned" }) }, "owed"],
  [
    "a returned task without its requester",
    { request: task({ ...forOther, requesterId: "gone", status: "returned" }) },
    "owed",
  ],
  ["an announcement", { confirmations: { count: 1 } }, "owed"],
  ["a confirmed announcement", { confirmations: { count: 1, mine: true } }, ""],
  ["the user's own announcement", { userId: SELF, confirmations: { count: 0 } }, "awaited"],
  ["a message whose task was removed", {}, ""],
])("%s is in one list at most", (_, fields, list) => {
  const shown = message(1, fields);
  expect([isOwed(shown, SELF), isAwaited(shown, SELF)]).toEqual([
    list === "owed",
    list === "awaited",
  ]);
});
