import type { Message } from "@kodama/client";
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { Button } from "../../../ui/Button";
import { cx } from "../../../ui/classes";
import { dismissResponse, type Press, pressButton, pressesOf } from "./buttonPresses";
import { EphemeralMessage } from "./EphemeralMessage";

const EMPTY: Press = {};

/** The interactive buttons of a bot's message, and the bot's ephemeral response. */
export default function MessageButtons({ message }: { readonly message: Message }) {
  const t = useT();
  const chat = useChat();
  const { buttons = [], messageId } = message;
  const { pending, text, failure } = useStore(
    pressesOf(chat),
    (presses) => presses.get(messageId) ?? EMPTY,
  );
  const part = useRef<HTMLDivElement>(null);
  const focused = useRef<HTMLElement>(null);
  const focusMessage = () => part.current?.closest("article")?.focus();
  useEffect(() => {
    // React fires no blur event when the focused button is removed.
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
              // A disabled button would lose focus.
              aria-disabled={pending !== undefined}
              aria-busy={pending === id}
              onClick={() => void pressButton(chat, message, id)}
              className={cx(
                "max-w-full whitespace-normal max-md:min-h-10 max-md:px-4",
                style === "danger" && "border border-current bg-surface",
                pending !== undefined && "cursor-default opacity-50",
                pending === id && "animate-pulse",
              )}
            >
              <bdi className="wrap-anywhere">{label}</bdi>
            </Button>
          ))}
        </div>
      )}
      <div role="status">
        {pending !== undefined && <span className="sr-only">{t("bots.asking")}</span>}
        {failure !== undefined && <p className="py-1 text-fine text-danger">{failure}</p>}
        {text !== undefined && text !== "" && (
          <EphemeralMessage
            text={text}
            onClose={() => {
              focusMessage();
              dismissResponse(chat, message);
            }}
          />
        )}
      </div>
    </div>
  );
}
