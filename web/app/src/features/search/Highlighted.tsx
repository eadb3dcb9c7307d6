import type { Fragment } from "./highlight";

/** Renders a text with its matches marked. */
export function Highlighted({ pieces }: { readonly pieces: readonly Fragment[] }) {
  return pieces.map(({ text, isMatch }, i) => {
    const key = i;
    return isMatch ? (
      <mark
        key={key}
        className="bg-transparent font-bold text-inherit underline decoration-moss decoration-2 underline-offset-[0.22em]"
      >
        {text}
      </mark>
    ) : (
      <span key={key}>{text}</span>
    );
  });
}
