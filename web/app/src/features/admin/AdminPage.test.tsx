import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { CommandProvider } from "@kodama/chat/commands";
import { confirm, SELF } from "@kodama/chat/testing";
import type { AdminRoom, HealthProblem, UserAccount } from "@kodama/client";
import { NavigationContext, parseRoute, pathOf } from "@kodama/ui/browser";
import { translator, useLanguage } from "@kodama/ui/i18n";
import { act, render, screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { create } from "zustand";
import { BROWSER_NAVIGATION } from "../../browser/router";
import { useTeamName } from "../../browser/teamName";
import { duration } from "../../i18n/duration";
import AdminPage from "./AdminPage";
import { adminDestinations, canonicalRoute } from "./sections";
import { isFixed, withValue } from "./settings/settings";

const BEN: UserAccount = {
  userId: "u-ben",
  username: "ben",
  displayName: "<i>Ben</i>",
  admin: false,
  deactivated: false,
  createdAt: "2026-01-01T00:00:00.000Z",
};
const DESIGN: AdminRoom = {
  roomId: "r-design",
  roomType: "channel",
  name: "Design",
  membersCount: 2,
  owner: { userId: "u-ben", username: "ben", displayName: "Ben", deactivated: true },
  createdAt: "2026-01-01T00:00:00.000Z",
  filesCount: 0,
  filesBytes: 0,
};
const SETTINGS = {
  name: "Morino",
  registration: "invite",
  invites: "members",
  emoji: "members",
  editWindowS: 600,
  maxFileSize: 104_857_600,
  retentionDays: 365,
  roomRetention: "admins",
  emailDomains: [],
  linkPreviews: false,
  offlineStorage: true,
  auditRetentionDays: 0,
  fileQuota: 0,
  fileQuotaPerPerson: 0,
  fixed: ["registration"],
} as const;

const CONFIG = [
  { key: "uploads.max-scan-size", value: "25MiB" },
  { key: "uploads.scan-timeout", value: "1m30s" },
];

const HOLD = {
  holdId: "7",
  userId: "u-ben",
  name: "<i>Ben</i> (@ben)",
  reason: "Case 26-114",
  createdAt: "2026-01-01T00:00:00.000Z",
};

const NO_COMMANDS = async () => [];

const usePath = create(() => ({ path: "users" }));

function CurrentSection() {
  const route = parseRoute(`/manage/${usePath().path}`);
  return route.page === "manage" && <AdminPage route={route} />;
}

async function openSection(path: string) {
  await act(async () => usePath.setState({ path }));
}

function show(admin = true, problems: readonly HealthProblem[] = []) {
  usePath.setState({ path: "users" });
  history.replaceState(history.state, "", "/manage/users");
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self", admin });
  const api = {
    people: vi.fn(async () => ({ users: [BEN] })),
    changePerson: vi.fn(async (_: string, change: object) => ({ ...BEN, ...change })),
    resetPassword: vi.fn(async () => ({
      code: "xyz",
      url: "https://chat.example/reset/xyz",
      expiresAt: "2027-01-02T03:00:00.000Z",
    })),
    removePerson: vi.fn(async () => undefined),
    identities: vi.fn(async () => []),
    expectIdentity: vi.fn(async (_: string, { email = "" }: { readonly email?: string }) => [
      { identityId: "7", providerId: "company", provider: "Morino", label: email, expected: true },
    ]),
    rooms: {
      list: vi.fn(async () => ({ rooms: [DESIGN] })),
      defaultChannels: async () => [{ roomId: "r9", name: "news" }],
      setDefaultChannels: vi.fn(async () => []),
      change: vi.fn(async (_: string, { archived }: { readonly archived?: boolean }) => ({
        ...DESIGN,
        ...(archived ? { archivedAt: "2026-01-02T00:00:00.000Z" } : { owner: BEN }),
      })),
      ownedBy: async () => [],
      successors: vi.fn(async () => [{ ...BEN, userId: "u-cai", displayName: "Cai" }]),
      delete: vi.fn(async () => undefined),
    },
    settings: vi.fn(async () => SETTINGS),
    config: {
      get: async () => ({ settings: CONFIG }),
      update: vi.fn(async () => ({ settings: CONFIG })),
    },
    groups: { list: async () => ({ groups: [{ groupId: "7", handle: "legal", name: "Legal" }] }) },
    apiKeys: { list: async () => ({ apiKeys: [] }) },
    metrics: vi.fn(async () => ({
      timestamp: "2026-01-09T00:00:00.000Z",
      processes: [{ oldestBackupAt: "2026-01-02T03:00:00.000Z", backupKeepS: 14 * 86_400 }, {}],
    })),
    health: vi.fn(async () => ({ problems })),
    holds: vi.fn(async () => [HOLD]),
    hold: vi.fn(async () => HOLD),
    releaseHold: vi.fn(async () => undefined),
    changeSettings: vi.fn(async (change: object) => ({ ...SETTINGS, ...change })),
    audit: vi.fn(async ({ cursor }: { readonly cursor?: string }) => ({
      entries: [
        {
          timestamp: "2026-01-02T03:00:00.000Z",
          userId: SELF,
          action: cursor === undefined ? "user_deactivated" : "of_a_later_server",
          target: "u-ben",
          address: "192.0.2.1",
        },
      ],
      ...(cursor === undefined && { nextCursor: "2" }),
    })),
  };
  store.setState({
    users: new Map([
      [BEN.userId, BEN],
      [SELF, { ...BEN, userId: SELF, displayName: "Self" }],
    ]),
  });
  const access = { providers: async () => [{ providerId: "company", name: "Morino" }] };
  const chat = {
    client: {
      api: { baseUrl: "", admin: api, server: async () => ({}), access, room: async () => DESIGN },
    },
    store,
    users: { request: vi.fn() },
  };
  render(
    <ChatProvider value={chat as unknown as Chat}>
      <NavigationContext value={BROWSER_NAVIGATION}>
        <CommandProvider load={NO_COMMANDS} navigate={BROWSER_NAVIGATION.navigate}>
          <CurrentSection />
        </CommandProvider>
      </NavigationContext>
    </ChatProvider>,
  );
  const choose = async (item: string) => {
    await userEvent.click(await screen.findByRole("button", { name: /^Actions for/ }));
    await userEvent.click(screen.getByRole("menuitem", { name: item }));
  };
  return { api, choose };
}

beforeEach(() => useLanguage.setState({ language: "en" }));

it("links each part to its section of the manual", async () => {
  show();
  const help = () => screen.getByRole("link", { name: "Help" });
  expect(help()).toHaveAttribute("href", "/manual/admin/accounts.html");
  await openSection("compliance/legal-holds");
  expect(help()).toHaveAttribute("href", "/manual/admin/retention.html#legal-holds");
});

describe("user administration", () => {
  it("is available only to administrators", () => {
    const { api } = show(false);
    expect(screen.getByText(/Only administrators/)).toBeVisible();
    expect(api.people).not.toHaveBeenCalled();
  });

  it("searches by the typed text", async () => {
    const { api } = show();
    expect(await screen.findByText("<i>Ben</i>")).toBeVisible();
    await userEvent.type(screen.getByRole("searchbox"), "be");
    await waitFor(() =>
      expect(api.people).toHaveBeenLastCalledWith(
        { query: "be", sort: "created", order: "desc" },
        expect.anything(),
      ),
    );
  });

  it("exports all users as CSV", async () => {
    const { api } = show();
    await screen.findByText("<i>Ben</i>");
    const next = {
      users: [{ ...BEN, username: "cai", displayName: "=1+1", twoFactor: true, source: "ldap" }],
    };
    api.people.mockResolvedValueOnce({ users: [BEN], nextCursor: "2" } as never);
    api.people.mockResolvedValueOnce(next);
    const saved: Blob[] = [];
    vi.stubGlobal("URL", {
      createObjectURL: (file: Blob) => `blob:${saved.push(file)}`,
      revokeObjectURL: () => undefined,
    });
    vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(() => undefined);
    await userEvent.click(screen.getByRole("button", { name: "Export CSV" }));
    await waitFor(() => expect(saved).toHaveLength(1));
    const text = await new Promise<string>((resolve) => {
      const reader = new FileReader();
      reader.onload = () => resolve(String(reader.result));
      reader.readAsText(saved[0] as Blob);
    });
    expect(text.split("\r\n")).toHaveLength(4);
    expect(text).toContain("cai,'=1+1,,Member,Active,On,LDAP,");
    vi.unstubAllGlobals();
  });

  it("deactivates a user after confirmation and reactivates them", async () => {
    const { api, choose } = show();
    await choose("Deactivate");
    const question = screen.getByRole("dialog");
    await userEvent.click(within(question).getByRole("button", { name: "Deactivate" }));
    expect(await screen.findByText("Deactivated", { ignore: "option" })).toBeVisible();
    await choose("Reactivate");
    expect(api.changePerson).toHaveBeenLastCalledWith("u-ben", { deactivated: false });
    await waitFor(() => expect(screen.queryByText("Deactivated", { ignore: "option" })).toBeNull());
  });

  it("creates a password reset link", async () => {
    const { choose } = show();
    await choose("Reset password");
    expect(await screen.findByLabelText("Password reset link")).toHaveValue(
      "https://chat.example/reset/xyz",
    );
  });

  it("removes a user only after a second confirmation", async () => {
    const { api, choose } = show();
    await choose("Delete permanently");
    await userEvent.click(screen.getByRole("radio", { name: /Delete their messages/ }));
    await userEvent.click(screen.getByRole("button", { name: "Continue" }));
    expect(api.removePerson).not.toHaveBeenCalled();
    expect(screen.getByText(/all its messages are deleted/)).toBeVisible();
    await userEvent.click(screen.getByRole("button", { name: "Delete permanently" }));
    expect(api.removePerson).toHaveBeenCalledWith("u-ben", "delete");
    await waitFor(() => expect(screen.queryByText("<i>Ben</i>")).toBeNull());
  });
});

describe("navigation", () => {
  it("gives the first part of a page the page's URL", () => {
    const route = { page: "manage", section: "users", part: "accounts" } as const;
    expect(pathOf(canonicalRoute(route))).toBe("/manage/users");
  });

  it("opens each listed setting", async () => {
    const scroll = vi.fn();
    Element.prototype.scrollIntoView = scroll;
    show();
    // The fixture's user cannot add custom emoji.
    const settings = adminDestinations().filter(
      ({ id, route }) => route.setting && !/\/emoji/.test(id),
    );
    for (const { id, title } of settings) {
      await openSection(id);
      await waitFor(() =>
        expect(scroll.mock.contexts.at(-1), id).toHaveTextContent(translator("en")(title)),
      );
    }
    expect(screen.getByLabelText(translator("en")("mailbox.host"))).toHaveFocus();
  });
});

const save = () => userEvent.click(screen.getByRole("button", { name: "Save" }));

describe("server settings", () => {
  it("apply on Save and mark those fixed by configuration", async () => {
    const { api } = show();
    await openSection("permissions");
    const emoji = await screen.findByRole("combobox", { name: "Who can add custom emoji" });
    await userEvent.selectOptions(emoji, "Administrators");
    await save();
    expect(api.changeSettings).toHaveBeenCalledWith({ emoji: "admins" });
    await openSection("sign-in/registration");
    expect(await screen.findByText(/Set in the server configuration/)).toBeVisible();
    expect(screen.queryByRole("combobox", { name: "Who can register" })).toBeNull();
    await openSection("messages");
    expect(await screen.findByRole("option", { name: "10 minutes", selected: true })).toBeDefined();
  });

  it("let an administrator turn on link previews", async () => {
    const { api } = show();
    await openSection("messages");
    await userEvent.click(
      await screen.findByRole("switch", { name: "Link previews", checked: false }),
    );
    await screen.findByRole("switch", { name: "Link previews", checked: true });
    await save();
    expect(api.changeSettings).toHaveBeenCalledExactlyOnceWith({ linkPreviews: true });
  });

  it("turn off offline reading", async () => {
    const { api } = show();
    await openSection("messages");
    await userEvent.click(
      await screen.findByRole("switch", { name: "Offline reading", checked: true }),
    );
    await screen.findByRole("switch", { name: "Offline reading", checked: false });
    await save();
    expect(api.changeSettings).toHaveBeenCalledExactlyOnceWith({ offlineStorage: false });
  });

  it("update the team name across the app", async () => {
    show();
    await openSection("server");
    const name = await screen.findByRole("textbox", { name: "Team name" });
    await userEvent.clear(name);
    await userEvent.type(name, "Yakushima");
    await userEvent.click(screen.getByRole("button", { name: "Save" }));
    await waitFor(() => expect(useTeamName.getState().name).toBe("Yakushima"));
  });

  it("keep all changes after a failure, and confirm each shorter retention period", async () => {
    const { api } = show();
    await openSection("channels/defaults");
    await userEvent.click(await screen.findByRole("button", { name: "Remove #news" }));
    api.rooms.setDefaultChannels.mockRejectedValueOnce(new Error("offline"));
    await save();
    expect(screen.getByText("Unsaved changes")).toBeVisible();
    await save();

    await openSection("compliance/retention");
    await userEvent.selectOptions(await screen.findByLabelText("Message retention"), "30 days");
    await userEvent.selectOptions(screen.getByLabelText("Audit log retention"), "90 days");
    await save();
    await userEvent.click(screen.getByRole("button", { name: "Delete older messages" }));
    expect(api.changeSettings).not.toHaveBeenCalled();
    await userEvent.click(screen.getByRole("button", { name: "Delete older entries" }));
    await screen.findByText("Saved");
    expect(api.changeSettings).toHaveBeenCalledExactlyOnceWith({
      retentionDays: 30,
      auditRetentionDays: 90,
    });
    expect(api.rooms.setDefaultChannels.mock.calls).toEqual([[[]], [[]]]);
  });

  it("save team and runtime settings with one button, and take a size with its unit", async () => {
    const { api } = show();
    await openSection("messages/uploads");
    await userEvent.selectOptions(await screen.findByLabelText("Maximum file size"), "25 MB");
    const size = screen.getByRole("spinbutton", { name: "Maximum size to scan" });
    expect(size).toHaveValue(25);
    await userEvent.clear(size);
    await userEvent.selectOptions(screen.getByLabelText("Unit: Maximum size to scan"), "GB");
    await userEvent.type(size, "1");
    expect(screen.getByLabelText("Scan timeout")).toHaveValue("1m30s");
    await save();
    expect(api.config.update).toHaveBeenCalledWith({ "uploads.max-scan-size": "1GiB" });
    expect(api.changeSettings).toHaveBeenCalledExactlyOnceWith({ maxFileSize: 26_214_400 });
  });

  it("are not lost when another tab is opened", async () => {
    show();
    await openSection("messages");
    await userEvent.click(await screen.findByRole("switch", { name: "Link previews" }));
    await userEvent.click(screen.getByRole("link", { name: "Uploads" }));
    await userEvent.click(screen.getByRole("button", { name: "Keep editing" }));
    expect(screen.getByRole("switch", { name: "Link previews" })).toBeChecked();
    await userEvent.click(screen.getByRole("button", { name: "Discard" }));
    expect(screen.getByRole("switch", { name: "Link previews" })).not.toBeChecked();
  });

  it("map to their wire names and format their values", () => {
    expect(isFixed({ ...SETTINGS, fixed: ["edit_window_s"] }, "editWindowS")).toBe(true);
    expect(isFixed({ ...SETTINGS, fixed: ["max_file_size"] }, "maxFileSize")).toBe(true);
    expect(withValue([0, 900], 600)).toEqual([0, 600, 900]);
    expect(duration(86_400, "en")).toBe("1 day");
    expect(duration(5_400, "en")).toBe("90 minutes");
  });
});

it("lists a user's sessions and revokes one", async () => {
  const { api, choose } = show();
  const phone = { signInId: "7", client: "", address: "192.0.2.0", lastUsedAt: BEN.createdAt };
  const sessions = vi.fn(async () => [phone]).mockResolvedValueOnce([phone]);
  const endSignIn = vi.fn(async () => undefined);
  Object.assign(api, {
    signIns: sessions,
    endSignIn,
    credentials: async () => ({ credentials: [] }),
  });
  await choose("Sessions and tokens");
  sessions.mockResolvedValue([]);
  await userEvent.click(await screen.findByRole("button", { name: "Sign out" }));
  await confirm("Sign out");
  expect(endSignIn).toHaveBeenCalledWith("u-ben", "7");
  expect(await screen.findByText("No active sessions")).toBeVisible();
});

it("lists every page of credentials and revokes one", async () => {
  const { api, choose } = show();
  const session = { credentialId: "9", kind: "session", createdAt: BEN.createdAt };
  const token = { credentialId: "8", kind: "mcp_token", name: "Desk", createdAt: BEN.createdAt };
  let older = [token];
  const credentials = async (_: string, cursor?: string) =>
    cursor === "9" ? { credentials: older } : { credentials: [session], nextCursor: "9" };
  const revokeCredential = vi.fn(async () => {
    older = [];
  });
  Object.assign(api, { signIns: async () => [], credentials, revokeCredential });
  await choose("Sessions and tokens");
  expect(await screen.findByText("Assistant token (MCP)")).toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: "Revoke" }));
  await confirm("Revoke");
  expect(revokeCredential).toHaveBeenCalledWith("u-ben", "8");
  await waitFor(() => expect(screen.queryByText("Assistant token (MCP)")).toBeNull());
});

