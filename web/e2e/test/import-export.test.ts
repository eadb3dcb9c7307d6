import { registeredInBrowser } from "../src/accounts.js";
import { Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { openAdminPage } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const CONVERSATION =
  "[LINE] Chat history with Yuzu\n\nMon, 05/11/2026\n9:02PM\tYuzu\tHi\n9:03PM\tMaru\tHello\n";

const url = sharedServer.url;

test("exports all conversations with progress, then previews an import and runs it", async () => {
  const here = await Visitor.open(url, WITH_SERVICE_WORKER);
  const { page } = here;
  await here.openSignedIn(
    await registeredInBrowser(url, sharedServer.admin),
    "/manage/import-export/export",
  );
  await page.getByRole("radio", { name: "HTML" }).click();

  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Export all" }).click(),
  ]);

  expect(download.suggestedFilename()).toBe("kodama-html.zip");
  expect(await download.failure()).toBeNull();
  await page.getByText("Export complete").waitFor();
  await openAdminPage(page, "Compliance");
  const told = page.getByText("All conversations exported").and(page.locator(":not(option)"));
  await told.first().waitFor();

  await openAdminPage(page, "Import and export");

  const choosing = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Choose a file" }).click();
  const file = { name: "talk.txt", mimeType: "text/plain", buffer: Buffer.from(CONVERSATION) };
  await (await choosing).setFiles(file);
  await page.getByText("Import preview:").waitFor();
  await page.getByRole("row", { name: "Messages 2 2 0 0 0" }).waitFor();

  await page.getByRole("button", { name: "Import now" }).click();
  await page.getByText("Import complete.").waitFor();
});
