import { account, PASSWORD } from "../src/accounts.js";
import { button, chooseFromMenu, closeDialog, sidebar } from "../src/browser.js";
import { skipIfMissing } from "../src/executables.js";
import { BASE_DN, startOpenLdap } from "../src/openldap.js";
import { freePort } from "../src/ports.js";
import { checkScreen, openAdminPage } from "../src/screens.js";
import { API_KEY, KodamaServer } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors();

const person = (uid: string, mail: string) =>
  `dn: uid=${uid},${BASE_DN}\nobjectClass: inetOrgPerson\ncn: ${uid}\nsn: ${uid}\nmail: ${mail}\nuserPassword: ${PASSWORD}`;

test("without LDAP, the directory page shows a SCIM URL that works", async () => {
  const page = await open({ username: sharedServer.admin }, "/manage/sign-in/directory");
  await page.getByText("LDAP is not set up.").waitFor();
  await checkScreen(page, "directory-off");
  const base = await page.getByLabel("SCIM base URL").inputValue();
  const response = await fetch(`${base}/Users?count=1`, {
    headers: { Authorization: `Bearer ${API_KEY}` },
  });
  expect(await response.json()).toMatchObject({
    schemas: ["urn:ietf:params:scim:api:messages:2.0:ListResponse"],
  });
});

test("an administrator tests LDAP, syncs, and forces a sync that has stopped", async () => {
  skipIfMissing("slapd");
  const port = await freePort();
  const stop = await startOpenLdap(port, [
    person("ken sato", "ken@example.com"),
    person("mei", "office@example.com"),
    person("ren", "office@example.com"),
    `dn: cn=Sales,${BASE_DN}\nobjectClass: groupOfNames\nmember: uid=ken sato,${BASE_DN}`,
  ]);
  onTestFinished(stop);
  const server = await KodamaServer.start(
    `--ldap.url=ldap://127.0.0.1:${port}`,
    `--ldap.base-dn=${BASE_DN}`,
    `--ldap.groups.base-dn=${BASE_DN}`,
    "--ldap.start-tls=false",
    "--ldap.sync.interval=0s",
  );
  onTestFinished(() => server.close());
  const options = { baseURL: server.url };
  const admin = await account(server.url, "Ada");
  const page = await open(admin, "/manage", options);
  const lastSync = page.getByRole("region", { name: "Last sync" });
  await openAdminPage(page, "Sign-in", "Directory");
  await button(page, "Test connection").click();
  await page.getByText("Group search").waitFor();
  await button(page, "Dry run").click();
  await page.getByText("Users: 3 created").waitFor();
  expect((await admin.api.admin.people()).users).toHaveLength(1);
  await button(page, "Sync now").click();
  await lastSync.getByText("Problems").click();
  await lastSync.getByText(/^uid=/).first().waitFor();
  await checkScreen(page, "directory-synced");

  const ken = await open(null, "/", options);
  await ken.getByLabel("Username").pressSequentially("ken sato");
  await ken.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await button(ken, "Sign in").click();
  await sidebar(ken).waitFor();
  await openAdminPage(page, "Users", "User groups");
  await chooseFromMenu(page, "Actions for Sales", "Members");
  await page.getByText("ken sato").waitFor();
  await expect(button(page, "Remove")).toHaveCount(0);
  await checkScreen(page, "directory-group");
  await closeDialog(page);

  await stop();
  await openAdminPage(page, "Sign-in", "Directory");
  await button(page, "Test connection").click();
  await page.getByRole("img", { name: "Failed" }).waitFor();
  onTestFinished(await startOpenLdap(port, [person("noor", "noor@example.com")]));
  await button(page, "Sync now").click();
  await lastSync.getByText("Stopped", { exact: true }).waitFor();
  await checkScreen(page, "directory-stopped");
  await button(page, "Force sync").click();
  await page.getByText("found 3 users to deactivate").waitFor();
  await closeDialog(page, "Force sync");
  await lastSync.getByText("Completed").waitFor();
  await button(ken, "Sign in").waitFor();
});
