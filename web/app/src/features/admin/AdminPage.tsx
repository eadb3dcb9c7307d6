import { ArrowLeft } from "lucide-react";
import { Suspense, useEffect } from "react";
import { useWidth } from "../../browser/page";
import { navigate } from "../../browser/router";
import { useCanAdminister, useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Link } from "../../ui/Link";
import { Loading } from "../../ui/Loading";
import { Empty } from "../../ui/Notice";
import { Page } from "../../ui/Page";
import { AdminNavigation } from "./AdminNavigation";
import { HealthProblems, HealthProblemsContext } from "./operations/HealthProblems";
import { useHealthProblems } from "./operations/useHealthProblems";
import { SECTION_GROUPS } from "./sections";

const SECTIONS = SECTION_GROUPS.flatMap((group) => group.sections);

/** The Administration area: the navigation and one section. Phones show one of them at a time. */
export default function AdminPage({ sectionId }: { readonly sectionId: string | undefined }) {
  const t = useT();
  const isNarrow = useWidth() === "narrow";
  const isAdmin = useChatState((state) => state.self.admin === true);
  const canAdminister = useCanAdminister();
  const problems = useHealthProblems(isAdmin);
  const allowed = SECTIONS.filter(({ managers }) => isAdmin || (managers && canAdminister));
  const id = sectionId ?? (isNarrow ? undefined : allowed[0]?.id);
  const section = allowed.find((item) => item.id === id);
  const isUnknown = canAdminister && !SECTIONS.some((item) => item.id === id);
  useEffect(() => {
    if (id !== sectionId) {
      navigate({ page: "manage", section: id }, "replace");
    }
  }, [id, sectionId]);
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
          <AdminNavigation allowed={allowed} current={section} />
        </nav>
      )}
      <div className="sheet flex min-h-0 min-w-0 flex-1">
        <Page
          key={id}
          title={t(section ? `section.${section.id}` : "admin.title")}
          wide
          parent={
            id && canAdminister
              ? { route: { page: "manage" }, label: t("sections.back") }
              : { route: { page: "settings" }, label: t("ops.back") }
          }
        >
          <HealthProblems problems={problems} />
          {section ? (
            <Suspense fallback={<Loading />}>
              <div className={section.wide ? undefined : "max-w-[42rem]"}>
                <section.Content />
              </div>
            </Suspense>
          ) : canAdminister && id === undefined ? (
            <nav aria-label={t("admin.title")}>
              <AdminNavigation allowed={allowed} />
            </nav>
          ) : (
            <Empty title={t(isUnknown ? "sections.unknown" : "ops.forbidden")} />
          )}
        </Page>
      </div>
    </HealthProblemsContext>
  );
}
