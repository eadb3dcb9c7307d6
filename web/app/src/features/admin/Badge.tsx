/** A state beside the name of a user or a room. */
export function Badge({ text }: { readonly text: string }) {
  return (
    <span className="shrink-0 rounded-md bg-wash px-1.5 text-xs leading-5 text-ink-soft">
      {text}
    </span>
  );
}
