import type { Message, Room } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { sendQueueOf } from "../attachments/plugin";
import { useAgentThreads } from "./useAgentThreads";
import { useOpenAnswer } from "./useOpenAnswer";

/** A bot's suggested prompts, above the composer. It also loads the titles of threads. */
export default function AgentPrompts({
  room,
  rootSeq,
  messages,
}: {
  readonly room: Room;
  readonly rootSeq?: number;
  readonly messages: readonly Message[];
}) {
  const { roomId, archived, peer } = room;
  const t = useT();
  const chat = useChat();
  const { agent = false, prompts } = useAgentThreads(roomId, rootSeq) ?? {};
  useOpenAnswer(room, messages, agent && rootSeq === undefined);
  const isBlocked = useChatState(({ blocked }) => blocked.has(peer?.userId ?? ""));
  const [usedAfterSeq, setUsedAfterSeq] = useState<number>();
  if (
    !prompts ||
    archived ||
    isBlocked ||
    prompts.afterSeq === usedAfterSeq ||
    (rootSeq !== undefined &&
      messages.some(({ seq, userId }) => seq > prompts.afterSeq && userId === chat.client.userId))
  ) {
    return null;
  }
  const send = (message: string) => {
    sendQueueOf(chat).send(roomId, message, { threadSeq: rootSeq });
    if (rootSeq !== undefined) {
      setUsedAfterSeq(prompts.afterSeq);
    }
  };
  return (
    <fieldset className="mx-auto w-full max-w-column min-w-0 shrink-0 px-3 pb-2 md:px-4 print:hidden">
      <legend dir="auto" className="line-clamp-2 px-1 text-xs wrap-anywhere text-ink-soft">
        {prompts.title ?? t("agents.prompts")}
      </legend>
      <div className="flex flex-wrap gap-1.5 pt-1.5">
        {prompts.items.map(({ title, message }) => (
          <button
            key={`${title}\n${message}`}
            type="button"
            dir="auto"
            title={message}
            onClick={({ currentTarget, detail: clicks }) => {
              if (clicks === 0) {
                // A key pressed this button, which may be about to be removed.
                currentTarget
                  .closest("fieldset")
                  ?.parentElement?.querySelector<HTMLElement>(
                    "[data-composer] [data-message-input]",
                  )
                  ?.focus();
              }
              if (clicks < 2) {
                void chat.attempt(() => send(message));
              }
            }}
            className="min-h-7.5 max-w-full truncate rounded-full border border-edge bg-raise px-3 text-fine font-semibold hover:border-ink hover:bg-wash max-md:min-h-10"
          >
            {title}
          </button>
        ))}
      </div>
    </fieldset>
  );
}
