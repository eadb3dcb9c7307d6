import type { ReactNode } from "react";
import { Mascot } from "../../ui/Mascot";

/** The mascot with a title, for pages without a conversation. */
export function Greeting({
  title,
  hint,
  children,
}: {
  readonly title: string;
  readonly hint: string;
  readonly children?: ReactNode;
}) {
  return (
    <div className="m-auto flex w-full max-w-[36rem] flex-col items-center px-5 py-6 text-center">
      <Mascot className="h-auto w-50 max-w-[70%]" />
      <h2 className="mt-1 text-xl font-bold md:text-3xl md:leading-snug">{title}</h2>
      <p className="phrases mt-2 text-body leading-relaxed text-ink-soft">{hint}</p>
      {children}
    </div>
  );
}
