import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { confirm, room, SELF, showInChat } from "@kodama/chat/testing";
import { ProblemError } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, render, screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { beforeEach, describe, expect, it, vi } from "vitest";
import BulkInviteDialog from "./BulkInviteDialog";
import { parseAddresses } from "./emailAddresses";
import { InviteButton } from "./InviteButton";
import InviteDialog from "./InviteDialog";
import { invitationText, mayInviteTo } from "./invitations";
import OnboardingPage from "./OnboardingPage";

const URL = "https://chat.example/invite/abc";

/** A fake chat with these rooms, on a server where these settings are fixed. */
function chat(rooms: readonly ReturnType<typeof room>[], fixed: readonly string[] = []) {
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  store.setState({ rooms: new Map(rooms.map((room) => [room.roomId, room])) });
  const api = {
    invite: vi.fn(async () => ({ code: "abc", url: URL, expiresAt: "2027-01-08T03:00:00.000Z" })),
    invites: vi.fn(async () => [
      { inviteId: "5", userId: SELF, expiresAt: "2027-01-08T03:00:00.000Z", usesLeft: 3 },
    ]),
    server: vi.fn(async () => ({ email: true })),
    sendInvites: vi.fn(async ({ emails }: { emails: string[] }) => emails),
    endInvite: vi.fn(async () => undefined),
    rooms: vi.fn(async () => ({ rooms })),
    createRoom: vi.fn(async () => room({ roomId: "new" })),
    invitation: vi.fn(async () => ({ name: "Morino", invitedBy: "Self" })),
    admin: {
      settings: vi.fn(async () => ({ name: "Kodama", fixed })),
      rooms: { defaultChannels: async () => [], setDefaultChannels: vi.fn() },
      changeSettings: vi.fn(async () => undefined),
    },
  };
  const users = { request: vi.fn() };
  return { api, value: { client: { api }, store, users } as unknown as Chat };
}

beforeEach(() => useLanguage.setState({ language: "en" }));

