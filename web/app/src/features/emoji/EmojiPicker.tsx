import { useEffect, useMemo, useState } from "react";
import { remember, remembered } from "../../browser/storage";
import { useT } from "../../i18n/i18n";
import { isDesk } from "../../ui/focus";
import { CHOICE, useChoices } from "../../ui/listNavigation";
import { asEmoji, useOwnEmoji } from "./customEmoji";
import { EmojiSign } from "./EmojiGlyph";
import { type Emoji, findEmoji, loadEmoji } from "./emoji";

const WORDS = ["got", "thanks", "work", "please"] as const;
const COMMON = ["👍️", "🙏", "😊", "👏", "🎉", "👀", "😂", "🍵"];
const KEY = "kodama.emoji";
const ROW = 8;
const FACES = 5 * ROW;

/** What can be put into a message: short answers, emoji, and a search for more. */
export default function EmojiPanel({
  onChoose,
  wordless = false,
  plain = false,
}: {
  readonly onChoose: (text: string) => void;
  /** Emoji alone. */
  readonly wordless?: boolean;
  /** Without the server's own. */
  readonly plain?: boolean;
}) {
  const t = useT();
  const choices = useChoices<HTMLDivElement>();
  const [all, setAll] = useState<readonly Emoji[] | null>(null);
  const [wanted, setWanted] = useState("");
  useEffect(() => {
    loadEmoji().then(setAll, () => setAll([]));
  }, []);
  const { byName } = useOwnEmoji(!plain);
  const own = useMemo(() => (plain ? [] : [...byName.values()].map(asEmoji)), [plain, byName]);
  const chooseEmoji = (sign: string) => {
    rememberUsed(sign);
    onChoose(sign);
  };
  const found =
    wanted.trim() === "" || all === null ? null : findEmoji([...own, ...all], wanted, 8 * ROW);
  return (
    <div ref={choices} aria-busy={all === null}>
      <input
        type="search"
        // biome-ignore lint/a11y/noAutofocus: the panel was opened to look for something
        autoFocus={isDesk()}
        value={wanted}
        onChange={(event) => setWanted(event.target.value)}
        aria-label={t("composer.emoji.search")}
        placeholder={t("composer.emoji.hint")}
        className="mb-1 h-10 w-full rounded-lg border border-edge bg-transparent px-3 text-base outline-none focus:border-ink md:text-sm"
      />
      <div className="quiet-scroll max-h-[min(22rem,45dvh)] overflow-y-auto">
        {found !== null ? (
          found.length > 0 ? (
            <Signs signs={found.map(({ sign }) => sign)} all={all} onChoose={chooseEmoji} />
          ) : (
            <p className="p-3 text-sm text-ink-soft">{t("composer.emoji.none")}</p>
          )
        ) : (
          <>
            {!wordless && <Heading text={t("composer.words")} />}
            <div hidden={wordless} className="flex flex-wrap gap-1.5 px-1">
              {WORDS.map((word) => (
                <button
                  key={word}
                  type="button"
                  {...CHOICE}
                  onClick={() => onChoose(t(`composer.words.${word}`))}
                  className="min-h-8 rounded-full border border-edge px-3 text-fine hover:bg-press"
                >
                  {t(`composer.words.${word}`)}
                </button>
              ))}
            </div>
            <Heading text={t("composer.emoji.common")} />
            <Signs signs={used(own)} all={all} onChoose={chooseEmoji} />
            {own.length > 0 && (
              <>
                <Heading text={t("composer.emoji.own")} />
                <Signs signs={own.map(({ sign }) => sign)} all={all} onChoose={chooseEmoji} />
              </>
            )}
            <Heading text={t("composer.emoji.faces")} />
            <Signs
              signs={(all ?? []).slice(0, FACES).map(({ sign }) => sign)}
              all={all}
              onChoose={chooseEmoji}
            />
          </>
        )}
      </div>
    </div>
  );
}

function Signs({
  signs,
  all,
  onChoose,
}: {
  readonly signs: readonly string[];
  readonly all: readonly Emoji[] | null;
  readonly onChoose: (sign: string) => void;
}) {
  return (
    <div translate="no" className="grid grid-cols-8">
      {signs.map((sign) => (
        <button
          key={sign}
          type="button"
          {...CHOICE}
          aria-label={all?.find((emoji) => emoji.sign === sign)?.name ?? sign}
          onClick={() => onChoose(sign)}
          className="flex aspect-square items-center justify-center rounded-lg text-xl hover:bg-press focus-visible:bg-press"
        >
          <EmojiSign sign={sign} />
        </button>
      ))}
    </div>
  );
}

function Heading({ text }: { readonly text: string }) {
  return <h3 className="px-1 pt-3 pb-1.5 text-xs font-semibold text-ink-soft">{text}</h3>;
}

/** What this person chose last in this browser, filled up with what most people use. */
function used(own: readonly Emoji[] = []): readonly string[] {
  const isThere = (sign: string) => !sign.startsWith(":") || own.some((one) => one.sign === sign);
  return [...new Set([...chosen().filter(isThere), ...COMMON])].slice(0, ROW);
}

function chosen(): readonly string[] {
  return (remembered(KEY) ?? "").split(" ").filter(Boolean);
}

function rememberUsed(sign: string): void {
  remember(KEY, [...new Set([sign, ...chosen(), ...COMMON])].slice(0, ROW).join(" "));
}
