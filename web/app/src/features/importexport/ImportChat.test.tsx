import { showInChat } from "@kodama/chat/testing";
import { NetworkError } from "@kodama/client";
import { screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import ImportChat from "./ImportChat";

const file = new File(["x"], "staff.csv");
const done = (report: object = {}) => ({ importId: "7", state: "done", told: "", report });
const importNow = () => screen.findByRole("button", { name: "Import now" });

async function preview(admin: object, api: object = {}) {
  showInChat(<ImportChat />, { admin, ...api });
  await userEvent.upload(document.querySelector("input") as HTMLInputElement, file);
}

it("previews and imports a rejected file with the chosen encoding", async () => {
  const beginImport = vi.fn(async (_: File, { encoding }: { encoding?: string }) =>
    encoding === "cp932"
      ? done()
      : { state: "failed", told: "line 2 is not valid UTF-8 text", report: {} },
  );
  await preview({ beginImport }, { server: async () => ({}) });
  expect(await screen.findByText("line 2 is not valid UTF-8 text")).toBeVisible();

  await userEvent.selectOptions(screen.getByLabelText(/encoding/), "Shift_JIS (CP932)");
  await userEvent.click(await importNow());

  expect(beginImport).toHaveBeenLastCalledWith(file, { dryRun: false, encoding: "cp932" });
});

it("reports neither a lost request nor failed records as complete", async () => {
  const files = { read: 1, imported: 0, thereAlready: 0, leftOut: 0, failed: 1 };
  const beginImport = vi
    .fn()
    .mockResolvedValueOnce(done())
    .mockRejectedValueOnce(new NetworkError("offline"))
    .mockResolvedValueOnce(done({ counted: { files } }));
  await preview({ beginImport }, { server: async () => ({}) });

  await userEvent.click(await importNow());
  await screen.findByText(/has not confirmed the import/);
  expect(screen.queryByText("Import complete.")).toBeNull();

  await userEvent.click(await importNow());
  await screen.findByText(/some items failed/);
  expect(screen.queryByText("Import complete.")).toBeNull();
});

it("imports only after the administrator has said who is who", async () => {
  const candidates = [{ username: "hinata", displayName: "Hinata" }];
  const users = [{ id: "slack:U1", name: "Hinata Sato", username: "hinata", candidates }];
  const admin = { beginImport: vi.fn(async () => done({ users })), setImportMapping: vi.fn() };
  await preview(admin, { server: async () => ({}) });
  expect(await importNow()).toBeDisabled();

  await userEvent.selectOptions(screen.getByLabelText(/Hinata Sato/), "hinata");
  await userEvent.click(await importNow());

  expect(admin.setImportMapping).toHaveBeenCalledWith("7", {
    users: [{ id: "slack:U1", account: "hinata" }],
  });
  expect(admin.beginImport).toHaveBeenLastCalledWith(file, { dryRun: false, mappingFrom: "7" });
});

it.each([
  [true, "Create 1 password link"],
  [false, "Create 2 password links"],
])("offers each new user a way in (email: %s)", async (email, links) => {
  const users = [true, false].map((invitable, id) => ({
    id: `${id}`,
    name: "Lou",
    candidates: [],
    account: { userId: `${id}`, email: `${id}@a.example`, needsPassword: true, invitable },
  }));
  const sendInvites = vi.fn();
  const resetPassword = vi.fn(async () => ({ url: "https://chat.example/reset/a" }));
  await preview(
    { beginImport: async () => done({ users }), resetPassword },
    { server: async () => ({ email }), sendInvites },
  );
  await userEvent.click(await importNow());

  await userEvent.click(await screen.findByRole("button", { name: links }));
  await screen.findByRole("button", { name: "Download links as CSV" });
  expect(resetPassword).toHaveBeenCalledTimes(email ? 1 : 2);
  if (email) {
    await userEvent.click(screen.getByRole("button", { name: "Email 1 invitation" }));
    expect(sendInvites).toHaveBeenCalledWith({ language: "en", emails: ["0@a.example"] });
  }
});

it("asks before password links are lost, until they are downloaded", async () => {
  const account = { userId: "1", username: "lou", displayName: "Lou", needsPassword: true };
  const users = [{ id: "1", name: "Lou", candidates: [], account }];
  const resetPassword = async () => ({ url: "https://chat.example/reset/a" });
  const mayClose = () => dispatchEvent(new Event("beforeunload", { cancelable: true }));
  const press = async (name: string | RegExp) =>
    userEvent.click(await screen.findByRole("button", { name }));
  vi.spyOn(URL, "createObjectURL").mockReturnValue("blob:links");
  vi.spyOn(HTMLAnchorElement.prototype, "click").mockReturnValue();
  await preview(
    { beginImport: async () => done({ users }), resetPassword },
    { server: async () => ({ email: false }) },
  );
  await userEvent.click(await importNow());
  expect(mayClose()).toBe(true);

  await press("Create 1 password link");
  expect(mayClose()).toBe(false);
  await press(/^Choose/);
  expect(screen.getByRole("dialog", { name: "Discard the password links?" })).toBeVisible();
  await press("Cancel");

  await press("Download links as CSV");
  expect(mayClose()).toBe(true);
});
