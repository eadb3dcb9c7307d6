import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

/** The placeholder for an expired message whose thread still has replies. */
export default function ExpiredRoot({
  roomId,
  rootSeq,
}: {
  readonly roomId: string;
  readonly rootSeq: number;
}) {
  const t = useT();
  return (
    <p className="flex flex-wrap items-center gap-x-3 px-4 text-sm text-ink-faint">
      <span>{t("history.expired")}</span>
      <Link
        to={{ page: "room", roomId, panel: "thread", root: rootSeq }}
        className="flex min-h-8 items-center font-semibold text-accent-text hover:underline max-md:min-h-11"
      >
        {t("history.expired.replies")}
      </Link>
    </p>
  );
}
