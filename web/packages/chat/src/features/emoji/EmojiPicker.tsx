import { hasKeyboard, isComposing } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { Search } from "lucide-react";
import { type KeyboardEvent, useMemo, useRef, useState } from "react";
import { useCustomEmoji } from "./customEmoji";
import { EmojiGrid, focusGrid } from "./EmojiGrid";
import { asEmoji, type Emoji, findEmoji, loadEmoji } from "./emoji";
import {
  readRecent,
  readSkinTone,
  SKIN_TONES,
  saveRecent,
  saveSkinTone,
  withSkinTone,
} from "./pickerStorage";
import { sectionsOf } from "./sections";

const QUICK_REPLIES = ["got", "thanks", "work", "please"] as const;

/** A picker with a search, all emoji by category, a skin tone and quick replies. */
export default function EmojiPicker({
  onChoose,
  hidesQuickReplies = false,
  plain = false,
}: {
  readonly onChoose: (text: string) => void;
  /** Hides the quick replies. */
  readonly hidesQuickReplies?: boolean;
  /** Hides custom emoji. */
  readonly plain?: boolean;
}) {
  const t = useT();
  const picker = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const [text, setText] = useState("");
  const [tone, setTone] = useState(readSkinTone);
  const [recent] = useState(readRecent);
  const standard = useLoad(() => loadEmoji(), [], { refresh: false });
  const { byName } = useCustomEmoji(!plain);
  const custom = useMemo(() => (plain ? [] : [...byName.values()].map(asEmoji)), [plain, byName]);
  const query = text.trim().replace(/^:|:$/g, "");
  const sections = useMemo(() => {
    const all = [...custom, ...(standard.value ?? [])];
    return query === ""
      ? sectionsOf(all, recent, t)
      : [{ title: t("composer.emoji.results"), Icon: Search, emoji: search(all, query, recent) }];
  }, [custom, standard.value, query, recent, t]);
  const first = sections[0]?.emoji[0];

  const choose = (emoji: Emoji | undefined) => {
    if (emoji) {
      saveRecent(emoji);
      onChoose(withSkinTone(emoji, tone));
    }
  };
  const onKeyDown = async (event: KeyboardEvent) => {
    if (isComposing(event.nativeEvent) || !["ArrowDown", "Enter"].includes(event.key)) {
      return;
    }
    event.preventDefault();
    if (event.key === "ArrowDown") {
      focusGrid(picker.current);
    } else if (query !== "") {
      // A fast typist presses Enter before the emoji have loaded.
      const loaded = standard.value ?? (await loadEmoji().catch(() => []));
      if (field.current?.value === text) {
        choose(search([...custom, ...loaded], query, recent)[0]);
      }
    }
  };
  return (
    <div ref={picker} aria-busy={standard.loading} className="flex min-h-0 grow flex-col">
      <div className="mb-1 flex gap-1.5">
        <input
          ref={field}
          type="search"
          // biome-ignore lint/a11y/noAutofocus: the panel was opened to look for something
          autoFocus={hasKeyboard()}
          value={text}
          onChange={(event) => setText(event.target.value)}
          onKeyDown={onKeyDown}
          aria-label={t("composer.emoji.search")}
          placeholder={t("composer.emoji.hint")}
          className="h-10 min-w-0 flex-1 rounded-lg border border-edge bg-transparent px-3 text-base outline-none focus:border-ink md:text-sm"
        />
        <select
          aria-label={t("composer.emoji.tone")}
          title={t("composer.emoji.tone")}
          value={tone}
          onChange={({ target }) => {
            setTone(target.value);
            saveSkinTone(target.value);
          }}
          className="h-10 rounded-lg border border-edge bg-raise px-1.5 text-lg"
        >
          {SKIN_TONES.map((modifier) => (
            <option key={modifier} value={modifier}>{`✋${modifier}`}</option>
          ))}
        </select>
      </div>
      <LoadStatus of={standard} />
      {first && !standard.loading && (
        <EmojiGrid
          key={query}
          sections={sections}
          tone={tone}
          onChoose={choose}
          onExit={() => field.current?.focus()}
        />
      )}
      {!first && standard.value !== undefined && (
        <p role="status" className="p-3 text-sm text-ink-soft">
          {t("composer.emoji.none")}
        </p>
      )}
      {!hidesQuickReplies && query === "" && (
        <fieldset
          aria-label={t("composer.words")}
          className="mt-auto flex shrink-0 flex-wrap gap-1 border-t border-line pt-2"
        >
          {QUICK_REPLIES.map((word) => (
            <button
              key={word}
              type="button"
              onClick={() => onChoose(t(`composer.words.${word}`))}
              className="min-h-8 rounded-full border border-edge px-2 text-xs hover:bg-press"
            >
              {t(`composer.words.${word}`)}
            </button>
          ))}
        </fieldset>
      )}
    </div>
  );
}

/** Among equally good matches, the recently used emoji come first. */
function search(all: readonly Emoji[], query: string, recent: readonly string[]): readonly Emoji[] {
  const used = all.filter(({ glyph }) => recent.includes(glyph));
  return findEmoji([...new Set([...used, ...all])], query, all.length);
}
