import { useT } from "@kodama/ui/i18n";

/** The status of an agent's thread. The usual one, `active`, is not shown. */
export function SessionStatus({ status }: { readonly status: string | undefined }) {
  const t = useT();
  return status === "processing" || status === "suspended" || status === "closed" ? (
    <span className="shrink-0 rounded-md bg-wash px-1.5 py-0.5 text-xs text-ink-soft">
      {t(`agents.status.${status}`)}
    </span>
  ) : null;
}
