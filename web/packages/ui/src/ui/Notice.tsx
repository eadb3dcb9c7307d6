import type { ReactNode } from "react";

/** An error message for the last action. Screen readers announce it immediately. */
export function ErrorNotice({ children }: { readonly children: ReactNode }) {
  return (
    <p role="alert" className="rounded-lg bg-danger-soft px-3 py-2.5 text-sm text-ink">
      {children}
    </p>
  );
}

/** An empty state, with an explanation and suggested actions. */
export function Empty({
  icon,
  title,
  hint,
  children,
}: {
  readonly icon?: ReactNode;
  readonly title: string;
  readonly hint?: string;
  readonly children?: ReactNode;
}) {
  return (
    <div className="flex flex-col items-center gap-2 px-6 py-10 text-center">
      {icon !== undefined && (
        <span className="mb-1 flex size-12 items-center justify-center rounded-full bg-hover text-ink-soft">
          {icon}
        </span>
      )}
      <p className="phrases font-semibold">{title}</p>
      {hint !== undefined && <p className="phrases max-w-xs text-sm text-ink-soft">{hint}</p>}
      {children !== undefined && (
        <div className="mt-3 flex flex-wrap justify-center gap-2">{children}</div>
      )}
    </div>
  );
}
