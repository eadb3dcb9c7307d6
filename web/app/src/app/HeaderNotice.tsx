import type { ReactNode } from "react";

/**
 * A notice that floats over the middle of the page header, so that it moves nothing. On phones it is
 * below the header. Only its buttons take clicks.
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
        className="rise absolute inset-x-2 top-14 mx-auto flex min-h-9 w-fit items-center gap-2.5 rounded-2xl bg-raise px-3 py-1 text-xs text-ink-soft shadow-lift md:top-4 md:inset-s-[45%] md:inset-e-52 [&_button]:pointer-events-auto"
      >
        {children}
      </div>
    </div>
  );
}
