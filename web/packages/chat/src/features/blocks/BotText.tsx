import type { BlockText, Mention } from "@kodama/client";
import { textDirection } from "@kodama/ui/text";
import { createContext, memo, useContext, useMemo } from "react";
import { useMentionedUsers } from "../../content/useMentionedUsers";
import { renderInline } from "../../markdown/inline";
import { Markdown } from "../../markdown/Markdown";
import { parseInline } from "../../markdown/parse";
import { findMentions, unknownUsernames } from "../../markdown/richText";
import { KeywordContext } from "../../markdown/TextRun";
import { useChannelLinks } from "./useChannelLinks";

/** Describes the message around a text. Views and ephemeral messages use the default. */
export const MessageTextContext = createContext<{
  /** The mentions that the server has resolved, by their text, such as `@ann` or `@here`. */
  readonly mentions: ReadonlyMap<string, Mention>;
  readonly collapsible: boolean;
}>({ mentions: new Map(), collapsible: false });

/** Renders a text of a block. Literal text has no formatting except custom emoji. */
export const BotText = memo(function BotText({
  text: { text, markdown },
  inline = false,
}: {
  readonly text: BlockText;
  readonly inline?: boolean;
}) {
  const { collapsible } = useContext(MessageTextContext);
  const keywords = useContext(KeywordContext);
  const source = useChannelLinks(markdown ? text : "");
  const mentions = useMentions(source);
  if (markdown && !inline) {
    return (
      <div data-prose className="min-w-0">
        <Markdown source={source} mentions={mentions} collapsible={collapsible} />
      </div>
    );
  }
  const nodes = markdown ? parseInline(source, mentions) : [{ kind: "text", text } as const];
  return (
    <span
      // Remounts a changed text, because browser translation may have replaced its nodes.
      key={JSON.stringify([nodes, keywords])}
      data-prose
      dir={textDirection(text)}
      lang={/[\p{sc=Hira}\p{sc=Kana}]/u.test(text) ? "ja" : undefined}
      className={inline ? undefined : "block typed"}
    >
      {nodes.map(renderInline)}
    </span>
  );
});

/** Finds the mentions in a text. It searches only for the users that the message does not list. */
function useMentions(text: string): readonly Mention[] {
  const { mentions } = useContext(MessageTextContext);
  // The text of a mention stands in for its user ID, which `@all` and groups do not have.
  const listed = useMemo(
    () => [...mentions.keys()].map((name) => ({ username: name.slice(1), userId: name })),
    [mentions],
  );
  const others = useMemo(() => unknownUsernames(text, listed), [text, listed]);
  const users = useMentionedUsers(undefined, others.map((name) => `@${name}`).join(" "));
  return useMemo(
    () =>
      findMentions(text, [...(users?.values() ?? []), ...listed]).map((found) => ({
        ...(mentions.get(found.userId ?? "") ?? found),
        from: found.from,
        to: found.to,
      })),
    [text, users, listed, mentions],
  );
}
