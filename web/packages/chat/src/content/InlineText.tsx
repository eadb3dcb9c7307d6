import { renderInline } from "../markdown/inline";
import { mentionsByUsername, parseInline } from "../markdown/parse";
import { useMentionedUsers } from "./useMentionedUsers";
import { usePlainText } from "./useSummary";

/**
 * Renders a short text that a user wrote, such as a topic or a status, with the formatting, links
 * and display names of a message. Inside a button or a link, use `usePlainText`.
 */
export function InlineText({ text }: { readonly text: string }) {
  const plain = usePlainText(text);
  const mentions = mentionsByUsername(text, useMentionedUsers(undefined, text));
  const nodes = parseInline(text, mentions);
  // The key remounts a changed text, because browser translation may have replaced its nodes.
  return (
    <span key={JSON.stringify(nodes)} title={plain} data-prose>
      {nodes.map(renderInline)}
    </span>
  );
}
