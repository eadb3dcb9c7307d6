import { member, showInChat } from "@kodama/chat/testing";
import { screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { GroupMembersDialog } from "./GroupMembersDialog";

test.each([
  ["local", 2],
  ["scim", 0],
] as const)("a %s group has %i buttons that change its members", async (source, count) => {
  const group = { groupId: "7", handle: "sales", name: "Sales", membersCount: 1, source };
  const groups = { members: async () => ({ users: [member("ben")] }) };
  showInChat(<GroupMembersDialog group={group} onCountChanged={vi.fn()} onClose={vi.fn()} />, {
    admin: { groups },
  });
  await screen.findByText("@ben");
  expect(screen.queryAllByRole("button", { name: /Remove|Add/ })).toHaveLength(count);
});