describe("an invitation", () => {
  it("is created with an expiry, a use limit and rooms", async () => {
    const { api, value } = chat([
      room({ roomId: "mine", name: "Tea", role: "owner" }),
      room({ roomId: "other", name: "News", role: "member" }),
    ]);
    render(
      <ChatProvider value={value}>
        <InviteDialog onClose={() => undefined} />
      </ChatProvider>,
    );
    expect(screen.queryByRole("checkbox", { name: "News" })).toBeNull();
    await userEvent.click(screen.getByRole("checkbox", { name: "Tea" }));
    await userEvent.click(screen.getByRole("radio", { name: "1 day" }));
    await userEvent.click(screen.getByRole("radio", { name: "10 uses" }));
    await userEvent.click(screen.getByRole("button", { name: "Create link" }));

    expect(await screen.findByLabelText("Invite link")).toHaveValue(URL);
    expect(screen.getByRole("img", { name: /QR/ })).toBeVisible();
    expect(api.invite).toHaveBeenCalledWith({ expiresIn: 86_400, uses: 10, roomIds: ["mine"] });
    await userEvent.selectOptions(screen.getByRole("combobox", { name: "Language" }), "日本語");
    expect(screen.getByLabelText("Invitation message")).toHaveTextContent(
      "SelfさんからMorinoへの招待です",
    );
  });

  it("is sent by email if the server supports it", async () => {
    const { api, value } = chat([]);
    render(
      <ChatProvider value={value}>
        <InviteDialog onClose={() => undefined} />
      </ChatProvider>,
    );
    const box = await screen.findByLabelText("Or invite by email");
    await userEvent.type(box, "ann@example.com, ben");
    expect(screen.getByText("Invalid email address: ben")).toBeVisible();
    await userEvent.type(box, "@example.com");
    await userEvent.click(screen.getByRole("button", { name: "Send 2 invitations" }));
    expect(await screen.findByText(/2 people will each receive/)).toBeVisible();
    expect(api.sendInvites).toHaveBeenCalledWith({
      emails: ["ann@example.com", "ben@example.com"],
      language: "en",
      roomIds: [],
      expiresIn: 604_800,
    });
  });

  it("parses pasted addresses", () => {
    expect(
      parseAddresses(
        '"Doe, Ann" <ann@a.example>;Ben Doe <ben@a.example>\nｃａｉ＠a.example、ANN@a.example\u060c ',
      ),
    ).toEqual(["ann@a.example", "ben@a.example", "cai@a.example"]);
  });

  it("stays on screen when the button that created it disappears", async () => {
    const { store } = showInChat(<InviteButton />, chat([]).api);
    await userEvent.click(screen.getByRole("button", { name: "Invite" }));
    await userEvent.click(await screen.findByRole("button", { name: "Create link" }));
    await screen.findByLabelText("Invite link");

    act(() => store.setState(({ self }) => ({ self: { ...self, permissions: [] } })));
    expect(screen.queryByText("Invite")).toBeNull();
    expect(screen.getByLabelText("Invite link")).toHaveValue(URL);
  });

  it("can be revoked", async () => {
    const { api, value } = chat([]);
    render(
      <ChatProvider value={value}>
        <InviteDialog onClose={() => undefined} />
      </ChatProvider>,
    );
    expect(await screen.findByText("3 uses left")).toBeVisible();
    await userEvent.click(screen.getByRole("button", { name: "Revoke" }));
    await confirm("Revoke");
    expect(api.endInvite).toHaveBeenCalledWith("5");
    await waitFor(() => expect(screen.queryByText("Active invite links")).toBeNull());
  });

  it("has a message text in both languages", () => {
    const shareable = {
      url: URL,
      expiresAt: "2027-01-08T03:00:00.000Z",
      server: "森野",
      invitedBy: "陽",
    };
    expect(invitationText(shareable, "en")).toMatch(
      /^陽 invited you to 森野\..*abc.*8 January 2027/s,
    );
    expect(invitationText(shareable, "ja")).toMatch(
      /^陽さんから森野への招待です。.*abc.*2027年1月8日/s,
    );
  });

  it("includes only rooms that the user administers", () => {
    expect(mayInviteTo(room({ role: "admin" }))).toBe(true);
    expect(mayInviteTo(room({ role: "member" }))).toBe(false);
    expect(mayInviteTo(room({ role: "owner", roomType: "direct" }))).toBe(false);
  });
});

