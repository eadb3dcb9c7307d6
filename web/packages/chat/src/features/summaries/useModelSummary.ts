import type { Summary } from "@kodama/client";
import { useCurrentLanguage } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { useChat } from "../../chat/context";

/** A thread, or a room's messages after a position. */
export type SummaryRange = { readonly threadSeq: number } | { readonly afterSeq: number };

/**
 * Requests a summary until it is done. The server waits for the model before it answers `pending`,
 * and stops working on a summary that is no longer requested.
 */
export function useModelSummary(roomId: string, range: SummaryRange) {
  const { api } = useChat().client;
  const language = useCurrentLanguage();
  const [pending, setPending] = useState<Summary>();
  const summary = useLoad(
    async (signal) => {
      let upToSeq: number | undefined;
      for (;;) {
        const next = await api.summarizeMessages(
          roomId,
          { language, ...range, upToSeq },
          { signal },
        );
        if (next.status === "done" || signal.aborted) {
          return next;
        }
        upToSeq = next.upToSeq;
        setPending(next);
      }
    },
    [api, roomId, language, range],
    { refresh: false },
  );
  return { ...summary, pending };
}
