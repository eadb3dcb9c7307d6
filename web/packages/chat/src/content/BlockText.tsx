import type { Language } from "@kodama/ui/i18n";
import { Markdown } from "../markdown/Markdown";
import { mentionsByUsername } from "../markdown/parse";
import { useMentionedUsers } from "./useMentionedUsers";

/** Renders Markdown for which the server lists no mentions, such as a forwarded message. */
export function BlockText({
  text,
  language,
}: {
  readonly text: string;
  readonly language?: Language | undefined;
}) {
  const users = useMentionedUsers(undefined, text);
  return (
    <Markdown
      source={text}
      language={language}
      mentions={users && mentionsByUsername(text, users)}
    />
  );
}
