import { join } from "node:path";
import { composer, message, Visitor } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { Marketplace } from "../src/marketplace.js";
import { onTestFinished, test } from "../src/test.js";

test("the marketplace example", async () => {
  const [shop, browser] = await Promise.all([Marketplace.create(), launchFullBrowser()]);
  onTestFinished(() => shop.close());
  onTestFinished(() => browser.close());
  await shop.start();
  const { page } = await Visitor.openIn(browser, shop.url, {
    viewport: { width: 1080, height: 640 },
  });
  await page.goto("/buyer/");
  await page.getByRole("button", { name: "Order 4711" }).click();
  for (const text of ["Is it dishwasher safe?", "Call me on 090-1234-5678"]) {
    await composer(page).fill(text);
    await composer(page).press("Enter");
    await message(page, text).waitFor();
  }
  await page.getByRole("alert").getByText("phone numbers").waitFor();
  await page.screenshot({
    path: join(import.meta.dirname, "../../../docs/screenshots/marketplace.png"),
    animations: "disabled",
    caret: "hide",
  });
});
