import type { Mention } from "@kodama/client";
import { directionOf, type Language, useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { memo, useContext, useMemo, useState } from "react";
import { excerptOf } from "./excerpt";
import { ChecklistContext, renderParagraph } from "./inline";
import { withMentions } from "./mentions";
import { needsParser, parse, useParser } from "./parse";
import { sources } from "./sources";
import { KeywordContext } from "./TextRun";

export { MentionContext } from "./inline";
export { EmojiTextContext } from "./TextRun";

type OnCheck = ((source: string) => void) | undefined;

const NO_MENTIONS: readonly Mention[] = [];

/** The long texts that the user has expanded. They stay expanded while the list scrolls. */
const expanded = new Set<string>();

/**
 * Renders a message's Markdown as React elements, so text can never become HTML. A long text is
 * collapsed until the user expands it.
 */
export const Markdown = memo(function Markdown({
  source,
  mentions = NO_MENTIONS,
  onCheck,
  collapsible = true,
  isNote = false,
  language,
}: {
  readonly source: string;
  /** The positions of the mentions in the text. */
  readonly mentions?: readonly Mention[] | undefined;
  /** Receives the new text when the user toggles a checklist item. Without it, checklists are read-only. */
  readonly onCheck?: OnCheck;
  readonly collapsible?: boolean | undefined;
  /** Whether the text is a shared note, which can have headings. */
  readonly isNote?: boolean | undefined;
  /** The language of the text, if it is known. */
  readonly language?: Language | undefined;
}) {
  const t = useT();
  const excerpt = useMemo(() => excerptOf(source), [source]);
  const [whole, setWhole] = useState(expanded.has(source));
  const text = { whole: source, mentions, onCheck, isNote, language };
  if (excerpt === undefined || !collapsible) {
    return <Text {...text} shown={source} />;
  }
  const fold = () => {
    expanded[whole ? "delete" : "add"](source);
    setWhole(!whole);
  };
  return (
    <figure>
      <div className={whole ? undefined : "mask-b-from-60%"}>
        <Text {...text} shown={whole ? source : excerpt} />
      </div>
      <button
        type="button"
        data-aside
        aria-expanded={whole}
        onClick={fold}
        className="mt-1 text-fine font-semibold underline decoration-dotted underline-offset-4 hover:decoration-solid"
      >
        {whole ? t("message.fold") : t("message.unfold")}
      </button>
    </figure>
  );
});

/**
 * A changed text is remounted as a whole, because browser translation may have replaced any of its
 * nodes. Toggling a checklist item is exempt, so that its checkbox keeps the focus.
 */
function Text({
  whole,
  shown,
  mentions,
  onCheck,
  isNote,
  language,
}: {
  readonly whole: string;
  readonly shown: string;
  readonly mentions: readonly Mention[];
  readonly onCheck: OnCheck;
  readonly isNote: boolean;
  readonly language: Language | undefined;
}) {
  const keywords = useContext(KeywordContext);
  const reader = useParser();
  // biome-ignore lint/correctness/useExhaustiveDependencies: with the parser there, it is read anew
  const blocks = useMemo(() => {
    const parsed = parse(shown, isNote);
    return mentions.length === 0 ? parsed : withMentions(parsed, whole, mentions);
  }, [shown, whole, mentions, isNote, reader]);
  return (
    <div
      key={`${keywords}${needsParser(shown, isNote) ? "?" : ""}${shown.replace(/\[x]/gi, "[ ]")}`}
      ref={(element) => {
        if (element) {
          sources.set(element, { whole, shown, isNote });
        }
      }}
      dir={language ? directionOf(language) : textDirection(shown)}
      // Font selection and line breaking depend on this, also on English pages.
      lang={language ?? (/[\p{sc=Hira}\p{sc=Kana}]/u.test(shown) ? "ja" : undefined)}
      // The lines of a translation follow its language, also if they start with a foreign name.
      className={language && "[&_.typed]:[unicode-bidi:isolate]"}
      data-typed
    >
      <ChecklistContext.Provider value={onCheck && { source: whole, onCheck }}>
        {blocks.map(reader?.renderBlock ?? renderParagraph)}
      </ChecklistContext.Provider>
    </div>
  );
}
