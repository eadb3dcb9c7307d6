import type { MessageChangesApi } from "@kodama/client";
import type { ExtrasContext } from "./message-extras";

/** Returns the handlers for votes and confirmations. They send one request at a time, in click order. */
export function responseHandlers(
  api: MessageChangesApi,
  onDone: (isStored: boolean) => void,
): Pick<ExtrasContext, "onVote" | "onConfirm"> {
  let queue = Promise.resolve();
  const enqueue = (request: () => Promise<void>) => {
    queue = queue.then(request).then(
      () => onDone(true),
      () => onDone(false),
    );
  };
  return {
    onVote: ({ roomId, seq, content }, option) =>
      enqueue(async () => {
        // A vote replaces all choices, and the displayed poll may not include the last click yet.
        const { poll } = await api.message(roomId, seq);
        const chosen = (poll?.options ?? []).flatMap(({ mine }, index) =>
          (index === option ? !mine : mine && poll?.multiple) ? [index] : [],
        );
        await api.vote(roomId, seq, chosen, { seenContent: content });
      }),
    onConfirm: ({ roomId, seq, content }, isConfirmed) =>
      enqueue(() =>
        isConfirmed
          ? api.confirm(roomId, seq, { seenContent: content })
          : api.unconfirm(roomId, seq),
      ),
  };
}
