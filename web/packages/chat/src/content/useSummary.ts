import { useT } from "@kodama/ui/i18n";
import { useMemo } from "react";
import { useChatState, useIsBlocked, useIsHiddenByBlock } from "../chat/context";
import { excerptOf } from "../markdown/excerpt";
import { plainText, useParser } from "../markdown/parse";
import { forwardedText, pollOptions } from "./parts";
import { type Summarized, summarize } from "./summary";
import { useMentionedUsers } from "./useMentionedUsers";

/** In UTF-16 code units. No preview shows more. */
const MAX_PREVIEW_LENGTH = 400;

/** Returns the summary of a message. Unless `isWhole`, long texts are cut as the room folds them. */
export function useSummary(message: Summarized | null | undefined, isWhole = true): string {
  const t = useT();
  const parser = useParser();
  const selfId = useChatState(({ self }) => self.userId);
  const hidesForward = useIsBlocked(message?.forwarded?.userId);
  const users = useMentionedUsers(
    message?.mentions,
    message ? [...pollOptions(message), forwardedText(message)].join("\n") : "",
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: the result depends on the parser
  return useMemo(
    () =>
      message
        ? summarize(message, { selfId, t, hidesForward }, (text, mentions, isNote) =>
            plainText(isWhole ? text : (excerptOf(text) ?? text), mentions, users, isNote),
          )
        : "",
    [message, isWhole, selfId, t, hidesForward, users, parser],
  );
}

/** Returns the start of the summary, for quotes and lists. It hides the messages of blocked users. */
export function usePreview(message: Summarized | null | undefined): string {
  const t = useT();
  const summary = useSummary(message, false);
  return useIsHiddenByBlock(message) && message?.messageType !== "deleted"
    ? t("message.blocked")
    : summary.slice(0, MAX_PREVIEW_LENGTH);
}

/** Returns any other text that a user wrote, such as a topic or a status, as one plain line. */
export function usePlainText(text = ""): string {
  return plainText(text, undefined, useMentionedUsers(undefined, text));
}