it("filters the audit log by user, action and inclusive dates", async () => {
  const { api } = show();
  await openSection("compliance");
  await userEvent.type(screen.getByLabelText("User"), "ben");
  await userEvent.selectOptions(screen.getByLabelText("Action"), "Settings changed");
  await userEvent.type(screen.getByLabelText("To", { selector: "input" }), "2026-12-24");
  await waitFor(() =>
    expect(api.audit).toHaveBeenLastCalledWith(
      expect.objectContaining({
        userId: "u-ben",
        action: "settings_changed",
        until: new Date(2026, 11, 25).toISOString(),
      }),
      expect.anything(),
    ),
  );
});

it("shows old and new values, and hides sign-ins at first", async () => {
  const { api } = show();
  const entry = {
    timestamp: "2026-01-02T03:00:00.000Z",
    userId: SELF,
    action: "member_role_changed",
    target: "u-ben",
    address: "192.0.2.1",
    detail: "role: member → admin; room_id: 7",
    rooms: [{ roomId: "7", name: "Payroll" }],
    changes: [{ field: "role", before: "member", after: "admin" }],
  };
  api.audit.mockResolvedValue({ entries: [entry] });
  await openSection("compliance");
  expect(await screen.findByText("Payroll")).toBeVisible();
  expect(screen.getByRole("listitem")).toHaveTextContent("Role: Member → Admin");
  expect(screen.getByRole("listitem")).not.toHaveTextContent("room_id");
  expect(api.audit).toHaveBeenLastCalledWith(
    expect.objectContaining({ exclude: ["signed_in", "signed_out"] }),
    expect.anything(),
  );
});

