import { LoaderCircle } from "lucide-react";

/** A loading spinner. The label is for screen readers. */
export function Spinner({ label }: { readonly label: string }) {
  return (
    <span role="status" className="inline-flex text-ink-faint">
      <LoaderCircle size={20} aria-hidden="true" className="animate-spin" />
      <span className="sr-only">{label}</span>
    </span>
  );
}
