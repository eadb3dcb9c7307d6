import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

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
