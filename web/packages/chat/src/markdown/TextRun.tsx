import { keywordRanges, splitAtNeutral } from "@kodama/ui/text";
import { type ComponentType, createContext, Fragment, type ReactNode, useContext } from "react";

/** Supplies the component that renders text with colons, which may contain custom emoji. */
export const EmojiTextContext = createContext<ComponentType<{ readonly text: string }>>(
  ({ text }) => text,
);

/** The notification keywords to mark. */
export const KeywordContext = createContext<readonly string[] | undefined>(undefined);

/** Renders unformatted text, with custom emoji and marked keywords. */
export function TextRun({ text }: { readonly text: string }): ReactNode {
  const keywords = useContext(KeywordContext);
  const EmojiText = useContext(EmojiTextContext);
  const plain = (part: string, key: number) =>
    part.includes(":") ? <EmojiText key={key} text={part} /> : part;
  const marked = (part: string) => {
    const nodes: ReactNode[] = [];
    let end = 0;
    for (const [from, to] of keywords ? markedRanges(part, keywords) : []) {
      const start = Math.max(from, end);
      if (start < to) {
        nodes.push(
          plain(part.slice(end, start), end),
          <mark
            key={-to}
            className="rounded-sm bg-warn-soft text-warn-ink underline decoration-2 underline-offset-[0.22em]"
          >
            {part.slice(start, to)}
          </mark>,
        );
        end = to;
      }
    }
    return [...nodes, plain(part.slice(end), end)];
  };
  const parts = splitAtNeutral(text);
  return parts.length === 1
    ? marked(text)
    : [...parts.entries()].map(([index, part]) => {
        const Wrapper = index % 2 ? "bdi" : Fragment;
        return <Wrapper key={index}>{marked(part)}</Wrapper>;
      });
}

/** Skips emoji shortcodes, which a mark would split. */
export function markedRanges(text: string, keywords: readonly string[]) {
  return keywordRanges(
    text.replace(/:[\w+-]+:/g, ({ length }) => ":".repeat(length)),
    keywords,
  );
}
