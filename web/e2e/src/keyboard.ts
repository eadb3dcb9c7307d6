import type { Locator } from "@playwright/test";

/** Focuses a message as a keyboard user, so that its letter keys apply. */
export async function navigateTo(message: Locator): Promise<void> {
  await message.press("F6");
  await message.blur(); // F6 has nowhere to go if a panel covers the other regions.
  await message.focus();
}
