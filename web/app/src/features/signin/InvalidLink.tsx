import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { AuthLayout } from "./AuthLayout";

/** The page for an expired or invalid link, with the next step. */
export function InvalidLink({ title, hint }: { readonly title: string; readonly hint: string }) {
  const t = useT();
  return (
    <AuthLayout>
      <h1 className="phrases text-lg font-bold">{title}</h1>
      <p className="phrases mt-2 text-ink-soft">{hint}</p>
      <p className="mt-5">
        <Link
          to={{ page: "home" }}
          how="replace"
          className="font-semibold text-accent-text underline underline-offset-2"
        >
          {t("invited.toChat")}
        </Link>
      </p>
    </AuthLayout>
  );
}
