import { useEffect, useMemo, useState } from "react";
import { readStorage, writeStorage } from "../../browser/storage";
import { useT } from "../../i18n/i18n";
import { hasKeyboard } from "../../ui/focus";
import { LIST_ITEM, useListNavigation } from "../../ui/listNavigation";
import { asEmoji, useCustomEmoji } from "./customEmoji";
import { EmojiGlyph } from "./EmojiGlyph";
import { type Emoji, findEmoji, loadEmoji } from "./emoji";

const QUICK_REPLIES = ["got", "thanks", "work", "please"] as const;
const COMMON = ["👍️", "🙏", "😊", "👏", "🎉", "👀", "😂", "🍵"];
const KEY = "kodama.emoji";
const ROW_LENGTH = 8;
const MAX_SHOWN = 5 * ROW_LENGTH;

/** A picker with quick replies, emoji and an emoji search. */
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
  const choices = useListNavigation<HTMLDivElement>();
  const [all, setAll] = useState<readonly Emoji[] | null>(null);
  const [requested, setRequested] = useState("");
  useEffect(() => {
    loadEmoji().then(setAll, () => setAll([]));
  }, []);
  const { byName } = useCustomEmoji(!plain);
  const own = useMemo(() => (plain ? [] : [...byName.values()].map(asEmoji)), [plain, byName]);
  const chooseEmoji = (emoji: string) => {
    saveRecentEmoji(emoji);
    onChoose(emoji);
  };
  const found =
    requested.trim() === "" || all === null
      ? null
      : findEmoji([...own, ...all], requested, 8 * ROW_LENGTH);
  return (
    <div ref={choices} aria-busy={all === null}>
      <input
        type="search"
        // biome-ignore lint/a11y/noAutofocus: the panel was opened to look for something
        autoFocus={hasKeyboard()}
        value={requested}
        onChange={(event) => setRequested(event.target.value)}
        aria-label={t("composer.emoji.search")}
        placeholder={t("composer.emoji.hint")}
        className="mb-1 h-10 w-full rounded-lg border border-edge bg-transparent px-3 text-base outline-none focus:border-ink md:text-sm"
      />
      <div className="quiet-scroll max-h-[min(22rem,45dvh)] overflow-y-auto">
        {found !== null ? (
          found.length > 0 ? (
            <EmojiGrid emojis={found.map(({ glyph }) => glyph)} all={all} onChoose={chooseEmoji} />
          ) : (
            <p className="p-3 text-sm text-ink-soft">{t("composer.emoji.none")}</p>
          )
        ) : (
          <>
            {!hidesQuickReplies && <Heading text={t("composer.words")} />}
            <div hidden={hidesQuickReplies} className="flex flex-wrap gap-1.5 px-1">
              {QUICK_REPLIES.map((word) => (
                <button
                  key={word}
                  type="button"
                  {...LIST_ITEM}
                  onClick={() => onChoose(t(`composer.words.${word}`))}
                  className="min-h-8 rounded-full border border-edge px-3 text-fine hover:bg-press"
                >
                  {t(`composer.words.${word}`)}
                </button>
              ))}
            </div>
            <Heading text={t("composer.emoji.common")} />
            <EmojiGrid emojis={recentEmoji(own)} all={all} onChoose={chooseEmoji} />
            {own.length > 0 && (
              <>
                <Heading text={t("composer.emoji.own")} />
                <EmojiGrid
                  emojis={own.map(({ glyph }) => glyph)}
                  all={all}
                  onChoose={chooseEmoji}
                />
              </>
            )}
            <Heading text={t("composer.emoji.faces")} />
            <EmojiGrid
              emojis={(all ?? []).slice(0, MAX_SHOWN).map(({ glyph }) => glyph)}
              all={all}
              onChoose={chooseEmoji}
            />
          </>
        )}
      </div>
    </div>
  );
}

function EmojiGrid({
  emojis,
  all,
  onChoose,
}: {
  readonly emojis: readonly string[];
  readonly all: readonly Emoji[] | null;
  readonly onChoose: (emoji: string) => void;
}) {
  return (
    <div translate="no" className="grid grid-cols-8">
      {emojis.map((sign) => (
        <button
          key={sign}
          type="button"
          {...LIST_ITEM}
          aria-label={all?.find((emoji) => emoji.glyph === sign)?.name ?? sign}
          onClick={() => onChoose(sign)}
          className="flex aspect-square items-center justify-center rounded-lg text-xl hover:bg-press focus-visible:bg-press"
        >
          <EmojiGlyph glyph={sign} />
        </button>
      ))}
    </div>
  );
}

function Heading({ text }: { readonly text: string }) {
  return <h3 className="px-1 pt-3 pb-1.5 text-xs font-semibold text-ink-soft">{text}</h3>;
}

/** Returns the emoji recently used in this browser, padded with popular ones. */
function recentEmoji(own: readonly Emoji[] = []): readonly string[] {
  const isThere = (emoji: string) =>
    !emoji.startsWith(":") || own.some((item) => item.glyph === emoji);
  return [...new Set([...chosen().filter(isThere), ...COMMON])].slice(0, ROW_LENGTH);
}

function chosen(): readonly string[] {
  return (readStorage(KEY) ?? "").split(" ").filter(Boolean);
}

function saveRecentEmoji(emoji: string): void {
  writeStorage(KEY, [...new Set([emoji, ...chosen(), ...COMMON])].slice(0, ROW_LENGTH).join(" "));
}
