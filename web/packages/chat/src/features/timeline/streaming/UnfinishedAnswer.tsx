import type { Message } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import type { ComponentProps } from "react";
import { MessageBody } from "../MessageBody";
import { closeCodeBlock } from "./partialText";
import { useStreamedText } from "./useStreamedText";

type Props = ComponentProps<typeof MessageBody> & { readonly message: Message };

const NOTE = "pt-0.5 text-xs text-ink-faint";

/** A bot's answer that is still growing, or that the server has interrupted. */
export default function UnfinishedAnswer({ message, ...body }: Props) {
  const t = useT();
  return message.streaming ? (
    <GrowingAnswer message={message} {...body} />
  ) : (
    <>
      <MessageBody {...body} />
      <p className={NOTE}>{t("bots.interrupted")}</p>
    </>
  );
}

function GrowingAnswer({ message, content: placeholder, ...body }: Props) {
  const text = closeCodeBlock(useStreamedText(message));
  const hasText = text.trim() !== "";
  return (
    <>
      <MessageBody {...body} content={hasText ? text : placeholder} collapsible={false} />
      {hasText && <p className={NOTE}>{placeholder}</p>}
    </>
  );
}
