import { cx } from "@kodama/ui";

/** Returns the classes of an input: like `Field` in an input block, and otherwise like a button. */
export function inputClass(isField: boolean): string {
  return cx(
    "max-w-full min-w-0 rounded-lg border border-line-strong bg-surface text-base text-ink placeholder:text-ink-faint disabled:cursor-not-allowed disabled:opacity-50 aria-busy:animate-pulse aria-invalid:border-danger",
    isField ? "min-h-11 w-full px-3 py-2" : "min-h-10 px-2.5 md:min-h-7.5 md:text-sm",
  );
}
