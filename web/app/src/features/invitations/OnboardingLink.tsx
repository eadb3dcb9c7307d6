import { useT } from "@kodama/react/internal/i18n/i18n";
import { Link } from "@kodama/react/internal/ui/Link";

/** A link to the initial setup page, for the first user on a server. */
export function OnboardingLink() {
  const t = useT();
  return (
    <Link
      to={{ page: "start" }}
      className="inline-flex min-h-11 items-center rounded-lg bg-accent px-5 font-semibold text-accent-ink hover:bg-accent-hover"
    >
      {t("onboarding.open")}
    </Link>
  );
}
