import type { ReactNode } from "react";

/**
 * A notice that floats over the middle of the page header, so that it moves nothing. Only its buttons
 * take clicks. A phone has no free space there, so it gets a row above the page.
 */
export function HeaderNotice({
  role,
  children,
}: {
  readonly role?: "status";
  readonly children: ReactNode;
}) {
  return (
    <div className="pointer-events-none relative z-40 print:hidden">
      <div
        role={role}
        className="rise flex min-h-9 items-center justify-center gap-2.5 bg-raise px-3 py-1 text-xs text-ink-soft max-md:border-b max-md:border-line md:absolute md:top-4 md:inset-s-[45%] md:inset-e-52 md:mx-auto md:w-fit md:rounded-2xl md:shadow-lift [&_button]:pointer-events-auto"
      >
        {children}
      </div>
    </div>
  );
}
