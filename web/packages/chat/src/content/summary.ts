import type { Mention, Message } from "@kodama/client";
import type { Translate } from "@kodama/ui/i18n";
import { forwardedText, ownText, type Parts, pollOptions } from "./parts";
import { formatDuration, isVoiceMessage } from "./voiceMessage";

export type Summarized = Parts &
  Pick<Message, "call" | "mentions" | "note" | "streaming" | "userId">;

interface Reader {
  readonly selfId: string;
  readonly t: Translate;
  /** Whether the reader has blocked the author of the forwarded message. */
  readonly hidesForward?: boolean;
}

/**
 * Describes a message in one line of plain text: its text, poll, forwarded text, voice messages and
 * file names. The server's `MessageSummary` implements the same rules, and `docs/wire/summary.json`
 * holds both to the same results.
 *
 * @param plain removes the Markdown of one text, and finds its mentions unless they are given
 */
export function summarize(
  message: Summarized,
  { selfId, t, hidesForward }: Reader,
  plain: (markdown: string, mentions?: readonly Mention[], isNote?: boolean) => string,
): string {
  if (message.messageType === "deleted") {
    return t("message.deleted");
  }
  if (message.call) {
    const missed = message.userId === selfId ? "call.unanswered" : "call.missed";
    return t(message.call.missed ? missed : "call.ended");
  }
  if (message.streaming) {
    return t("message.writing");
  }
  const text = plain(ownText(message), message.mentions ?? [], !!message.note);
  const options = pollOptions(message)
    .map((option) => plain(option))
    .join(" / ");
  const all = [message, hidesForward ? undefined : message.forwarded].flatMap(
    (owner) => owner?.files ?? [],
  );
  const files = all.filter((file) => !isVoiceMessage(file)).map(({ name }) => name);
  return join(
    options ? labelled(t("poll.title"), join(text, options)) : text,
    labelled(
      t("forward.label"),
      hidesForward ? t("message.blocked") : plain(forwardedText(message)),
    ),
    ...all
      .filter(isVoiceMessage)
      .map(({ durationMs }) => t("voice.summary", { duration: formatDuration(durationMs) })),
    labelled(t("message.files", { count: files.length }), files.join(", ")),
  );
}

const labelled = (label: string, text: string) => text && `${label}: ${text}`;

const join = (...parts: readonly string[]) => parts.filter(Boolean).join(" · ");
