import { account, direct, sendMany } from "../src/accounts.js";
import { openSearch, searchField, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

test("searches pasted multi-line text of any length, with US time formats", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const command = "tar -xzf seeds.tgz\nerror in: seeds -v";
  const log = Array.from({ length: 80 }, (_, i) => `cc -o step${i} failed`).join("\n");
  await sendMany(url, ken, roomId, [command, log]);
  await expect.poll(async () => (await ann.api.search("step79")).messages.length).toBe(1);
  const visitor = await Visitor.open(url, { locale: "en-US" });
  const { page } = visitor;
  await visitor.openSignedIn(ann);
  const hits = page.getByRole("region", { name: "Messages" }).getByRole("listitem");
  await openSearch(page);
  const filters = page.getByRole("group", { name: "Filters" });
  await filters.waitFor();

  await searchField(page).fill(command);
  await hits.locator("mark").getByText("tar -xzf seeds.tgz error in: seeds -v").waitFor();
  await expect(filters.getByRole("button", { pressed: true })).toHaveCount(0);
  await expect(hits.locator("time")).toHaveAttribute("title", / \d+, \d{4}.*\s[AP]M$/u);

  await searchField(page).fill(log);
  await page.getByText("Only its first 1,000 characters").waitFor();
  await hits.locator("mark").getByText("cc -o step0 failed").waitFor();
  await expect.poll(() => searchField(page).inputValue()).toHaveLength(log.length);
  expect(visitor.consoleErrors).toEqual([]);
});
