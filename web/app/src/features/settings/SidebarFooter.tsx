import { useCanAdminister } from "@kodama/chat";
import { cx, Link } from "@kodama/ui";
import type { Route } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { type LucideIcon, Shield, SlidersHorizontal, UsersRound } from "lucide-react";
import type { ReactNode } from "react";
import { useRoute } from "../../browser/router";

/** The sidebar footer: the user's avatar, and links to People, Administration and Settings. */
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
    <div className={cx("flex items-center py-1.5", rail && "flex-col-reverse gap-0.5")}>
      {children}
      <FooterLink to={{ page: "people" }} label={t("footer.people")} Icon={UsersRound} />
      {canAdminister && (
        <FooterLink to={{ page: "manage" }} label={t("admin.title")} Icon={Shield} />
      )}
      <FooterLink to={{ page: "settings" }} label={t("settings.title")} Icon={SlidersHorizontal} />
    </div>
  );
}

function FooterLink({
  to,
  label,
  Icon,
}: {
  readonly to: Route;
  readonly label: string;
  readonly Icon: LucideIcon;
}) {
  const here = useRoute().page === to.page;
  return (
    <Link
      to={to}
      title={label}
      aria-label={label}
      aria-current={here ? "page" : undefined}
      className={cx(
        "flex size-8 shrink-0 items-center justify-center rounded-lg",
        here
          ? "bg-raise text-ink shadow-[inset_0_0_0_1px_var(--line)]"
          : "text-ink-soft hover:bg-wash hover:text-ink",
      )}
    >
      <Icon size={17} strokeWidth={1.75} aria-hidden="true" />
    </Link>
  );
}
