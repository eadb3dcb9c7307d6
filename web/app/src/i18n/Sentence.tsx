/** Unicode's marks around a piece of text that stands by itself: the first strong isolate, and its end. */
const ISOLATE = "\u2068";
const END = "\u2069";

/** A name as a value of a text that a `Sentence` shows. */
export function isolateName(name: string): string {
  return ISOLATE + name + END;
}

/** A text with names in it, which are not translated with the rest when the browser translates. */
export function Sentence({ text }: { readonly text: string }) {
  return (
    <span>
      {text.split(/[\u2068\u2069]/).map((part, i) => {
        // Names are at the odd places; a sentence that changes has the same places again.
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
