import type { Shortcut } from "@kodama/client";

/** The name of a shortcut, and of the bot that receives it. */
export function ShortcutLabel({ shortcut }: { readonly shortcut: Shortcut }) {
  return (
    <span title={shortcut.description} className="flex max-w-80 min-w-0 items-baseline gap-2">
      <bdi className="truncate">{shortcut.name}</bdi>
      <bdi translate="no" className="max-w-32 shrink-0 truncate text-xs text-ink-faint">
        {shortcut.botName}
      </bdi>
    </span>
  );
}
