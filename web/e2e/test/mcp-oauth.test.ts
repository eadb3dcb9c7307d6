import { UnauthorizedError } from "@modelcontextprotocol/sdk/client/auth.js";
import type { Page } from "@playwright/test";
import { account, PASSWORD } from "../src/accounts.js";
import { authenticatorCode } from "../src/authenticator.js";
import { button, WITH_SERVICE_WORKER } from "../src/browser.js";
import { startIdentityProvider } from "../src/identity-provider.js";
import { requestAccess, startAssistantSite } from "../src/mcp-assistant.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const visit = visitors({ args: ["--ignore-certificate-errors"] });
let site: Awaited<ReturnType<typeof startAssistantSite>>;
let callback: string;
/** A server with a base path and single sign-on, which may download from the site. */
let nestedUrl: string;
let close: (() => Promise<unknown>) | undefined;

test.beforeAll(async () => {
  site = await startAssistantSite();
  callback = `${site.url}/callback`;
  const provider = await startIdentityProvider("mika");
  const environment = process.env;
  process.env = {
    ...environment,
    JDK_JAVA_OPTIONS: site.javaOptions,
    KODAMA_OPENID_COMPANY_ISSUER: provider.issuer,
    KODAMA_OPENID_COMPANY_CLIENT_ID: "kodama",
  };
  const server = await KodamaServer.start(
    "--http.base-path=/team/chat",
    "--outbound.allowed-networks=127.0.0.1",
  ).finally(() => {
    process.env = environment;
  });
  nestedUrl = `${server.url}/team/chat`;
  close = () => Promise.all([server.close(), provider.close(), site.close()]);
});
test.afterAll(() => close?.());

/** Presses a button of the consent page, and returns the query that the assistant receives. */
async function decide(page: Page, choice: "Allow" | "Deny"): Promise<URLSearchParams> {
  await button(page, choice).click();
  await page.waitForURL(({ href }) => href.startsWith(callback));
  return new URL(page.url()).searchParams;
}

test("connects after a two-factor sign-in, refreshes, and ends when the user removes it", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Notes", memberIds: [] });
  const { ticket, secret } = await ann.api.access.prepareTwoFactor(PASSWORD);
  const [recoveryCode = ""] = await ann.api.access.enableTwoFactor(
    ticket,
    authenticatorCode(secret),
  );
  const { saved, finish } = await requestAccess(url, callback);

  const page = await visit(null, saved.url);
  await page.locator("input[name=username]").fill(ann.username);
  await page.locator("input[name=password]").fill(PASSWORD);
  await button(page, "Sign in").click();
  await page.getByLabel("Code").fill(recoveryCode);
  await button(page, "Sign in").click();
  await page.getByText("An app on this device").waitFor();
  const client = await finish(await decide(page, "Allow"));

  const refreshToken = saved.tokens?.refresh_token;
  Object.assign(saved.tokens ?? {}, { access_token: "expired" });
  await client.callTool({ name: "send_message", arguments: { room_id: roomId, content: "Hello" } });
  expect(saved.tokens?.refresh_token).not.toBe(refreshToken);
  expect(JSON.stringify(await ann.api.messages(roomId))).toContain("Hello");

  await page.goto("/settings");
  await button(page, "AI assistants (MCP)").click();
  const grant = page.getByRole("listitem").filter({ hasText: "Read and write · 127.0.0.1" });
  await grant.waitFor();
  await checkScreen(page, "mcp-grants");
  await button(grant, "Remove").click();
  await button(page.getByRole("dialog", { name: /^Remove/ }), "Remove").click();
  await page.getByRole("dialog", { name: /^Remove/ }).waitFor({ state: "detached" });
  await grant.waitFor({ state: "detached" });
  await expect(client.listTools()).rejects.toThrow(UnauthorizedError);
});

test("limits a public client to reading if the user chooses so", async () => {
  const { saved, finish } = await requestAccess(url, callback, {
    metadata: { token_endpoint_auth_method: "none" },
  });
  const page = await visit(await account(url, "Ann"), saved.url);

  await page.getByLabel("Read only").check();
  const client = await finish(await decide(page, "Allow"));

  expect(saved.tokens?.scope).toBe("read");
  expect(await client.callTool({ name: "list_conversations" })).toMatchObject({ isError: false });
  await expect(client.callTool({ name: "send_message" })).rejects.toMatchObject({ code: 403 });
});

test("shows the name as text and the redirect host, and forbids framing", async () => {
  const { saved } = await requestAccess(url, "https://assistant.example/callback", {
    metadata: { client_name: "<b>Desk</b>" },
  });
  const page = await visit(await account(url, "Ann"), saved.url);

  await page.getByRole("heading", { name: "<b>Desk</b>" }).waitFor();
  await page.getByText("assistant.example").waitFor();
  await checkScreen(page, "mcp-consent");
  const { headers } = await fetch(saved.url, { headers: { Accept: "text/html" } });
  expect(headers.get("Content-Security-Policy")).toContain("frame-ancestors 'none'");
});

test("grants nothing on a denial or an invalid request", async () => {
  const ann = await account(url, "Ann");
  const { saved } = await requestAccess(url, callback);
  const page = await visit(ann, saved.url);
  expect((await decide(page, "Deny")).get("error")).toBe("access_denied");

  await page.goto(saved.url.replace("callback", "other"));
  await page.getByText("redirect_uri is not registered").waitFor();
  await expect(page.getByRole("link")).toHaveCount(0);

  await page.goto(saved.url.replace("method=S256", "method=plain"));
  await page.getByText("PKCE is required").waitFor();
  await checkScreen(page, "mcp-invalid");
  await page.getByRole("link", { name: "Return to 127.0.0.1" }).click();
  await page.waitForURL(/error=invalid_request/);
  expect(await ann.api.mcpClients()).toEqual([]);
});

test("connects with a metadata document and single sign-on, in a popup, under a base path", async () => {
  await account(nestedUrl, "Administrator");
  const { saved, finish } = await requestAccess(nestedUrl, callback, {
    clientMetadataUrl: `${site.url}/client.json`,
  });
  const opener = await visit(null, `${nestedUrl}/`, WITH_SERVICE_WORKER);
  await opener.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await opener.goto(site.url);
  const [page] = await Promise.all([
    opener.waitForEvent("popup"),
    opener.evaluate((target) => void open(target), saved.url),
  ]);

  await button(page, "Sign in with company").click();
  await button(page, "Create account").click();
  await page.getByRole("heading", { name: "Published Desk" }).waitFor();
  await page.getByText("Published by").waitFor();
  const query = await decide(page, "Allow");

  expect(query.get("iss")).toBe(nestedUrl);
  expect(await page.evaluate(() => window.opener !== null)).toBe(true);
  expect((await (await finish(query)).listTools()).tools.map(({ name }) => name)).toContain(
    "send_message",
  );
  expect(site.requested.filter((path) => path === "/client.json")).toHaveLength(1);
});

test("is discovered behind a proxy that forwards only the base path", async () => {
  const { saved } = await requestAccess(nestedUrl, callback, {
    fetch: async (target, init) =>
      String(target).startsWith(nestedUrl)
        ? fetch(target, init)
        : new Response(null, { status: 404 }),
  });

  expect(saved.url).toContain(`${nestedUrl}/oauth/authorize?`);
});
