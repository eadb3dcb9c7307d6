import { Button, ErrorNotice, IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { type FormEvent, useId, useRef, useState } from "react";
import { LeavePrompt } from "../../ui/LeavePrompt";
import { useSettingsChange } from "./useSettingsChange";

const MAX_KEYWORDS = 50;
const MAX_LENGTH = 50;
const SEPARATOR = /[,，、､\u060c\t]/;

/** Edits the words and phrases that count as a mention of the user. */
export function KeywordSetting({ keywords }: { readonly keywords: readonly string[] }) {
  const t = useT();
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [text, setText] = useState("");
  const { save, isBusy, error } = useSettingsChange();
  const busy = isBusy("add");
  const update = (key: string, edit: (saved: readonly string[]) => readonly string[]) =>
    save(
      key,
      (known) => ({ keywords: edit(known?.keywords ?? []) }),
      (api, change) => api.setNotificationKeywords(change.keywords),
    );

  const typed = text
    .split(SEPARATOR)
    .map((word) => word.trim())
    .filter(Boolean);
  const withTyped = (saved: readonly string[]) => [...new Set([...saved, ...typed])];
  const isInvalid =
    withTyped(keywords).length > MAX_KEYWORDS ||
    typed.some((word) => [...word].length > MAX_LENGTH);
  const add = async (event: FormEvent) => {
    event.preventDefault();
    if (typed.length > 0 && !isInvalid && (await update("add", withTyped))) {
      // The user may have continued typing during the request.
      setText((current) => (current.startsWith(text) ? current.slice(text.length) : current));
    }
  };
  const remove = (keyword: string) => {
    input.current?.focus(); // The button disappears.
    void update(`remove ${keyword}`, (saved) => saved.filter((other) => other !== keyword));
  };
  const problem = isInvalid
    ? t("notify.keywords.limit", { max: MAX_KEYWORDS, length: MAX_LENGTH })
    : error;
  return (
    <form onSubmit={add} className="space-y-2 py-3">
      <div>
        <label htmlFor={id}>{t("notify.keywords")}</label>
        <p id={`${id}-hint`} className="phrases text-fine text-ink-faint">
          {t("notify.keywords.hint")}
        </p>
      </div>
      <div className="flex gap-2">
        <input
          ref={input}
          id={id}
          value={text}
          autoComplete="off"
          aria-describedby={`${id}-hint`}
          aria-invalid={isInvalid}
          onChange={(event) => setText(event.target.value)}
          className="h-10 min-w-0 flex-1 rounded-lg border border-edge bg-raise px-3 text-base md:h-9"
        />
        <Button type="submit" busy={busy}>
          {t("notify.keywords.add")}
        </Button>
      </div>
      {problem !== null && <ErrorNotice>{problem}</ErrorNotice>}
      {keywords.length > 0 && (
        <ul className="flex flex-wrap gap-1.5">
          {keywords.map((keyword) => (
            <li key={keyword} className="flex items-center rounded-lg bg-wash ps-2.5">
              <bdi translate="no" className="wrap-anywhere">
                {keyword}
              </bdi>
              <IconButton
                label={t("notify.keywords.remove", { keyword })}
                onClick={() => remove(keyword)}
              >
                <X size={14} aria-hidden="true" />
              </IconButton>
            </li>
          ))}
        </ul>
      )}
      {typed.length > 0 && !busy && <LeavePrompt />}
    </form>
  );
}
