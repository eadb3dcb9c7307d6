import { useEffect, useState } from "react";
import { Highlighter } from "./highlighter";

const highlighter = new Highlighter();

/** Shows code at once and colours it later, without changing its size. Give it its text as the key. */
export function HighlightedCode({
  language,
  text,
}: {
  readonly language: string;
  readonly text: string;
}) {
  const [tokens, setTokens] = useState(() => highlighter.cached(language, text) ?? []);
  useEffect(() => {
    const abort = new AbortController();
    void highlighter
      .highlight(language, text, abort.signal)
      .then((found) => found.length > 0 && setTokens(found));
    return () => abort.abort();
  }, [language, text]);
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
