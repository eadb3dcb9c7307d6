import type { Page } from "@playwright/test";

/** The rendered rows of the inbox or of Later. */
export function rows(page: Page) {
  return page.locator("a[data-row]");
}

/** Opens the conversation of the row that contains a text. */
export async function openRow(page: Page, text: string): Promise<void> {
  await rows(page)
    .filter({ hasText: text })
    .click({ position: { x: 20, y: 20 } });
}
