import type { KeyboardEvent } from "react";
import { create } from "zustand";
import { readStorage, writeStorage } from "../../../browser/storage";
import { FORMAT_SHORTCUTS, type FormatShortcut, IS_APPLE, keyComboOf } from "../../../ui/shortcuts";

const KEY = "kodama.toolbar";

/** Whether message inputs show the formatting toolbar in this browser. */
export const useToolbar = create(() => readStorage(KEY) !== null);

export function toggleToolbar(): void {
  useToolbar.setState((isShown) => !isShown);
  writeStorage(KEY, useToolbar.getState() ? "1" : null);
}

let formatter: typeof import("./applyFormat") | undefined;

/** Applies a formatting shortcut. Returns false for any other key. */
export function handleFormatKey(event: KeyboardEvent<HTMLTextAreaElement>): boolean {
  // On a Mac, Ctrl+B and Ctrl+E move the caret. AltGr reports Ctrl and Alt.
  if (!(IS_APPLE ? event.metaKey : event.ctrlKey) || event.altKey) {
    return false;
  }
  const { currentTarget: area, code, key, shiftKey } = event;
  // Shift and a digit types a symbol that depends on the layout. Mod+/ is another shortcut.
  const press =
    shiftKey && code.startsWith("Digit") && key !== "/"
      ? `Mod+Shift+${code.at(-1)}`
      : keyComboOf(event.nativeEvent);
  const format = (Object.keys(FORMAT_SHORTCUTS) as FormatShortcut[]).find(
    (name) => FORMAT_SHORTCUTS[name] === press,
  );
  if (!format || (format === "link" && area.selectionStart === area.selectionEnd)) {
    return false;
  }
  if (formatter) {
    formatter.applyFormat(area, format);
  } else {
    const { value, selectionStart } = area;
    import("./applyFormat").then(
      (loaded) => {
        formatter = loaded;
        loaded.applyFormatLate(area, format, value, selectionStart);
      },
      () => undefined, // The text stays unchanged while offline.
    );
  }
  return true;
}
