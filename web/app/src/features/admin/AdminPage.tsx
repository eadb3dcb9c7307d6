import { useCanAdminister, useChatState } from "@kodama/chat";
import { Empty, Link, Loading } from "@kodama/ui";
import { pathOf, useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { ArrowLeft, CircleHelp } from "lucide-react";
import { Suspense, useLayoutEffect } from "react";
import { BASE } from "../../browser/base";
import { navigate } from "../../browser/router";
import { Page } from "../../ui/Page";
import { AdminNavigation, PartTabs } from "./AdminNavigation";
import { manualPath } from "./manualPages";
import { HealthProblems, HealthProblemsContext } from "./operations/HealthProblems";
import { useHealthProblems } from "./operations/useHealthProblems";
import { PART_CONTENT } from "./parts";
import {
  ADMIN_SECTIONS,
  type AdminPart,
  type AdminRoute,
  type AdminSection,
  canonicalRoute,
} from "./sections";
import { useRevealSetting } from "./useRevealSetting";

/** The Administration area: the navigation and one page. Phones show one of them at a time. */
export default function AdminPage({ route: requested }: { readonly route: AdminRoute }) {
  const t = useT();
  const isNarrow = useWidth() === "narrow";
  const isAdmin = useChatState((state) => state.self.admin === true);
  const canAdminister = useCanAdminister();
  const problems = useHealthProblems(isAdmin);
  const allowed = ADMIN_SECTIONS.map((section) => ({
    ...section,
    parts: section.parts.filter(({ managers }) => isAdmin || (managers && canAdminister)),
  })).filter(({ parts }) => parts.length > 0);
  const route = canonicalRoute({
    ...requested,
    section: requested.section ?? (isNarrow ? undefined : allowed[0]?.id),
  });
  const { section, part } = find(allowed, route);
  const isUnknown = canAdminister && find(ADMIN_SECTIONS, route).part === undefined;
  // A passive effect could follow a click on a section, and undo it.
  useLayoutEffect(() => {
    if (pathOf(route) !== pathOf(requested)) {
      navigate(route, "replace");
    }
  }, [route, requested]);
  return (
    <HealthProblemsContext value={problems}>
      {!isNarrow && (
        <nav
          aria-label={t("admin.title")}
          className="quiet-scroll w-56 shrink-0 overflow-y-auto px-2 py-3 print:hidden"
        >
          <Link
            to={{ page: "home" }}
            className="flex min-h-9 items-center gap-2 rounded-lg px-2 text-sm font-semibold hover:bg-wash"
          >
            <ArrowLeft size={17} aria-hidden="true" />
            <span>{t("ops.back")}</span>
          </Link>
          <AdminNavigation sections={allowed} current={section} />
        </nav>
      )}
      <div className="sheet flex min-h-0 min-w-0 flex-1">
        <Page
          key={route.section}
          title={t(section?.title ?? "admin.title")}
          wide
          actionsSlot={
            part && (
              <a
                href={BASE + manualPath(part.id)}
                target="_blank"
                rel="noreferrer"
                className="flex min-h-11 items-center gap-1.5 rounded-lg px-2 text-sm text-ink-soft hover:bg-wash md:min-h-9 print:hidden"
              >
                <CircleHelp size={17} aria-hidden="true" />
                <span>{t("settings.help")}</span>
              </a>
            )
          }
          parent={
            route.section && canAdminister
              ? { route: { page: "manage" }, label: t("sections.back") }
              : { route: { page: "settings" }, label: t("ops.back") }
          }
        >
          {section && part && section.parts.length > 1 && (
            <PartTabs section={section} current={part} />
          )}
          <HealthProblems problems={problems} />
          {part ? (
            // Each URL gets a new form, because leaving a URL discards the unsaved changes.
            <Part key={pathOf(route)} part={part} setting={route.setting} />
          ) : canAdminister && route.section === undefined ? (
            <nav aria-label={t("admin.title")}>
              <AdminNavigation sections={allowed} />
            </nav>
          ) : (
            <Empty title={t(isUnknown ? "sections.unknown" : "ops.forbidden")} />
          )}
        </Page>
      </div>
    </HealthProblemsContext>
  );
}

function find(sections: readonly AdminSection[], route: AdminRoute) {
  const section = sections.find(({ id }) => id === route.section);
  return { section, part: section?.parts.find(({ id }) => id === (route.part ?? id)) };
}

function Part({
  part,
  setting,
}: {
  readonly part: AdminPart;
  readonly setting: string | undefined;
}) {
  const t = useT();
  const Content = PART_CONTENT[part.id];
  const [, label] = Object.entries(part.settings ?? {}).find(([id]) => id === setting) ?? [];
  const ref = useRevealSetting(label && t(label));
  return (
    <div ref={ref} className={part.wide ? undefined : "max-w-[42rem]"}>
      <Suspense fallback={<Loading />}>{Content && <Content />}</Suspense>
    </div>
  );
}
