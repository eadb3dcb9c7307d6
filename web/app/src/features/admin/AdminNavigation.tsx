import { cx, Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import {
  ArrowDownUp,
  Blocks,
  ChevronRight,
  Hash,
  KeyRound,
  LayoutDashboard,
  type LucideIcon,
  MessagesSquare,
  Scale,
  Server,
  ShieldCheck,
  Users,
} from "lucide-react";
import type { AdminPart, AdminSection } from "./sections";

const ICONS: Readonly<Record<string, LucideIcon>> = {
  overview: LayoutDashboard,
  users: Users,
  channels: Hash,
  permissions: ShieldCheck,
  "sign-in": KeyRound,
  messages: MessagesSquare,
  integrations: Blocks,
  "import-export": ArrowDownUp,
  compliance: Scale,
};

/** The links to the pages. */
export function AdminNavigation({
  sections,
  current,
}: {
  readonly sections: readonly AdminSection[];
  readonly current?: AdminSection | undefined;
}) {
  const t = useT();
  return (
    <ul className="mt-2">
      {sections.map(({ id, title }) => {
        const Icon = ICONS[id] ?? Server;
        return (
          <li key={id}>
            <Link
              to={{ page: "manage", section: id }}
              aria-current={id === current?.id ? "page" : undefined}
              className={cx(
                "flex min-h-12 items-center gap-2.5 rounded-lg px-2 md:min-h-8 md:gap-2 md:text-sm",
                id === current?.id
                  ? "bg-raise font-semibold shadow-[inset_0_0_0_1px_var(--line)]"
                  : "hover:bg-wash md:text-ink-soft",
              )}
            >
              <Icon size={17} aria-hidden="true" className="shrink-0" />
              <span className="min-w-0 flex-1">{t(title)}</span>
              <ChevronRight size={18} aria-hidden="true" className="text-ink-faint md:hidden" />
            </Link>
          </li>
        );
      })}
    </ul>
  );
}

/** The links to the parts of a page. They wrap, so that none is hidden on a phone. */
export function PartTabs({
  section,
  current,
}: {
  readonly section: AdminSection;
  readonly current: AdminPart;
}) {
  const t = useT();
  return (
    <nav
      aria-label={t(section.title)}
      className="mb-3 flex flex-wrap gap-x-5 border-b border-line print:hidden"
    >
      {section.parts.map(({ id, title }, index) => (
        <Link
          key={id}
          to={{ page: "manage", section: section.id, part: index > 0 ? id : undefined }}
          aria-current={id === current.id ? "page" : undefined}
          className={cx(
            "-mb-px flex min-h-11 items-center border-b-2 text-sm font-semibold -outline-offset-2 md:min-h-9",
            id === current.id ? "border-ink" : "border-transparent text-ink-soft hover:text-ink",
          )}
        >
          {t(title)}
        </Link>
      ))}
    </nav>
  );
}
