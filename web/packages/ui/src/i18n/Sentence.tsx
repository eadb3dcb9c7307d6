/** Unicode's first strong isolate and pop directional isolate characters. */
const ISOLATE = "\u2068";
const END = "\u2069";

/** Marks a value as a name, for interpolation into a sentence. */
export function isolateName(name: string): string {
  return ISOLATE + name + END;
}

/** Renders a text with names, which browser translation leaves unchanged. */
export function Sentence({ text }: { readonly text: string }) {
  return (
    <span>
      {text.split(/[\u2068\u2069]+/).map((part, i) => {
        // Names are at odd indexes, and keep their indexes when the sentence changes.
        const key = i;
        return i % 2 === 1 ? (
          <bdi key={key} translate="no">
            {part}
          </bdi>
        ) : (
          part !== "" && <span key={key}>{part}</span>
        );
      })}
    </span>
  );
}
