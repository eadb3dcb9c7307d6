import { useLoad } from "@kodama/ui/requests";
import type { Highlighter } from "./highlighter";

let highlighter: Highlighter | undefined;

async function loadHighlighter(): Promise<Highlighter> {
  const { Highlighter } = await import("./highlighter");
  highlighter ??= new Highlighter();
  return highlighter;
}

/** Shows code at once and colours it later, without changing its size. Give it its text as the key. */
export function HighlightedCode({
  language,
  text,
}: {
  readonly language: string;
  readonly text: string;
}) {
  const { value } = useLoad(
    async (signal) => (await loadHighlighter()).highlight(language, text, signal),
    [language, text],
    { refresh: false },
  );
  const tokens = value ?? highlighter?.cached(language, text) ?? [];
  return (
    <code>
      {tokens.length === 0
        ? text
        : tokens.map((token, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the tokens never change order
            <span key={index} style={{ color: token.color }}>
              {token.text}
            </span>
          ))}
    </code>
  );
}
