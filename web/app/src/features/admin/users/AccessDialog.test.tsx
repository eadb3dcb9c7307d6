import { click, fill, member, showInChat } from "@kodama/chat/testing";
import type { UserAccount } from "@kodama/client";
import { act } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { AccessDialog } from "./AccessDialog";

const GUEST: UserAccount = {
  ...member("gil"),
  admin: false,
  deactivated: false,
  guest: true,
  createdAt: "2026-01-01T00:00:00.000Z",
  expiresAt: new Date(2098, 0, 2, 9).toISOString(),
};

test.each([
  ["2098-01-02", [[{ guest: true }]]],
  ["2099-03-04", [[{ guest: true, expiresAt: new Date(2099, 2, 4, 23, 59, 59).toISOString() }]]],
  ["", [[{ guest: true, expiresAt: "" }]]],
  ["2001-01-01", []],
])("the end date %j saves %j", async (day, calls) => {
  const onSave = vi.fn(async () => undefined);
  showInChat(<AccessDialog user={GUEST} onSave={onSave} onClose={vi.fn()} />);
  fill("End date", day);
  await act(async () => click("Save"));
  expect(onSave.mock.calls).toEqual(calls);
});