it("shows names and units instead of the IDs and syntax of settings", async () => {
  const { api } = show();
  const changes = [
    { field: "default_channels", after: "132802258889867264" },
    { field: "permissions.export-rooms", before: "everyone", after: "groups:7" },
    { field: "sign-in.emergency-admins", after: "u-ben" },
    { field: "api-keys.max-lifetime", after: "365d" },
  ];
  const entry = { timestamp: BEN.createdAt, userId: SELF, target: "", address: "", changes };
  api.audit.mockResolvedValue({ entries: [{ ...entry, action: "settings_changed" } as never] });
  await openSection("compliance");
  await screen.findByText("Legal");
  expect(screen.getByText("Default channels").closest("li")).toHaveTextContent(
    /Default channels: DesignExport rooms: Everyone → Legal.*: <i>Ben<.i>Maximum lifetime: 365 days/,
  );
});

it("asks for confirmation before audit log entries expire", async () => {
  const { api } = show();
  await openSection("compliance/retention");
  await userEvent.selectOptions(await screen.findByLabelText("Audit log retention"), "3 years");
  await save();
  expect(api.changeSettings).not.toHaveBeenCalled();
  await userEvent.click(screen.getByRole("button", { name: "Delete older entries" }));
  expect(api.changeSettings).toHaveBeenLastCalledWith({ auditRetentionDays: 1095 });
});

