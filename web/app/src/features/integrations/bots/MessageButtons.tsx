import type { BotResponse, Message, PressOptions } from "@kodama/client";
import { Suspense, useEffect, useRef } from "react";
import { useStore } from "zustand";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { Button } from "../../../ui/Button";
import { cx } from "../../../ui/classes";
import { lazyComponent } from "../../../ui/lazy";
import { dismissResponse, type Press, pressButton, pressesOf } from "./buttonPresses";
import { EphemeralMessage } from "./EphemeralMessage";

const ConfirmPressDialog = lazyComponent(() => import("./ConfirmPressDialog"));
const EMPTY: Press = {};

/** The buttons of a stored message. */
export default function MessageButtons({ message }: { readonly message: Message }) {
  const { api } = useChat().client;
  const { roomId, seq, messageId, buttons } = message;
  return (
    <BotButtons
      messageId={messageId}
      buttons={buttons}
      onPress={(id, options) => api.bots.press(roomId, seq, id, options)}
    />
  );
}

/** The buttons of a stored or ephemeral message, and the bot's response to a press. */
export function BotButtons({
  messageId,
  buttons = [],
  onPress,
}: {
  readonly messageId: string;
  readonly buttons: Message["buttons"];
  readonly onPress: (id: string, options: PressOptions) => Promise<BotResponse>;
}) {
  const t = useT();
  const chat = useChat();
  const { pending, text, failure, unconfirmed } = useStore(
    pressesOf(chat),
    (presses) => presses.get(messageId) ?? EMPTY,
  );
  const press = (id: string, options: PressOptions) =>
    void pressButton(chat, messageId, id, () => onPress(id, options));
  const part = useRef<HTMLDivElement>(null);
  const focused = useRef<HTMLElement>(null);
  const focusMessage = () => part.current?.closest<HTMLElement>("article, [role=log]")?.focus();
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
              onClick={() => press(id, { askConfirmation: true })}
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
      {unconfirmed && (
        <Suspense>
          <ConfirmPressDialog
            confirmation={unconfirmed.confirmation}
            onConfirm={() => press(unconfirmed.id, {})}
            onClose={() => dismissResponse(chat, messageId)}
          />
        </Suspense>
      )}
      <div role="status">
        {pending !== undefined && <span className="sr-only">{t("bots.asking")}</span>}
        {failure !== undefined && <p className="py-1 text-fine text-danger">{failure}</p>}
        {text !== undefined && text !== "" && (
          <EphemeralMessage
            text={text}
            onClose={() => {
              focusMessage();
              dismissResponse(chat, messageId);
            }}
          />
        )}
      </div>
    </div>
  );
}
