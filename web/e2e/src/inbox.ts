import type { Page } from "playwright-core";

/** The rendered cards of the inbox. */
export function cards(page: Page) {
  return page.locator("#main [role=group][id^=card-]");
}

/** Opens the room or thread of the card that contains a text in the side panel. */
export async function showContext(page: Page, text: string): Promise<void> {
  await cards(page).filter({ hasText: text }).getByRole("button", { name: "Show context" }).click();
}
