import type { Message } from "@kodama/client";

/** The properties that a user reads. */
export type Parts = Pick<Message, "content" | "files" | "forwarded" | "messageType" | "poll">;

/** Returns what the author wrote: "" if the content only repeats file names or forwarded text. */
export function ownText({ content, forwarded, messageType }: Parts): string {
  return messageType === "file" || content === forwarded?.content ? "" : content;
}

/** Returns the forwarded text, or "" if there is none or it only repeats the file names. */
export function forwardedText({ forwarded }: Pick<Parts, "forwarded">): string {
  return forwarded && forwarded.content !== fileNames(forwarded).join("\n")
    ? forwarded.content
    : "";
}

export function pollOptions({ poll }: Parts): readonly string[] {
  return poll?.options.map(({ text }) => text) ?? [];
}

/** Returns the names of the files of messages and forwarded copies. */
export function fileNames(...owners: (Pick<Parts, "files"> | undefined)[]): readonly string[] {
  return owners.flatMap((owner) => owner?.files ?? []).map(({ name }) => name);
}

/** Returns the whole message as Markdown. The names of files stand in for a missing text. */
export function fullText(message: Parts): string {
  const own = ownText(message);
  const forwarded = forwardedText(message);
  const parts = [
    own,
    pollOptions(message)
      .map((option) => `- ${option}`)
      .join("\n"),
    own && forwarded ? forwarded.replace(/^/gm, "> ") : forwarded,
  ];
  return parts.filter(Boolean).join("\n\n") || fileNames(message, message.forwarded).join("\n");
}

/** Returns the host of a valid HTTP or HTTPS URL. */
export function hostOf(url: string): string | undefined {
  try {
    return /^https?:\/\//i.test(url) ? new URL(url).host : undefined;
  } catch {
    return undefined;
  }
}
