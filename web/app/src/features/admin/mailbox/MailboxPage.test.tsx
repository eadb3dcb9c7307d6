import { click, showInChat } from "@kodama/chat/testing";
import { type MailboxStatus, ProblemError } from "@kodama/client";
import { act, fireEvent, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import MailboxPage from "./MailboxPage";

const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
const press = (name: string) => act(async () => click(name));

async function show(status: MailboxStatus) {
  const admin = {
    config: { get: async () => ({ settings: [] }), update: vi.fn(async () => ({ settings: [] })) },
    getMailbox: vi.fn(async () => status),
    testMailbox: vi.fn(async () => ({ steps: [{ name: "inbox", ok: true, detail: "3 emails" }] })),
    listMailboxAddresses: async () => ({
      addresses: [{ addressId: "8", roomName: "help", name: "Email" }],
    }),
    setMailboxAlias: vi.fn(),
    removeMailboxAlias: vi.fn(),
  };
  await act(async () => showInChat(<MailboxPage />, { admin }));
  return admin;
}

test("tests and saves OAuth settings, and then shows why the mailbox fails", async () => {
  const admin = await show({ state: "off", skipped: 0 });
  const values = { "mailbox.host": "imap.example", "mailbox.oauth.client-secret": "secret" };
  type("IMAP server", "imap.example");
  type("Client secret", "secret");
  await press("Test connection");
  expect(admin.testMailbox).toHaveBeenCalledExactlyOnceWith({ values });
  expect(screen.getByRole("list", { name: "Test connection" })).toHaveTextContent("Inbox3 emails");

  admin.getMailbox.mockResolvedValue({ state: "failing", error: "Token expired.", skipped: 2 });
  await press("Save");
  expect(admin.config.update).toHaveBeenCalledExactlyOnceWith(values);
  expect(screen.getByText("Token expired.")).toBeVisible();
  expect(screen.getByText(/no channel accepts: 2/)).toBeVisible();
});

test("assigns an alias that is not taken, and removes it", async () => {
  const admin = await show({ state: "connected", skipped: 0 });
  admin.setMailboxAlias.mockRejectedValueOnce(new ProblemError(409, "taken", "", undefined));
  await press("Set alias");
  type("Alias", "sales@example.com");
  await press("Save");
  expect(screen.getByLabelText("Alias")).toHaveAccessibleDescription(/has this alias/);

  type("Alias", "Support@example.com");
  await press("Save");
  expect(admin.setMailboxAlias).toHaveBeenLastCalledWith("8", { alias: "support@example.com" });
  expect(screen.getByText("support@example.com")).toBeVisible();

  await press("Set alias");
  type("Alias", "");
  await press("Save");
  expect(admin.removeMailboxAlias).toHaveBeenCalledExactlyOnceWith("8");
  expect(screen.queryByText("support@example.com")).toBeNull();
});
