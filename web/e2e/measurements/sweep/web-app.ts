// Performs the `web` steps of `./kodama bench sweep` in Chromium. A step ends with the first frame
// in which its selector matches a visible element, and nothing on the page is loading.
import { chromium } from "@playwright/test";
import { chromiumPath } from "../../src/executables.ts";
import { baseUrl, type Step, serve } from "./serve.ts";

/** A page that matches no step's selector. */
const NEUTRAL = { path: "/start", ready: "main" };
const TIMEOUT_MS = 15_000;
/** The pace of a fast user. */
const PAUSE_MS = 200;

const browser = await chromium.launch({ executablePath: chromiumPath() });
const page = await browser.newPage({ baseURL: baseUrl, locale: "en-GB" });

/** Runs in the page. Without a path, it measures from the start of the page load. */
function timeToPaint(options: { path?: string; ready: string; timeout: number }): Promise<number> {
  const shows = (selector: string) =>
    [...document.querySelectorAll(selector)].some((element) => element.checkVisibility());
  const start = options.path ? performance.now() : 0;
  if (options.path) {
    history.pushState(null, "", options.path);
    dispatchEvent(new PopStateEvent("popstate"));
  }
  return new Promise((resolve, reject) => {
    const check = () => {
      if (shows(options.ready) && !shows("[aria-busy=true]")) {
        setTimeout(() => resolve(performance.now() - start));
      } else if (performance.now() - start > options.timeout) {
        reject(new Error(`${options.ready} did not appear in ${document.body.textContent}`));
      } else {
        requestAnimationFrame(check);
      }
    };
    requestAnimationFrame(check);
  });
}

async function signIn(password: string): Promise<void> {
  await page.goto("/");
  await page.locator("input[name=username]").fill("user1");
  await page.locator("input[name=password]").fill(password);
  await page.locator("button[type=submit]").click();
  await page.locator("input[name=password]").waitFor({ state: "detached" });
}

async function perform({ operation, argument, token }: Step): Promise<number> {
  if (page.url() === "about:blank") {
    await signIn(token);
  }
  const [path = "", ...selector] = argument.split(" ");
  const ready = selector.join(" ");
  await page.evaluate(timeToPaint, { ...NEUTRAL, timeout: TIMEOUT_MS });
  await page.waitForTimeout(PAUSE_MS);
  if (operation === "load") {
    await page.goto(path, { waitUntil: "commit" });
    return page.evaluate(timeToPaint, { ready, timeout: TIMEOUT_MS });
  }
  return page.evaluate(timeToPaint, { path, ready, timeout: TIMEOUT_MS });
}

await serve(perform);
await browser.close();
