/**
 * Whether the device is assumed to have a physical keyboard, with or without a mouse. On other
 * devices, focusing a field opens the on-screen keyboard.
 */
export function hasKeyboard(): boolean {
  return !matchMedia("(pointer: coarse)").matches;
}

/** Focuses the composer, or the main region if that would open an on-screen keyboard. */
export function focusPage(): void {
  const main = document.getElementById("main");
  const area = hasKeyboard()
    ? main?.querySelector<HTMLElement>("textarea:not([data-control])")
    : null;
  (area ?? main)?.focus();
}

/**
 * Focuses the composer of the conversation that contains a field, before that field is removed.
 */
export function focusComposer(field: Element | null): void {
  const log = field?.closest("[role=log]");
  for (let part = log?.parentElement; part && hasKeyboard(); part = part.parentElement) {
    const area = [...part.querySelectorAll("textarea")].find((element) => !log?.contains(element));
    if (area) {
      area.focus();
      return;
    }
  }
  document.getElementById("main")?.focus();
}