it("pages through the audit log", async () => {
  show();
  await openSection("compliance");
  expect(await screen.findByText("User deactivated", { selector: "span" })).toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: "Load more" }));
  expect(await screen.findByText("of_a_later_server")).toBeVisible();
  expect(screen.getAllByRole("listitem")).toHaveLength(2);
});

it("shows an invited registration without the invitation ID", async () => {
  const { api } = show();
  const entry = { timestamp: "2026-01-02T03:00:00.000Z", userId: "u-ben", target: "u-ben" };
  const came = { ...entry, action: "user_registered", detail: "invitation 128884679599194112" };
  api.audit.mockResolvedValue({ entries: [{ ...came, address: "192.0.2.1" }] });
  await openSection("compliance");
  expect(await screen.findByText("by invitation")).toBeVisible();
  expect(screen.queryByText(/128884679599194112/)).toBeNull();
});

it("asks for confirmation before shortening retention", async () => {
  const { api } = show();
  await openSection("compliance/retention");
  const stored = await screen.findByLabelText("Message retention");
  expect(await screen.findByText(/remain in backups for 14 days/)).toBeVisible();
  await userEvent.selectOptions(stored, "3 years");
  await save();
  expect(api.changeSettings).toHaveBeenLastCalledWith({ retentionDays: 1095 });
  await userEvent.selectOptions(stored, "30 days");
  await save();
  expect(api.changeSettings).toHaveBeenCalledTimes(1);
  await userEvent.click(screen.getByRole("button", { name: "Delete older messages" }));
  expect(api.changeSettings).toHaveBeenLastCalledWith({ retentionDays: 30 });
});

