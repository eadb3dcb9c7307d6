import { AlignLeft, Table2, X } from "lucide-react";
import { useT } from "../../i18n/i18n";
import { IconButton } from "../../ui/Button";
import type { PastedBlock } from "./paste";

/**
 * Pasted tables and long texts that are sent below the message. Each can be moved back into the
 * input.
 */
export default function PastedBlocks({
  blocks,
  onMoveToInput,
  onRemove,
}: {
  readonly blocks: readonly PastedBlock[];
  readonly onMoveToInput: (block: PastedBlock) => void;
  readonly onRemove: (block: PastedBlock) => void;
}) {
  const t = useT();
  return (
    <ul className="flex flex-wrap gap-2 p-2 pb-0">
      {blocks.map((block, index) => {
        const { rows, text } = block;
        const Icon = rows ? Table2 : AlignLeft;
        return (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: the same may be pasted twice
            key={index}
            className="flex max-w-full items-center gap-2.5 rounded-lg bg-wash p-1.5"
          >
            <span
              aria-hidden="true"
              className="flex size-9 shrink-0 items-center justify-center rounded-md bg-raise text-ink-soft"
            >
              <Icon size={18} />
            </span>
            <span className="flex min-w-0 flex-col items-start text-fine leading-snug">
              <span className="font-semibold">
                {rows
                  ? t("composer.table", { columns: rows[0]?.length ?? 0, rows: rows.length })
                  : t("composer.text", { count: text.trim().split("\n").length })}
              </span>
              <button
                type="button"
                onClick={() => onMoveToInput(block)}
                className="min-h-6 text-ink-soft underline decoration-dotted underline-offset-3 hover:text-ink"
              >
                {t("composer.asText")}
              </button>
            </span>
            <IconButton
              label={rows ? t("composer.table.remove") : t("composer.text.remove")}
              onClick={() => onRemove(block)}
            >
              <X size={16} aria-hidden="true" />
            </IconButton>
          </li>
        );
      })}
    </ul>
  );
}
