import { type Chat, ChatProvider } from "@kodama/chat";
import { useLanguage } from "@kodama/ui/i18n";
import { fireEvent, render, screen, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import ApiKeysPage from "./ApiKeysPage";

const SHOP = {
  keyId: "7",
  name: "shop",
  rights: ["read"],
  state: "active",
  createdAt: "2026-05-01T12:00:00Z",
};

/** Renders the page, and opens the dialog of a button. */
async function open(button: string) {
  useLanguage.setState({ language: "en" });
  const apiKeys = {
    list: async () => ({ apiKeys: [SHOP], maxLifetimeS: 30 * 86_400 }),
    create: vi.fn(async () => ({ key: "kdm_secret" })),
    revoke: vi.fn(async () => {}),
  };
  const admin = { apiKeys, config: { get: async () => ({ settings: [] }) } };
  render(
    <ChatProvider value={{ client: { api: { admin } } } as unknown as Chat}>
      <ApiKeysPage />
    </ChatProvider>,
  );
  fireEvent.click(await screen.findByText(button));
  return { apiKeys, dialog: within(await screen.findByRole("dialog")) };
}

it("creates a key within the maximum lifetime, and shows its secret", async () => {
  const { apiKeys, dialog } = await open("Create API key");
  const submit = dialog.getByRole("button", { name: "Create API key" });
  fireEvent.change(dialog.getByLabelText("Name"), { target: { value: "shop" } });
  expect(submit).toBeDisabled();
  expect(dialog.getAllByRole("option")).toHaveLength(2);

  fireEvent.change(dialog.getByLabelText("Name"), { target: { value: "scim" } });
  fireEvent.click(dialog.getByLabelText("Manage"));
  fireEvent.change(dialog.getByLabelText("Expires after"), { target: { value: "604800" } });
  fireEvent.click(submit);

  expect(await dialog.findByLabelText("API key")).toHaveValue("kdm_secret");
  expect(apiKeys.create).toHaveBeenCalledWith({
    name: "scim",
    rights: ["read", "manage"],
    expiresIn: 604_800,
  });
});

it("revokes a key after confirmation", async () => {
  const { apiKeys, dialog } = await open("Revoke");
  expect(apiKeys.revoke).not.toHaveBeenCalled();
  fireEvent.click(dialog.getByRole("button", { name: "Revoke" }));
  await vi.waitFor(() => expect(apiKeys.revoke).toHaveBeenCalledWith("7"));
});
