import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { violations } from "./axe.js";
import { expect } from "./test.js";

/**
 * Returns the elements that overflow the screen without being clipped or scrollable, or that wrap
 * where they must not.
 */
export function overflowing(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const cut = (element: Element) => {
      for (let at = element.parentElement; at && at !== document.body; at = at.parentElement) {
        if (at.role !== "log" && getComputedStyle(at).overflowX !== "visible") {
          return true;
        }
      }
      return false;
    };
    // The content of a hidden pane is not laid out again when the window's width changes.
    const rendered = [...document.body.querySelectorAll("*")].filter((it) => it.checkVisibility());
    const wide = rendered.filter((element) => {
      const { left, right } = element.getBoundingClientRect();
      return (document.dir === "rtl" ? -left : right - window.innerWidth) > 1 && !cut(element);
    });
    const page = document.documentElement;
    const broken = rendered.filter((it) => it instanceof HTMLTimeElement && it.offsetHeight > 24);
    return [
      ...broken.map((element) => `a time on several lines: ${element.textContent}`),
      ...(page.scrollWidth > page.clientWidth ? [`the page: ${page.scrollWidth}`] : []),
      ...wide.map((element) => element.outerHTML.slice(0, 200)),
    ];
  });
}

/**
 * Returns the controls whose text does not fit, and the containers that cut off their content without
 * an ellipsis or that unintentionally scroll sideways.
 */
export function clipped(page: Page): Promise<readonly string[]> {
  return page.evaluate(() =>
    [
      ...document.body.querySelectorAll(
        "*:not(input, select, [data-message-input], textarea, .overflow-x-auto, .sr-only)",
      ),
    ]
      .filter((element) => element.checkVisibility())
      // Inline and visually hidden elements have no width to exceed.
      .filter((element) => element.clientWidth > 1 && element.scrollWidth > element.clientWidth + 2)
      .filter((element) => {
        const { overflowX, textOverflow } = getComputedStyle(element);
        return overflowX === "visible"
          ? element.matches("a, button, label, h1, h2, h3, p") && element.textContent !== ""
          : textOverflow !== "ellipsis";
      })
      .map((element) => `${element.textContent.slice(0, 40)} (${element.className})`),
  );
}

/**
 * Checks the current screen with axe, and for overflow in both languages at a phone's and a desktop's
 * width. Saves screenshots if `PICTURES` names a folder. Ends in English at the desktop's width.
 */
export async function checkScreen(page: Page, name: string): Promise<void> {
  const folder = process.env["PICTURES"];
  expect(await violations(page, name)).toEqual([]);
  // Each step changes only the width or only the language.
  for (const [width, language] of [
    [390, "en"],
    [390, "ja"],
    [1280, "ja"],
    [1280, "en"],
  ] as const) {
    await page.setViewportSize({ width, height: 800 });
    await page.evaluate(
      (newValue) =>
        dispatchEvent(new StorageEvent("storage", { key: "kodama.language", newValue })),
      language,
    );
    await page.locator(`html[lang=${language}]`).waitFor({ state: "attached" });
    await expect.poll(() => overflowing(page), { message: name }).toEqual([]);
    if (folder) {
      await page.screenshot({ path: join(folder, `${name}-${width}-${language}.png`) });
    }
  }
}

/** Opens a page of the Administration area from its navigation, and then one of its tabs. */
export async function openAdminPage(page: Page, name: string, tab?: string): Promise<void> {
  const link = (within: string, name: string) =>
    page
      .getByRole("navigation", { name: within, exact: true })
      .getByRole("link", { name, exact: true });
  await link("Administration", name).click();
  if (tab !== undefined) {
    await link(name, tab).click();
  }
}

/** Opens each tab of each page of the Administration area, and yields once it has loaded. */
export async function* adminSections(page: Page): AsyncGenerator<string> {
  await page.goto("/manage");
  const links = page.getByRole("navigation", { name: "Administration" }).locator("li a");
  await links.first().waitFor();
  for (const [index, name] of (await links.allTextContents()).entries()) {
    await links.nth(index).click();
    await page.getByRole("heading", { name, level: 1 }).waitFor();
    const tabs = page.getByRole("navigation", { name, exact: true }).getByRole("link");
    const [, ...others] = await tabs.allTextContents();
    for (const [position, title] of [name, ...others].entries()) {
      if (position > 0) {
        await tabs.nth(position).click();
      }
      await page.waitForFunction(
        () => !document.querySelector("main :is([aria-busy=true], .animate-spin)"),
      );
      // `overflowing` ignores the content of a scrolling element.
      const content = page.locator("main [data-scroller]");
      expect.soft(await content.evaluate((it) => it.scrollWidth - it.clientWidth), title).toBe(0);
      yield `Administration > ${title}`;
    }
    if ((await links.count()) === 0) {
      await page.getByRole("link", { name: "Back to Administration" }).click();
    }
  }
}

/** Waits until an image has loaded. */
export function expectLoaded(image: Locator): Promise<void> {
  return expect
    .poll(() => image.evaluate((element: HTMLImageElement) => element.naturalWidth))
    .toBeGreaterThan(0);
}