it("assigns an external identity to a user", async () => {
  const { api, choose } = show();
  await choose("Single sign-on");
  expect(await screen.findByText("No linked identities")).toBeVisible();
  await userEvent.type(screen.getByLabelText(/address/), "ben@morino.example{Enter}");
  expect(await screen.findByText("Not used yet")).toBeVisible();
  expect(api.expectIdentity).toHaveBeenCalledWith("u-ben", {
    providerId: "company",
    email: "ben@morino.example",
  });
});

describe("room administration", () => {
  const open = async () => {
    const shown = show();
    await openSection("channels");
    await screen.findByText("Design");
    return shown;
  };

  it("assigns an owner to an ownerless room after confirmation", async () => {
    const { api, choose } = await open();
    expect(screen.getAllByText("No owner")).toHaveLength(2);
    await choose("Change owner");
    await userEvent.click(await screen.findByRole("button", { name: /Cai/ }));
    expect(api.rooms.change).not.toHaveBeenCalled();
    const question = screen.getByRole("dialog", { name: /Make .*Cai.* the owner/ });
    await userEvent.click(within(question).getByRole("button", { name: "Change owner" }));
    expect(api.rooms.change).toHaveBeenCalledWith("r-design", { ownerId: "u-cai" });
    await waitFor(() => expect(screen.getAllByText("No owner")).toHaveLength(1));
  });

  it("archives a room after confirmation", async () => {
    const { choose } = await open();
    await choose("Archive");
    const question = screen.getByRole("dialog");
    await userEvent.click(within(question).getByRole("button", { name: "Archive" }));
    await waitFor(() => expect(screen.getAllByText("Archived")).toHaveLength(2));
  });

  it("deletes a room only after its name is typed", async () => {
    const { api, choose } = await open();
    await choose("Delete");
    const button = within(screen.getByRole("dialog")).getByRole("button", { name: "Delete" });
    await userEvent.type(screen.getByRole("textbox"), "Desig");
    expect(button).toBeDisabled();
    await userEvent.type(screen.getByRole("textbox"), "n");
    await userEvent.click(button);
    expect(api.rooms.delete).toHaveBeenCalledWith("r-design");
    await waitFor(() => expect(screen.queryByText("Design")).toBeNull());
  });
});

