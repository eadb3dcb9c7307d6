import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { SELF } from "@kodama/chat/testing";
import { useLanguage } from "@kodama/ui/i18n";
import { fireEvent, render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import UploadsPage from "./UploadsPage";

test.each([
  [{ ok: false, detail: "clamd is not reachable" }, "clamd is not reachable"],
  [{ ok: true, reportsLimits: false }, "AlertExceedsMax yes"],
])("tests an unsaved scanner and explains %o", async (result, text) => {
  useLanguage.setState({ language: "en" });
  const config = {
    get: async () => ({ settings: [] }),
    testVirusScanner: vi.fn(async () => result),
  };
  const settings = async () => ({
    emailDomains: [],
    maxFileSize: 0,
    fileQuota: 0,
    fileQuotaPerPerson: 0,
  });
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  render(
    <ChatProvider
      value={{ client: { api: { admin: { config, settings } } }, store } as unknown as Chat}
    >
      <UploadsPage />
    </ChatProvider>,
  );
  const address = await screen.findByLabelText("Virus scanner (ClamAV)");
  fireEvent.change(address, { target: { value: "clamav:3310" } });
  fireEvent.click(screen.getByRole("button", { name: "Test scanner" }));

  expect(await screen.findByRole("alert")).toHaveTextContent(text);
  expect(config.testVirusScanner).toHaveBeenCalledWith({ "uploads.clamd": "clamav:3310" });
  fireEvent.change(address, { target: { value: "other:3310" } });
  expect(screen.queryByRole("alert")).toBeNull();
});
