import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from "vitest";
import { type Account, account } from "../src/accounts.js";
import { button, Visitor } from "../src/browser.js";
import { missingPrograms } from "../src/executables.js";
import { launchChromium } from "../src/network/browsers.js";
import { type CoturnOptions, RELAY_FLAGS, RELAY_PORT, startCoturn } from "../src/network/coturn.js";
import { Network } from "../src/network/network.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { visitors } from "../src/visitors.js";

const open = visitors();
let server: KodamaServer;
let admin: Account;

beforeAll(async () => {
  server = await KodamaServer.start(...RELAY_FLAGS);
  admin = await account(server.url, "Ada");
});
afterAll(() => server.close());

const openTab = (page: Page, name: string) => page.getByRole("radio", { name }).click();

/** Runs the relay test and expects one result for each pattern. */
async function expectResults(page: Page, ...patterns: RegExp[]): Promise<void> {
  await openTab(page, "Calls");
  await button(page, "Test relay").click();
  const results = page.getByRole("list", { name: "Test results" });
  await results.waitFor({ timeout: 90_000 });
  expect(await results.getByRole("listitem").allTextContents()).toEqual(
    patterns.map((pattern) => expect.stringMatching(pattern)),
  );
}

test("an administrator sets and removes the meeting link template", async () => {
  const page = await open(admin, "/manage", { baseURL: server.url });
  const field = page.getByLabel("Meeting link template");
  const save = async (template: string, response: string) => {
    await field.fill(template);
    await field.press("Enter");
    await page.getByText(response).waitFor();
  };
  await openTab(page, "Calls");
  await save("https://meet.example.com/", "and contains {id}.");
  await save("https://meet.example.com/{id}", "Meeting links are on.");
  expect((await admin.api.server()).meetings).toBe(true);

  await openTab(page, "Audit log");
  await page.getByText("Meeting link template: https://meet.example.com/{id}").waitFor();
  await openTab(page, "Calls");
  expect(await field.inputValue()).toBe("https://meet.example.com/{id}");
  await save("", "Meeting links are off.");
  expect((await admin.api.server()).meetings).toBeUndefined();
});

test("without a relay, the test explains how to set one up", async () => {
  const page = await open({ username: inject("admin") }, "/manage");
  await expectResults(page, /No relay is configured.*calls\.turn-urls/);
  await checkScreen(page, "relay-off");
});

describe.skipIf(missingPrograms("namespaces", "coturn").length > 0)("the relay test", () => {
  async function openBehindNat(options: CoturnOptions) {
    const network = await Network.create();
    onTestFinished(() => network.close());
    await network.publish(server.url);
    const relay = await startCoturn(network, options);
    const lan = await network.addLan();
    const browser = await launchChromium(lan.computer);
    onTestFinished(() => browser.close());
    const visitor = await Visitor.openIn(browser, server.url);
    onTestFinished(() => expect(visitor.consoleErrors).toEqual([]));
    await visitor.openSignedIn(admin, "/manage");
    return { page: visitor.page, relay, lan };
  }

  test("passes data through a relay that has only its listening port forwarded", async () => {
    const { page } = await openBehindNat({ behindNat: true });
    await expectResults(page, /Data passed/, /Data passed.*=tcp/);
    await checkScreen(page, "relay-working");
  });

  test("explains a wrong secret", async () => {
    const { page } = await openBehindNat({ secret: "another-secret" });
    const rejected = /rejected the credentials.*401.*calls\.turn-secret.*clocks/;
    await expectResults(page, rejected, rejected);
  });

  test("explains an exhausted quota and a refused connection", async () => {
    const { page, relay } = await openBehindNat({ flags: ["--user-quota=1"] });
    await relay.run(`nft 'table ip firewall {
      chain input { type filter hook input priority 0; tcp dport ${RELAY_PORT} reject with tcp reset; }
    }'`);
    await expectResults(page, /no capacity left.*486/, /unreachable.*=tcp/);
  });

  test("distinguishes a blocked listening port from blocked relay ports", async () => {
    const { page, relay, lan } = await openBehindNat({});
    await lan.block("udp");
    await relay.run(`nft 'table ip firewall {
      chain input { type filter hook input priority 0; udp dport 49152-65535 drop; }
    }'`);
    await expectResults(page, /unreachable/, /relay ports are blocked.*=tcp/);
    await checkScreen(page, "relay-blocked");
  });
});
