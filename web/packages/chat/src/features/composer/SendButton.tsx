import { useT } from "@kodama/ui/i18n";
import { ArrowUp } from "lucide-react";

/** Submits a composer's form. */
export function SendButton({ disabled }: { readonly disabled: boolean }) {
  const t = useT();
  return (
    <button
      type="submit"
      aria-label={t("composer.send")}
      title={t("composer.send")}
      disabled={disabled}
      className="flex size-10 shrink-0 items-center justify-center rounded-xl bg-accent text-accent-ink transition-colors hover:bg-accent-hover disabled:bg-wash disabled:text-ink-faint"
    >
      <ArrowUp size={19} aria-hidden="true" />
    </button>
  );
}
