import { MemoryTokenStore, Session } from "@kodama/client";
import { button, message, searchField } from "../src/browser.js";
import { rows } from "../src/inbox.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { eventually, expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const AIKO = { username: "aiko", password: "kodama-demo" };
const ANSWERS = [
  ["crashes", "The crash rate went up"],
  ["when do we launch", "We launch 2.0 on Thursday"],
  ["GPX elevation", "no elevation data"],
] as const;

const open = visitors();
let server: KodamaServer;

test.beforeAll(async () => {
  server = await KodamaServer.start("--demo");
  const session = new Session({ baseUrl: server.url, store: new MemoryTokenStore() });
  // The server is ready before the demo data is complete and indexed.
  await eventually(() => session.login(AIKO));
  await eventually(async () => {
    for (const [, answer] of ANSWERS) {
      expect((await session.api.search(`"${answer}"`)).messages).not.toEqual([]);
    }
  });
});
test.afterAll(() => server?.close());

for (const [query, answer] of ANSWERS) {
  test(`${query} finds its answer among the first ten results`, async () => {
    const page = await open(AIKO, `/search#q=${encodeURIComponent(query)}`, {
      baseURL: server.url,
    });
    const hit = rows(page).filter({ hasText: answer });

    await hit.locator("mark").first().waitFor();
    expect((await rows(page).allTextContents()).slice(0, 10).join()).toContain(answer);
    await hit.click();
    await message(page, answer).waitFor();
    await checkScreen(page, "search-close-matches");
  });
}

test("from:me finds one's own messages, not those of Mei", async () => {
  const page = await open(AIKO, "/search", { baseURL: server.url });

  await button(page, "From me").click();
  await rows(page).first().waitFor();

  await expect(searchField(page)).toHaveValue("from:me ");
  await expect(rows(page).filter({ hasNotText: "Aiko Mori" })).toHaveCount(0);
});
