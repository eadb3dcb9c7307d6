import { Button, copyToClipboard } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmButton } from "@kodama/ui/requests";
import { textDirection } from "@kodama/ui/text";
import type { ReactNode } from "react";
import { useChat } from "../../../chat/context";
import { withoutMarkers } from "../../../markdown/markers";

/** Text that was not sent or saved, with the reason and the actions that recover it. */
export function UnsentText({
  reason,
  text,
  actionSlot,
  onDiscard,
}: {
  readonly reason: string;
  readonly text: string;
  readonly actionSlot: ReactNode;
  readonly onDiscard: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const copyText = async () =>
    chat.notify(
      t((await copyToClipboard(withoutMarkers(text))) ? "message.copied" : "message.copyFailed"),
    );
  return (
    <div className="my-1 max-w-136 rounded-xl border border-line bg-raise px-3 pt-2 pb-1 text-fine print:hidden">
      <p className="phrases text-danger">{reason}</p>
      <p
        dir={textDirection(text)}
        translate="no"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it
        tabIndex={0}
        className="quiet-scroll max-h-24 overflow-y-auto text-sm whitespace-pre-wrap wrap-anywhere select-text"
      >
        {text}
      </p>
      <div className="-mx-2.5 flex flex-wrap">
        {actionSlot}
        <Button kind="quiet" size="small" onClick={copyText}>
          {t("message.copy")}
        </Button>
        <ConfirmButton
          kind="quiet"
          size="small"
          title={t("message.discard.title")}
          hint={t("confirm.permanent")}
          onConfirm={onDiscard}
        >
          {t("message.discard")}
        </ConfirmButton>
      </div>
    </div>
  );
}
