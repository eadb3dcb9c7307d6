import { useChat, useChatState } from "@kodama/chat";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Popover } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { SmilePlus } from "lucide-react";
import { type FormEvent, type ReactNode, useState } from "react";
import { EXPIRY_OPTIONS, type ExpiryOption, expiryTime } from "./statusExpiry";

/** The status presets, with their default durations. */
const PRESETS = [
  ["📅", "meeting", "1h"],
  ["🍱", "lunch", "1h"],
  ["🚃", "out", "today"],
  ["🏠", "home", "today"],
  ["🤒", "sick", "today"],
  ["🌴", "holiday", "week"],
] as const;

/** Sets the user's custom status, which all users can see, and when it expires. */
export function StatusDialog({
  initialText,
  emojiSlot,
  onClose,
}: {
  /** Replaces the text of the current status. */
  readonly initialText?: string;
  readonly emojiSlot: (onChoose: (emoji: string) => void) => ReactNode;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const present = useChatState((state) => state.self.status);
  const [emoji, setEmoji] = useState(present?.emoji);
  const [text, setText] = useState(initialText || (present?.text ?? ""));
  const dates = useDates();
  const [storedEnd] = useState(present?.until);
  const [until, setUntil] = useState<ExpiryOption | "stored">(
    storedEnd ? "stored" : present ? "never" : "today",
  );
  const saving = useAction();
  const isEmpty = emoji === undefined && text.trim() === "";
  const put = async (clear: boolean) => {
    const end = until === "stored" ? storedEnd : expiryTime(until, new Date());
    const status = {
      ...(emoji !== undefined && { emoji }),
      ...(text.trim() !== "" && { text: text.trim() }),
      ...(end !== undefined && { until: end }),
    };
    const change = { status: clear ? null : status };
    if (await saving.run(() => chat.changeProfile((api) => api.updateMe(change)))) {
      onClose();
    }
  };
  const save = (event: FormEvent) => {
    event.preventDefault();
    void put(isEmpty);
  };
  return (
    <Dialog open onClose={onClose} title={t("status.title")}>
      <form onSubmit={save} className="flex min-h-0 flex-col">
        <DialogBody>
          <div className="flex h-11 items-center rounded-lg border border-line-strong bg-surface ps-1">
            <Popover
              label={t("status.emoji")}
              className="w-80 max-w-[calc(100vw-2rem)] p-2"
              trigger={
                <button
                  type="button"
                  aria-label={t("status.emoji")}
                  title={t("status.emoji")}
                  className="flex size-9 items-center justify-center rounded-lg text-xl text-ink-soft hover:bg-wash"
                >
                  {emoji ?? <SmilePlus size={19} aria-hidden="true" />}
                </button>
              }
            >
              {(close) =>
                emojiSlot((emoji) => {
                  setEmoji(emoji);
                  close();
                })
              }
            </Popover>
            <input
              data-autofocus
              value={text}
              maxLength={100}
              aria-label={t("status.text")}
              placeholder={t("status.text")}
              onChange={(event) => setText(event.target.value)}
              className="h-full min-w-0 flex-1 bg-transparent px-2 text-base outline-none placeholder:text-ink-faint"
            />
          </div>
          <ul className="mt-3 grid grid-cols-2 gap-1">
            {PRESETS.map(([emoji, word, usually]) => (
              <li key={word}>
                <button
                  type="button"
                  onClick={() => {
                    setEmoji(emoji);
                    setText(t(`status.${word}`));
                    setUntil(usually);
                  }}
                  className="flex min-h-10 w-full items-center gap-2.5 rounded-lg px-2.5 text-start hover:bg-wash"
                >
                  <span aria-hidden="true">{emoji}</span>
                  <span>{t(`status.${word}`)}</span>
                </button>
              </li>
            ))}
          </ul>
          <label className="mt-3 flex items-center justify-between gap-4 pb-1 text-sm font-semibold">
            <span>{t("status.until")}</span>
            <select
              value={until}
              onChange={(event) => setUntil(event.target.value as typeof until)}
              className="h-10 rounded-lg border border-edge bg-raise px-3 font-normal md:h-9"
            >
              {storedEnd && <option value="stored">{dates.dateTime(new Date(storedEnd))}</option>}
              {EXPIRY_OPTIONS.map((item) => (
                <option key={item} value={item}>
                  {t(`status.until.${item}`)}
                </option>
              ))}
            </select>
          </label>
          {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
        </DialogBody>
        <DialogActions>
          {present !== undefined && (
            <Button kind="quiet" busy={saving.busy} onClick={() => void put(true)}>
              {t("status.clear")}
            </Button>
          )}
          <Button kind="primary" type="submit" busy={saving.busy} disabled={isEmpty && !present}>
            {t("app.save")}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
