/**
 * Whether there is a keyboard that is always there, with a mouse or without one; elsewhere a field with the
 * focus brings one up.
 */
export function hasKeyboard(): boolean {
  return !matchMedia("(pointer: coarse)").matches;
}

/** Where writing begins on the page, or the page itself where a keyboard would cover half of it. */
export function focusPage(): void {
  const main = document.getElementById("main");
  const area = hasKeyboard() ? main?.querySelector("textarea") : null;
  (area ?? main)?.focus();
}

/** Where the next message is written in the talk that a message stands in, as a field in the message goes away. */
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
