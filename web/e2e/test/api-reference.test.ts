import { sharedBrowser } from "../src/chromium.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

test("the API reference renders and sends requests without contacting another host", async () => {
  const url = sharedServer.url;
  const browser = await sharedBrowser();
  const page = await browser.newPage({ baseURL: url });
  page.setDefaultTimeout(60_000);
  const requests: string[] = [];
  const errors: string[] = [];
  // The console reports requests that the Content Security Policy blocks.
  page.on("console", (line) => line.type() === "error" && errors.push(line.text()));
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("request", (request) => requests.push(request.url()));

  await page.goto("/api-docs");
  // Role queries are scoped, because they are slow on a page of this size.
  await page.locator(".info").getByRole("heading", { name: "Kodama HTTP API" }).waitFor();
  await page.locator(".opblock-get [data-path='/server']").click();
  await page.locator(".opblock.is-open [data-code='503']").getByText('"busy"').waitFor();
  await page.locator(".opblock.is-open").getByRole("button", { name: "Try it out" }).click();
  await page.locator(".opblock.is-open").getByRole("button", { name: "Execute" }).click();
  await page.locator(".live-responses-table").getByText("200", { exact: true }).waitFor();

  expect(requests).toContain(`${url}/api/v1/server`);
  const foreign = requests.filter((one) => one.startsWith("http") && !one.startsWith(`${url}/`));
  expect(foreign).toEqual([]);
  expect(errors).toEqual([]);
});
