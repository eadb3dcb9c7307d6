import { click, showInChat } from "@kodama/chat/testing";
import { type ConfigSetting, ProblemError } from "@kodama/client";
import { act, fireEvent, screen, within } from "@testing-library/react";
import type { ReactElement } from "react";
import { expect, test, vi } from "vitest";
import EmailPage from "./EmailPage";
import SsoPage from "./SsoPage";

const publicUrl = "https://chat.example/team";
const setting = (key: string, value: string, more?: Partial<ConfigSetting>): ConfigSetting => ({
  key,
  value,
  default: "",
  locked: false,
  secret: false,
  isSet: true,
  ...more,
});
const MAIL = [
  setting("mail.host", "smtp.example"),
  setting("mail.from", "chat@example.com", { locked: true }),
  setting("mail.password", "", { secret: true }),
];

const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
const press = (name: string) => act(async () => click(name));

async function show(page: ReactElement, settings: readonly ConfigSetting[]) {
  const config = {
    get: vi.fn().mockResolvedValue({ settings, publicUrl }),
    update: vi.fn().mockResolvedValue({ settings, publicUrl }),
    testEmail: vi.fn(),
  };
  await act(async () => showInChat(page, { admin: { config } }));
  return config;
}

test("saves only changed fields, shows a rejection at its field, and forgets the secret", async () => {
  const { update } = await show(<EmailPage />, MAIL);
  expect(screen.getByLabelText("Sender address")).toBeDisabled();
  update.mockRejectedValueOnce(
    new ProblemError(422, "invalid", "mail.password: enter it again", undefined),
  );
  type("SMTP server", "other.example");
  await press("Save");
  expect(update).toHaveBeenLastCalledWith({ "mail.host": "other.example" });
  expect(screen.getByLabelText("Password")).toHaveAccessibleDescription("enter it again");

  type("Password", "new");
  await press("Save");
  expect(update).toHaveBeenLastCalledWith({ "mail.host": "other.example", "mail.password": "new" });
  expect(screen.getByLabelText("Password")).toHaveValue("");

  await press("Remove the stored value");
  await press("Save");
  expect(update).toHaveBeenLastCalledWith({ "mail.password": null });
});

test("tests unsaved values, and hides the result when they change", async () => {
  const { testEmail, update } = await show(<EmailPage />, MAIL);
  testEmail.mockResolvedValue({
    ok: false,
    steps: [{ name: "connect", ok: false, detail: "Refused." }],
  });
  type("Port", "25");
  await press("Test connection");
  expect(testEmail).toHaveBeenCalledWith({ "mail.port": "25" }, undefined);
  expect(update).not.toHaveBeenCalled();
  expect(screen.getByText("Refused.")).toBeInTheDocument();
  type("Port", "587");
  expect(screen.queryByText("Refused.")).toBeNull();
});

test("adds and removes an identity provider", async () => {
  const { update } = await show(<SsoPage />, MAIL);
  type("Provider ID", "company");
  await press("Add provider");
  expect(screen.getByLabelText("Redirect URI")).toHaveValue(`${publicUrl}/sign-in/company`);
  type("Issuer URL", "https://id.example");
  update.mockResolvedValueOnce({
    publicUrl,
    settings: [...MAIL, setting("openid.company.issuer", "https://id.example")],
  });
  await press("Save");
  await press("Remove provider");
  await act(async () =>
    within(screen.getByRole("dialog")).getByRole("button", { name: "Remove provider" }).click(),
  );
  expect(update).toHaveBeenLastCalledWith({ "openid.company.issuer": null });
  expect(screen.queryByLabelText("Issuer URL")).toBeNull();
});
