/** Stands in for a component while the chat's code or texts cannot be downloaded. */
export function LoadFailure({ text }: { readonly text: string | undefined }) {
  return (
    text && (
      <p role="alert" dir="auto" className="m-auto p-4 text-center text-ink-soft">
        {text}
      </p>
    )
  );
}
