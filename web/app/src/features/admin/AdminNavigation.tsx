import { ChevronRight } from "lucide-react";
import { useT } from "../../i18n/i18n";
import { cx } from "../../ui/classes";
import { Link } from "../../ui/Link";
import { SECTION_GROUPS, type Section } from "./sections";

/** The grouped links to the sections that the user may open. */
export function AdminNavigation({
  allowed,
  current,
}: {
  readonly allowed: readonly Section[];
  readonly current?: Section | undefined;
}) {
  const t = useT();
  return SECTION_GROUPS.map(({ title, sections }) => {
    const shown = sections.filter((section) => allowed.includes(section));
    return (
      shown.length > 0 && (
        <div key={title} className="mt-3">
          <p aria-hidden="true" className="px-2 pb-0.5 text-xs font-semibold text-ink-faint">
            {t(title)}
          </p>
          <ul aria-label={t(title)}>
            {shown.map((section) => (
              <li key={section.id}>
                <Link
                  to={{ page: "manage", section: section.id }}
                  aria-current={section === current ? "page" : undefined}
                  className={cx(
                    "flex min-h-12 items-center justify-between rounded-lg px-2 md:min-h-7 md:text-sm",
                    section === current
                      ? "bg-raise font-semibold shadow-[inset_0_0_0_1px_var(--line)]"
                      : "hover:bg-wash md:text-ink-soft",
                  )}
                >
                  <span>{t(`section.${section.id}`)}</span>
                  <ChevronRight size={18} aria-hidden="true" className="text-ink-faint md:hidden" />
                </Link>
              </li>
            ))}
          </ul>
        </div>
      )
    );
  });
}