it("places and releases a legal hold on a user", async () => {
  const { api, choose } = show();
  api.holds.mockResolvedValue([]);
  await choose("Legal hold");
  api.holds.mockResolvedValue([HOLD]);
  await userEvent.type(screen.getByLabelText(/^Reason/), "Case 26-114");
  await userEvent.click(screen.getByRole("button", { name: "Legal hold" }));
  expect(api.hold).toHaveBeenCalledWith({ userId: "u-ben", reason: "Case 26-114" });
  expect((await screen.findByText("On legal hold")).closest("tr")).toHaveTextContent("@ben");
  await openSection("compliance/legal-holds");
  expect(await screen.findByText("<i>Ben</i> (@ben)")).toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: "Release" }));
  api.holds.mockResolvedValue([]);
  await userEvent.click(
    within(screen.getByRole("dialog")).getByRole("button", { name: "Release" }),
  );
  expect(api.releaseHold).toHaveBeenCalledWith("7");
  await waitFor(() => expect(screen.queryByText("<i>Ben</i> (@ben)")).toBeNull());
});

it("shows the server's health problems with their remedies", async () => {
  const { api } = show(true, [
    {
      check: "backup",
      code: "backup_failed",
      severity: "warning",
      processId: "api-1",
      since: "2026-01-02T03:00:00.000Z",
      summary: "The nightly backup failed",
      detail: "",
      cause: "<b>denied</b>",
      remedy: "Check `backup.dir`.",
    },
  ]);

  const problems = await screen.findByRole("region", { name: "Health problems" });
  expect(problems.textContent).toContain("failedCheck backup.dir.<b>denied</b>Detected on api-1");
  expect(api.health).toHaveBeenCalledWith("en", { signal: expect.any(AbortSignal) });
});
