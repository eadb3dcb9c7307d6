import { cx, SHORTCUTS } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import type { ListKeys } from "./keys";

export interface KeyHint {
  readonly names: readonly (keyof ListKeys)[];
  readonly label: string;
}

/** The footer of the list. While the focus is in the conversation, it shows only the key that leaves it. */
export function KeyHints({
  hints,
  hasConversation,
}: {
  readonly hints: readonly KeyHint[];
  readonly hasConversation: boolean;
}) {
  const t = useT();
  const keyOf = (name: string) => SHORTCUTS.find((item) => item.name === name)?.keys[0] ?? "";
  return (
    <div className="grid shrink-0 border-t border-line px-3 py-1.5 text-[0.6875rem] text-ink-soft *:col-start-1 *:row-start-1 max-md:hidden pointer-coarse:hidden print:hidden">
      <p
        className={cx(
          "flex flex-wrap gap-x-2.5 gap-y-1",
          hasConversation && "invisible group-focus-within/list:visible",
        )}
      >
        {hints.map(({ names, label }) => (
          <Hint key={label} keys={names.map(keyOf)} label={label} />
        ))}
      </p>
      <p className={cx("flex group-focus-within/list:invisible", !hasConversation && "invisible")}>
        <Hint keys={["Esc"]} label={t("list.back")} />
      </p>
    </div>
  );
}

function Hint({ keys, label }: { readonly keys: readonly string[]; readonly label: string }) {
  return (
    <span className="flex items-center gap-1">
      {keys.map((key) => (
        <kbd
          key={key}
          translate="no"
          className="min-w-4.5 rounded-sm border border-line-strong px-0.5 text-center font-sans leading-4 font-semibold"
        >
          {key}
        </kbd>
      ))}
      <span>{label}</span>
    </span>
  );
}
