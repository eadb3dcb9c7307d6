import { type RefObject, useEffect, useEffectEvent, useState } from "react";
import { useT } from "../../../i18n/i18n";
import { sanitizeText } from "../../drafts/sanitize";
import type { Draft } from "../content";
import { endsInCodeBlock } from "../format/continueList";
import { insertText } from "../insertText";
import { htmlToMarkdown } from "./htmlToMarkdown";

/** Longer content does not fit in a message, and converting it would block the page. */
const MAX_TEXT = 32_768;
const MAX_HTML = 2_000_000;

/** A paste whose plain text is already in the draft. */
export interface Paste {
  readonly plain: string;
  readonly html: string;
  /** The offset in the input, or undefined if it became a tile. */
  readonly at: number | undefined;
}

/**
 * Replaces pasted text with the Markdown of its HTML, and offers to undo that. The plain text is
 * pasted first, so it stays if this code cannot be loaded, and Ctrl+Z restores it.
 */
export default function RichPaste({
  paste,
  area,
  draft,
  onChange,
}: {
  readonly paste: Paste;
  readonly area: RefObject<HTMLTextAreaElement | null>;
  readonly draft: Draft;
  readonly onChange: (draft: Draft) => void;
}) {
  const t = useT();
  const [result, setResult] = useState<{ readonly paste: Paste; readonly text: string }>();
  const inserted = result?.paste === paste ? result.text : "";
  const convert = useEffectEvent(({ plain, html, at }: Paste) => {
    // Some browsers copy their address as a link with the page's title.
    const staysPlain =
      plain.length > MAX_TEXT || html.length > MAX_HTML || /^\w+:\/\/\S+\s*$/.test(plain);
    const markdown = sanitizeText((!staysPlain && htmlToMarkdown(html)) || "");
    const field = area.current;
    if (!field || markdown === "" || markdown === plain.trim()) {
      return;
    }
    if (at === undefined) {
      // Cells stay a table of plain text, unless that would lose links.
      const blocks = draft.blocks.map((block) =>
        block.text === plain && (!block.rows || markdown.includes("]("))
          ? { text: markdown, rows: null, plain }
          : block,
      );
      onChange({ text: draft.text, blocks });
    } else if (
      document.activeElement === field &&
      field.value.startsWith(plain, at) &&
      !endsInCode(field.value.slice(0, at))
    ) {
      const text = fitted(
        markdown,
        plain,
        field.value.slice(0, at),
        field.value.slice(at + plain.length),
      );
      replace(field, at, plain, text);
      setResult({ paste, text });
    }
  });
  // After an edit within the effect, React would reset the value, which clears the undo history.
  useEffect(() => queueMicrotask(() => convert(paste)), [paste]);

  const at = inserted === "" ? -1 : draft.text.indexOf(inserted, paste.at);
  return (
    at >= 0 && (
      <p className="flex flex-wrap items-center gap-x-2 px-3 pt-1.5 text-fine text-ink-soft">
        <span role="status">{t("composer.formatted")}</span>
        <button
          type="button"
          onClick={() => {
            if (area.current) {
              replace(area.current, at, inserted, paste.plain);
            }
            setResult(undefined);
          }}
          className="min-h-7 underline decoration-dotted underline-offset-3 hover:text-ink"
        >
          {t("composer.asText")}
        </button>
      </p>
    )
  );
}

function endsInCode(text: string): boolean {
  return (
    endsInCodeBlock(text) || text.slice(text.lastIndexOf("\n") + 1).split("`").length % 2 === 0
  );
}

/** Keeps the spaces around the copied text, and gives lists, quotes, tables and code their own lines. */
function fitted(markdown: string, plain: string, before: string, after: string): string {
  const start = /^([->|] |\d+\. |```)/.test(markdown)
    ? /.$/.test(before)
      ? "\n"
      : ""
    : (/^\s/.exec(plain)?.[0] ?? "");
  const end =
    /(```|\|)$/.test(markdown) && !after.startsWith("\n") ? "\n" : (/\s$/.exec(plain)?.[0] ?? "");
  return start + markdown.trim() + end;
}

/** Keeps the caret after any text that the user has typed since. */
function replace(field: HTMLTextAreaElement, at: number, old: string, text: string): void {
  const caret = at + text.length + Math.max(0, field.selectionEnd - at - old.length);
  insertText(field, text, at, at + old.length);
  field.setSelectionRange(caret, caret);
}
