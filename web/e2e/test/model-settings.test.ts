import { account } from "../src/accounts.js";
import { button, details, openDetails } from "../src/browser.js";
import { ModelServer } from "../src/model-server.js";
import { checkScreen, clipped, openAdminPage, overflowing } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors();

test("an administrator tests and connects a model, and forbids it in a channel", async () => {
  const model = await ModelServer.start();
  onTestFinished(() => model.close());
  const server = await KodamaServer.start();
  onTestFinished(() => server.close());
  const admin = await account(server.url, "Ada");
  const { roomId } = await admin.api.createRoom({ roomType: "channel", name: "legal" });
  const page = await open(admin, "/manage", { baseURL: server.url });
  const field = (label: string) => page.getByLabel(label, { exact: true });
  const result = page.getByRole("list", { name: "Test connection" });

  await openAdminPage(page, "Integrations", "Language model");
  await field("Endpoint URL").fill(`${model.url}/chat/completions`);
  await field("Model name").fill("small");
  await field("Speech model name").fill("whisper-1");
  model.complete = () => "Hello!";
  await button(page, "Test connection").click();
  await expect(result).toContainText("does not follow the JSON schema");

  model.complete = () => ({ kodama_check: "passed" });
  model.transcribe = () => "";
  await button(page, "Test connection").click();
  await expect(result).toContainText("The server accepted a sample");
  await expect(result).toBeInViewport({ ratio: 1 });
  await checkScreen(page, "model-settings");
  await page.setViewportSize({ width: 360, height: 800 });
  await expect.poll(() => overflowing(page)).toEqual([]);
  await expect.poll(() => clipped(page)).toEqual([]);
  await page.setViewportSize({ width: 1280, height: 800 });
  await button(page, "Save").first().click();
  await page.getByText("Saved", { exact: true }).waitFor();

  await page.getByRole("link", { name: "Back to chat" }).click();
  await page.getByRole("link", { name: /legal/ }).first().click();
  await openDetails(page, "Settings");
  const allowed = details(page).getByRole("switch", { name: "Allow the language model" });
  await expect(allowed).toBeChecked();
  await allowed.click();
  await expect(allowed).not.toBeChecked();
  expect(await admin.api.getRoomModel(roomId)).toEqual({ allowed: false });
  await checkScreen(page, "model-room-switch");
});
