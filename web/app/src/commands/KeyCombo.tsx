import { IS_APPLE } from "@kodama/ui";

const KEY_LABELS: Readonly<Record<string, string>> = {
  Mod: IS_APPLE ? "⌘" : "Ctrl",
  Alt: IS_APPLE ? "⌥" : "Alt",
  Shift: IS_APPLE ? "⇧" : "Shift",
  ArrowUp: "↑",
  ArrowDown: "↓",
  Escape: "Esc",
};

/** Shows a key combination in the notation of `SHORTCUTS` as key caps. */
export function KeyCombo({ press }: { readonly press: string }) {
  return (
    <span dir="ltr" className="flex gap-1">
      {press.split("+").map((key) => (
        <kbd
          key={key}
          translate="no"
          className="min-w-7 rounded-md border border-edge border-b-2 px-1.5 py-0.5 text-center font-sans text-xs font-semibold text-ink-soft"
        >
          {KEY_LABELS[key] ?? key}
        </kbd>
      ))}
    </span>
  );
}
