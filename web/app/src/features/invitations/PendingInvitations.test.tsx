import { SELF, showInChat } from "@kodama/chat/testing";
import { act, screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { PendingInvitations } from "./PendingInvitations";

test("a double click revokes an invitation once, and another row's click is not lost", async () => {
  const response = Promise.withResolvers<void>();
  const endInvite = vi.fn(() => response.promise);
  const invite = { userId: SELF, expiresAt: "2027-01-08T03:00:00.000Z" };
  const invites = async () => ["5", "6"].map((inviteId) => ({ ...invite, inviteId }));
  showInChat(<PendingInvitations />, { invites, endInvite });

  for (const button of await screen.findAllByRole("button")) {
    await userEvent.dblClick(button);
    expect(button).toHaveAttribute("aria-disabled", "true");
  }
  await act(async () => response.resolve());
  expect(endInvite.mock.calls).toEqual([["5"], ["6"]]);
  expect(screen.queryByRole("button")).toBeNull();
});
