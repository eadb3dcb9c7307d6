import type { Message } from "@kodama/client";
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { Button } from "../../../ui/Button";
import { cx } from "../../../ui/classes";
import { type Press, press, pressesOf, putAway } from "./buttonPresses";
import { OnlyYou } from "./EphemeralMessage";

const NOTHING: Press = {};

/** What people can have the program do that wrote a message, and what it answered to this person. */
export default function Buttons({ message }: { readonly message: Message }) {
  const t = useT();
  const chat = useChat();
  const { buttons = [], messageId } = message;
  const { underway, text, failure } = useStore(
    pressesOf(chat),
    (presses) => presses.get(messageId) ?? NOTHING,
  );
  const part = useRef<HTMLDivElement>(null);
  const focused = useRef<HTMLElement>(null);
  const focusMessage = () => part.current?.closest("article")?.focus();
  useEffect(() => {
    // React tells of no blur where the button that had the focus went away.
    if (focused.current?.isConnected === false) {
      focused.current = null;
      focusMessage();
    }
  });
  return (
    <div ref={part} className="print:hidden">
      {buttons.length > 0 && (
        // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms
        <div
          role="group"
          aria-label={t("bots.buttons")}
          onFocus={({ target }) => {
            focused.current = target;
          }}
          onBlur={() => {
            focused.current = null;
          }}
          className="flex flex-wrap gap-1.5 pt-1.5 pb-0.5"
        >
          {buttons.map(({ id, label, style }) => (
            <Button
              key={id}
              size="small"
              kind={style === "danger" ? "quietDanger" : (style ?? "plain")}
              // Disabled it would lose the focus.
              aria-disabled={underway !== undefined}
              aria-busy={underway === id}
              onClick={() => void press(chat, message, id)}
              className={cx(
                "max-w-full whitespace-normal max-md:min-h-10 max-md:px-4",
                style === "danger" && "border border-current bg-surface",
                underway !== undefined && "cursor-default opacity-50",
                underway === id && "animate-pulse",
              )}
            >
              <bdi className="wrap-anywhere">{label}</bdi>
            </Button>
          ))}
        </div>
      )}
      <div role="status">
        {underway !== undefined && <span className="sr-only">{t("bots.asking")}</span>}
        {failure !== undefined && <p className="py-1 text-fine text-danger">{failure}</p>}
        {text !== undefined && text !== "" && (
          <OnlyYou
            text={text}
            onClose={() => {
              focusMessage();
              putAway(chat, message);
            }}
          />
        )}
      </div>
    </div>
  );
}
