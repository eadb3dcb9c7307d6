import { SELF, showInChat } from "@kodama/chat/testing";
import { act, screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { PendingInvitations } from "./PendingInvitations";

test("a double click on the confirmation revokes one invitation once", async () => {
  const response = Promise.withResolvers<void>();
  const endInvite = vi.fn(() => response.promise);
  const invite = { userId: SELF, expiresAt: "2027-01-08T03:00:00.000Z" };
  const invites = async () => ["5", "6"].map((inviteId) => ({ ...invite, inviteId }));
  showInChat(<PendingInvitations />, { invites, endInvite });

  const [first] = await screen.findAllByRole("button");
  await userEvent.click(first as HTMLElement);
  expect(endInvite).not.toHaveBeenCalled();
  await userEvent.dblClick(screen.getByRole("button", { name: "Revoke" }));
  await act(async () => response.resolve());
  expect(endInvite.mock.calls).toEqual([["5"]]);
  expect(screen.getAllByRole("button")).toHaveLength(1);
});
