import { Shield, SlidersHorizontal, UsersRound } from "lucide-react";
import type { ReactNode } from "react";
import { type Route, useRoute } from "../../browser/router";
import { useCanAdminister } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { cx } from "../../ui/classes";
import { Link } from "../../ui/Link";

/** The sidebar footer, with links to the Administration area, the user directory and settings. */
export function SidebarFooter({
  rail,
  children,
}: {
  readonly rail: boolean;
  readonly children?: ReactNode;
}) {
  const t = useT();
  const canAdminister = useCanAdminister();
  return (
    <div className="flex flex-col py-1.5">
      {canAdminister && (
        <FooterLink to={{ page: "manage" }} label={t("admin.title")} rail={rail}>
          <Shield size={17} strokeWidth={1.75} aria-hidden="true" />
        </FooterLink>
      )}
      <div className={cx("flex gap-0.5", rail ? "flex-col" : "flex-wrap")}>
        <FooterLink to={{ page: "people" }} label={t("footer.people")} rail={rail}>
          <UsersRound size={17} strokeWidth={1.75} aria-hidden="true" />
        </FooterLink>
        <FooterLink to={{ page: "settings" }} label={t("settings.title")} rail={rail}>
          <SlidersHorizontal size={17} strokeWidth={1.75} aria-hidden="true" />
        </FooterLink>
      </div>
      {children}
    </div>
  );
}

function FooterLink({
  to,
  rail,
  label,
  children,
}: {
  readonly to: Route;
  readonly rail: boolean;
  readonly label: string;
  readonly children: ReactNode;
}) {
  const here = useRoute().page === to.page;
  return (
    <Link
      to={to}
      title={rail ? label : undefined}
      aria-current={here ? "page" : undefined}
      className={cx(
        "flex min-h-8 min-w-0 flex-auto items-center gap-2 rounded-lg px-2 text-sm",
        rail && "justify-center",
        here
          ? "bg-raise text-ink shadow-[inset_0_0_0_1px_var(--line)]"
          : "text-ink-soft hover:bg-wash",
      )}
    >
      <span className="flex w-5 shrink-0 justify-center">{children}</span>
      <span className={rail ? "sr-only" : "truncate"}>{label}</span>
    </Link>
  );
}
