import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

export function ForgotPasswordLink() {
  const t = useT();
  return (
    <p className="mt-5 text-center text-sm">
      <Link
        to={{ page: "forgotten" }}
        className="text-ink-soft underline underline-offset-2 hover:text-ink"
      >
        {t("auth.forgotten")}
      </Link>
    </p>
  );
}