describe("a bulk invitation", () => {
  const ANN = { line: 3, name: "Ann", email: "ann@a.example" };
  const CAI = { line: 5, name: "Cai" };
  const preview = {
    encoding: "cp932" as const,
    people: [ANN, { line: 4, name: "Ben", email: "ben@a.example", leftOut: "has_account" }, CAI],
  };

  it("previews the result and then invites each user once", async () => {
    const { api, value } = chat([]);
    Object.assign(api.admin, { previewPeople: vi.fn(async () => preview) });
    // One email is sent before the server fails temporarily.
    api.invite.mockRejectedValueOnce(new Error("busy"));
    render(
      <ChatProvider value={value}>
        <BulkInviteDialog onClose={() => undefined} />
      </ChatProvider>,
    );
    await userEvent.upload(screen.getByLabelText("CSV file"), new File(["x"], "a.csv"));
    expect(await screen.findByText("Already has an account")).toBeVisible();
    expect(api.sendInvites).not.toHaveBeenCalled();

    await userEvent.click(screen.getByRole("button", { name: "Invite 2 people" }));
    await userEvent.click(await screen.findByRole("button", { name: "Invite 1 person" }));

    expect(await screen.findByText("Invitations created")).toBeVisible();
    expect(api.sendInvites).toHaveBeenCalledTimes(1);
    expect(api.sendInvites.mock.calls[0]?.[0].emails).toEqual(["ann@a.example"]);
    expect(screen.getByRole("button", { name: "Download links as CSV" })).toBeVisible();
    await userEvent.keyboard("{Escape}");
    expect(screen.getByRole("alert")).toHaveTextContent("shown only once");
  });

  it("names the encoding to choose for a rejected file, and reads the file with it", async () => {
    const { api, value } = chat([]);
    const previewPeople = async (_: File, { encoding }: { encoding?: string }) => {
      if (encoding !== "cp932") {
        throw Object.assign(new ProblemError(422, "invalid", "", undefined), {
          reason: "encoding",
        });
      }
      return preview;
    };
    Object.assign(api.admin, { previewPeople });
    render(
      <ChatProvider value={value}>
        <BulkInviteDialog onClose={() => undefined} />
      </ChatProvider>,
    );
    await userEvent.upload(screen.getByLabelText("CSV file"), new File(["x"], "a.csv"));
    expect(await screen.findByText(/Japanese Excel, choose Shift_JIS/)).toBeVisible();

    await userEvent.selectOptions(screen.getByLabelText(/encoding/), "Shift_JIS (CP932)");

    expect(await screen.findByRole("button", { name: "Invite 2 people" })).toBeVisible();
  });

  it("invites guests and unknown statuses only on request, and guests only as guests", async () => {
    const { api, value } = chat([room({ roomId: "mine", name: "Tea", role: "owner" })]);
    const unknown = (line: number, unknownStatus: string) => ({
      line,
      name: "",
      email: `${line}@a.example`,
      leftOut: "unknown_status",
      unknownStatus,
    });
    const people = [
      ANN,
      { line: 4, name: "Gil", email: "gil@a.example", leftOut: "guest", guest: true },
      { ...CAI, leftOut: "guest", guest: true },
      unknown(6, "Status: On leave"),
      unknown(7, "Status: Left"),
    ];
    Object.assign(api.admin, { previewPeople: async () => ({ ...preview, people }) });
    render(
      <ChatProvider value={value}>
        <BulkInviteDialog onClose={() => undefined} />
      </ChatProvider>,
    );
    await userEvent.upload(screen.getByLabelText("CSV file"), new File(["x"], "a.csv"));
    await screen.findByRole("button", { name: "Invite 1 person" });

    await userEvent.click(screen.getByRole("checkbox", { name: "Status: On leave" }));
    await userEvent.click(screen.getByRole("checkbox", { name: /^Guests/ }));
    expect(screen.getByRole("button", { name: "Invite 4 people" })).toBeDisabled();
    await userEvent.click(screen.getByRole("checkbox", { name: "Tea" }));
    await userEvent.click(screen.getByRole("button", { name: "Invite 4 people" }));

    await screen.findByText("Invitations created");
    const [members, guests] = api.sendInvites.mock.calls.map(([request]) => request);
    expect(members?.emails).toEqual(["ann@a.example", "6@a.example"]);
    expect(members).not.toHaveProperty("guest");
    expect(guests).toMatchObject({ emails: ["gil@a.example"], guest: true, roomIds: ["mine"] });
    expect(api.invite).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ guest: true }));
  });
});

describe("the initial setup", () => {
  const show = (value: Chat) =>
    render(
      <ChatProvider value={value}>
        <OnboardingPage />
      </ChatProvider>,
    );

  it("ends with an invitation to the first room", async () => {
    const { api, value } = chat([]);
    show(value);
    await userEvent.click(await screen.findByRole("button", { name: "Continue" }));
    expect(api.admin.changeSettings).not.toHaveBeenCalled(); // The team has no name yet.
    await userEvent.type(screen.getByLabelText("Name your team"), "Morino");
    await userEvent.click(screen.getByRole("button", { name: "Continue" }));

    expect(await screen.findByLabelText("Invite link")).toHaveValue(URL);
    expect(api.admin.rooms.setDefaultChannels).toHaveBeenCalledOnce();
    expect(api.admin.changeSettings).toHaveBeenCalledWith({
      name: "Morino",
      registration: "invite",
    });
    expect(api.createRoom).toHaveBeenCalledWith({
      roomType: "channel",
      name: "Everyone",
      membersManage: true,
    });
    expect(api.invite).toHaveBeenCalledWith({ roomIds: ["new"] });
  });

  it("skips settings that are fixed by configuration", async () => {
    const { api, value } = chat([room({ name: "Everyone" })], ["name", "registration"]);
    show(value);
    await userEvent.click(await screen.findByRole("button", { name: "Continue" }));
    expect(await screen.findByLabelText("Invite link")).toBeVisible();
    expect(api.admin.changeSettings).toHaveBeenCalledWith({});
    expect(api.createRoom).not.toHaveBeenCalled();
  });
});
