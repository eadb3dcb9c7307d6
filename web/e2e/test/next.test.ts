import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { account, direct, sendMany, stored } from "../src/accounts.js";
import { composer, message, NEW_CONTEXT, settled, Visitor } from "../src/browser.js";
import { HostApp } from "../src/host-app.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const MANUAL = join(import.meta.dirname, "../../../docs/develop/react.md");
const NEXT = "node_modules/next/dist/bin/next";

for (const version of [15, 16]) {
  test(`the manual's example works in Next.js ${version}`, { tag: "@long" }, async () => {
    const { url } = sharedServer;
    const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
    const { roomId } = await direct(ann, ken);
    await sendMany(url, ann, roomId, ["**Hello**\n```js\nconst shown = 1;\n```"]);
    const app = await HostApp.copy(join(import.meta.dirname, "../src/next-app"));
    onTestFinished(() => app.close());
    const [, example = ""] = /```jsx\n(.*?)```/s.exec(await readFile(MANUAL, "utf8")) ?? [];
    const source = `"use client";\n${example.replace("https://chat.example.com", url)}`;
    await writeFile(join(app.folder, "app/Inbox.jsx"), source);
    await app.install(`next@${version}`);
    await app.run(process.execPath, NEXT, "build");
    await app.start([NEXT, "start", "--hostname", "127.0.0.1"], { CHAT_TOKEN: ken.token });

    const { page, consoleErrors } = await Visitor.open(app.url, NEW_CONTEXT);
    await page.goto("/");
    await page.getByRole("button", { name: "Ann" }).click();
    await page.locator("code span").getByText("const", { exact: true }).waitFor(); // by the package's worker
    await settled(composer(page)).fill("Hello to you");
    await composer(page).press("Enter");
    await message(page, "Hello to you").hover();
    await page.getByRole("toolbar").getByRole("button", { name: "More" }).click();
    await page.getByRole("menuitem").first().waitFor();

    await expect.poll(() => stored(ann, roomId)).toContain("Hello to you");
    expect(consoleErrors).toEqual([]);
  });
}
