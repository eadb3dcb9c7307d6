import { confirm, member, SELF, showInChat } from "@kodama/chat/testing";
import { NetworkError, type UserAction } from "@kodama/client";
import { screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import AdminPage from "../AdminPage";

function account(userId: string, admin = false) {
  return {
    userId,
    username: userId,
    displayName: userId,
    admin,
    deactivated: false,
    createdAt: "2026-01-01T00:00:00.000Z",
  };
}

async function show(role: object, search = "", ann = {}) {
  history.replaceState(null, "", `/manage/users${search}`);
  const admin = {
    health: vi.fn(async () => ({ problems: [] })),
    people: vi.fn(async ({ cursor }: { readonly cursor?: string }) =>
      cursor
        ? { users: Array.from({ length: 28 }, (_, index) => account(`user${index}`)) }
        : {
            users: [account(SELF), account("boss", true), { ...account("ann"), ...ann }],
            nextCursor: "2",
            total: 31,
          },
    ),
    passkeys: vi.fn(async () => ({
      passkeys: [{ passkeyId: "7", client: "", createdAt: "2026-01-01T00:00:00.000Z" }],
      authenticatorApp: false,
    })),
    changePerson: vi.fn(async (userId: string, change: object) => ({
      ...account(userId),
      ...change,
    })),
    holds: vi.fn(async () => []),
    rooms: { ownedBy: vi.fn(async () => [{ roomId: "5", name: "Payroll" }]) },
    removePasskey: vi.fn(async () => undefined),
    resetPassword: vi.fn(async () => ({ url: "/reset/a", expiresAt: "2026-01-02T00:00:00.000Z" })),
    disableTwoFactor: vi.fn(async () => undefined),
    applyUserAction: vi.fn(async ({ userIds }: UserAction) =>
      userIds.map((userId) => ({ userId, ok: userId !== "boss", code: "last_admin" })),
    ),
  };
  showInChat(
    <AdminPage route={{ page: "manage", section: "users" }} />,
    { admin, access: { providers: async () => [] } },
    { self: { ...member(SELF), ...role } },
  );
  await screen.findByText("@ann");
  return admin;
}

const press = async (role: string, name: string) =>
  userEvent.click(await screen.findByRole(role, { name }));
const texts = (role: string) => screen.getAllByRole(role).map((item) => item.textContent);

it("keeps filters and order in the URL, and drops the selection when they change", async () => {
  const admin = await show({ admin: true }, "?role=guest&status=nonsense");
  await press("checkbox", "Select ann");
  await userEvent.selectOptions(screen.getByLabelText("Two-factor"), "Off");
  await press("button", "Name");
  await press("button", "Name");

  expect(location.search).toBe("?role=guest&two_factor=off&sort=name&order=desc");
  await waitFor(() =>
    expect(admin.people.mock.lastCall?.[0]).toEqual({
      role: "guest",
      twoFactor: false,
      sort: "name",
      order: "desc",
    }),
  );
  expect(await screen.findByText("31 users")).toBeVisible();
});

it("confirms a bulk action for all matches, resumes it, and names rejected users", async () => {
  const { applyUserAction } = await show({ admin: true });
  await press("checkbox", "Select all shown users");
  await press("button", "Select all 31");
  await screen.findByText("30 selected");
  await press("button", "Bulk actions");
  await press("menuitem", "Deactivate");
  const dialog = await screen.findByRole("dialog", { name: "Deactivate 30 users?" });
  expect(applyUserAction).not.toHaveBeenCalled();
  applyUserAction
    .mockImplementationOnce(applyUserAction.getMockImplementation() as never)
    .mockRejectedValueOnce(new NetworkError("offline"));

  await press("button", "Deactivate");
  await screen.findByRole("alert");
  await press("button", "Deactivate");

  await screen.findByText("Completed for 29 of 30.");
  expect(applyUserAction.mock.calls.map(([{ userIds }]) => userIds.length)).toEqual([25, 5, 5]);
  expect(dialog.querySelector("ul")).toHaveTextContent(/^boss.*administrator/);
});

it("gives a user manager no other section", () => {
  const self = { ...member(SELF), userManager: true };
  showInChat(<AdminPage route={{ page: "manage", section: undefined }} />, {}, { self });
  expect(texts("listitem")).toEqual(["Users"]);
  showInChat(<AdminPage route={{ page: "manage", section: "import-export" }} />, {}, { self });
  expect(screen.getByText(/Only administrators/)).toBeVisible();
});

it("shows a user manager only what the role allows", async () => {
  const admin = await show({ userManager: true });
  expect(admin.health).not.toHaveBeenCalled();
  expect(screen.queryByLabelText(/boss/)).toBeNull();

  await press("button", "Actions for ann");
  expect(texts("menuitem")).toEqual([
    "Edit display name",
    "End date",
    "Sessions and tokens",
    "Passkeys",
    "Deactivate",
  ]);
  await press("menuitem", "Edit display name");
  expect(screen.getAllByRole("textbox")).toEqual([screen.getByLabelText("Display name")]);
  await press("button", "Cancel");
  await press("checkbox", "Select ann");
  await press("button", "Bulk actions");
  expect(texts("menuitem")).toEqual(["Deactivate", "Reactivate", "Sign out everywhere"]);
});

it.each([
  [{ admin: true }, "scim", "SCIM", true],
  [{ userManager: true }, "scim", "SCIM", false],
  [{ userManager: true }, "expiry", "End date", true],
])("shows %o a deactivation by %s", async (role, source, label, canReactivate) => {
  await show(role, "", { deactivated: true, deactivatedBy: [source] });
  expect(screen.getByText("@ann").closest("tr")).toHaveTextContent(label);
  await press("button", "Actions for ann");
  expect(texts("menuitem").includes("Reactivate")).toBe(canReactivate);
});

it.each([
  ["Passkeys", "Remove"],
  ["Reset password", "Reset two-factor authentication"],
])("shows two-factor as off in the row after %s, %s", async (item, action) => {
  await show({ admin: true }, "", { twoFactor: true });
  const row = () => screen.getByText("@ann").closest("tr");
  expect(row()).toHaveTextContent("Two-factor");
  await press("button", "Actions for ann");
  await press("menuitem", item);
  await press("button", action);
  await confirm(action);
  await waitFor(() => expect(row()).not.toHaveTextContent("Two-factor"));
});

it.each([
  ["Make administrator", { admin: true }],
  ["Make user manager", { userManager: true }],
])("asks before %s", async (item, change) => {
  const admin = await show({ admin: true });
  await press("button", "Actions for ann");
  await press("menuitem", item);
  expect(admin.changePerson).not.toHaveBeenCalled();
  await confirm(item);
  expect(admin.changePerson).toHaveBeenCalledExactlyOnceWith("ann", change);
});

it.each([
  [{ admin: true }, /^Payroll$/, 1],
  [{ userManager: true }, /an administrator must choose new owners/, 0],
])("warns %o of rooms that lose their owner", async (role, text, requests) => {
  const admin = await show(role);
  await press("button", "Actions for ann");
  await press("menuitem", "Deactivate");
  expect(await screen.findByText(text)).toBeVisible();
  expect(admin.rooms.ownedBy).toHaveBeenCalledTimes(requests);
  expect(admin.holds).toHaveBeenCalledTimes(requests);
});
