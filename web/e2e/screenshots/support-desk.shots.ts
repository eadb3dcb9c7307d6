import { join } from "node:path";
import type { Page } from "@playwright/test";
import { button, composer, message, settled, Visitor } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { SupportDesk } from "../src/support-desk.js";
import { onTestFinished, test } from "../src/test.js";

async function say(page: Page, text: string): Promise<void> {
  await settled(composer(page)).fill(text);
  await composer(page).press("Enter");
}

test("the support desk example", async () => {
  const [desk, browser] = await Promise.all([SupportDesk.start(), launchFullBrowser()]);
  onTestFinished(() => desk.close());
  onTestFinished(() => browser.close());
  const visit = async (path: string) => {
    const viewport = { width: 1080, height: 640 };
    const { page } = await Visitor.openIn(browser, desk.app.url, { viewport });
    await page.goto(path);
    return page;
  };
  const [customer, agent] = [await visit("/customer/"), await visit("/agent-1/")];

  await button(customer, "Ask a question").click();
  await say(customer, "My invoice shows the wrong address.");
  await agent.getByRole("button", { name: "wrong address" }).click();
  await button(agent, "Take").click();
  await button(agent, "open").click();
  await say(agent, "Sorry about that. Shall we correct it together?");
  await message(customer, "Sorry").waitFor();
  await button(agent, "Offer a call").click();
  await button(customer, "Book").click();
  await agent.getByText("Booked").waitFor();

  await agent.screenshot({
    path: join(import.meta.dirname, "../../../docs/screenshots/support-desk.png"),
    animations: "disabled",
    caret: "hide",
  });
});
