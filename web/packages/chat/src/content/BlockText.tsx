import { Markdown } from "../markdown/Markdown";
import { mentionsByUsername } from "../markdown/parse";
import { useMentionedUsers } from "./useMentionedUsers";

/** Renders Markdown for which the server lists no mentions, such as a forwarded message. */
export function BlockText({ text }: { readonly text: string }) {
  const users = useMentionedUsers(undefined, text);
  return <Markdown source={text} mentions={users && mentionsByUsername(text, users)} />;
}
