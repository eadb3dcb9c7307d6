import { type ReactNode, Suspense, useState } from "react";
import { useWidth } from "../../browser/page";
import { useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Loading } from "../../ui/Loading";
import { lazyComponent } from "../../ui/lazy";
import { Empty } from "../../ui/Notice";
import { Page } from "../../ui/Page";
import { SegmentedControl } from "../../ui/SegmentedControl";
import { LegalHolds } from "../compliance/LegalHolds";
import { ExportChat } from "../importexport/ExportChat";
import { ImportChat } from "../importexport/ImportChat";
import { Bots } from "../integrations/bots/Bots";
import { AuditLog } from "./audit/AuditLog";
import { CurrentHealthProblems } from "./operations/HealthProblems";
import { AdminRoomList } from "./rooms/AdminRoomList";
import { TeamSettings } from "./settings/TeamSettings";
import { UserList } from "./users/UserList";

const GroupList = lazyComponent(() => import("./groups/GroupList"));
const ReportQueue = lazyComponent(() => import("./reports/ReportQueue"));
const DirectoryPage = lazyComponent(() => import("./directory/DirectoryPage"));
const CallsPage = lazyComponent(() => import("./calls/CallsPage"));

type Tab = "people" | "rooms" | "groups" | "reports" | "directory" | "calls" | "settings" | "log";

/** The administration page: users, groups, rooms, reports, directory sync, calls, settings and the audit log. */
export default function AdminPage({
  actionsSlot,
  maintenanceSlot,
}: {
  readonly actionsSlot: ReactNode;
  /** The server's maintenance status, shown above the settings. */
  readonly maintenanceSlot?: ReactNode;
}) {
  const t = useT();
  const isAdmin = useChatState((state) => state.self.admin === true);
  const [part, setPart] = useState<Tab>("people");
  const isNarrow = useWidth() === "narrow";
  if (!isAdmin) {
    return (
      <Page title={t("admin.title")}>
        <Empty title={t("ops.forbidden")} />
      </Page>
    );
  }
  return (
    <Page title={t(isNarrow ? "admin.open" : "admin.title")} actionsSlot={actionsSlot}>
      <CurrentHealthProblems>
        <SegmentedControl<Tab>
          compact
          label={t("admin.part")}
          value={part}
          options={[
            { value: "people", label: t("footer.people") },
            { value: "groups", label: t("groups.title") },
            { value: "rooms", label: t("adminRooms.title") },
            { value: "reports", label: t("reports.title") },
            { value: "directory", label: t("directory.title") },
            { value: "calls", label: t("adminCalls.title") },
            { value: "settings", label: t("settings.title") },
            { value: "log", label: t("audit.title") },
          ]}
          onChange={setPart}
        />
        <div className="mt-4">
          {part === "people" && <UserList />}
          {part === "rooms" && <AdminRoomList />}
          {part === "settings" && (
            <div className="space-y-5">
              {maintenanceSlot}
              <TeamSettings />
              <Bots />
              <LegalHolds />
              <ImportChat />
              <ExportChat />
            </div>
          )}
          {part === "log" && <AuditLog />}
          <Suspense fallback={<Loading />}>
            {part === "groups" && <GroupList />}
            {part === "reports" && <ReportQueue />}
            {part === "directory" && <DirectoryPage />}
            {part === "calls" && <CallsPage />}
          </Suspense>
        </div>
      </CurrentHealthProblems>
    </Page>
  );
}
