import { type ReactNode, useState } from "react";
import { useWidth } from "../../browser/page";
import { useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Empty } from "../../ui/Notice";
import { Page } from "../../ui/Page";
import { Choice } from "../../ui/SegmentedControl";
import { Holds } from "../compliance/LegalHolds";
import { ExportChat } from "../importexport/ExportChat";
import { ImportChat } from "../importexport/ImportChat";
import { Bots } from "../integrations/bots/Bots";
import { AuditLog } from "./audit/AuditLog";
import { RoomsList } from "./rooms/AdminRoomList";
import { TeamSettings } from "./settings/TeamSettings";
import { PeopleList } from "./users/UserList";

type Part = "people" | "rooms" | "settings" | "log";

/** For administrators: who is on the server, what holds for everybody, and who did what. */
export default function ManagePage({
  actionsSlot,
  upkeepSlot,
}: {
  readonly actionsSlot: ReactNode;
  /** How the server itself is, above its settings. */
  readonly upkeepSlot?: ReactNode;
}) {
  const t = useT();
  const isAdmin = useChatState((state) => state.self.admin === true);
  const [part, setPart] = useState<Part>("people");
  const isNarrow = useWidth() === "narrow";
  if (!isAdmin) {
    return (
      <Page title={t("manage.title")}>
        <Empty title={t("ops.forbidden")} />
      </Page>
    );
  }
  return (
    <Page title={t(isNarrow ? "manage.open" : "manage.title")} actionsSlot={actionsSlot}>
      <Choice<Part>
        compact
        label={t("manage.part")}
        value={part}
        options={[
          { value: "people", label: t("foot.people") },
          { value: "rooms", label: t("kept.title") },
          { value: "settings", label: t("settings.title") },
          { value: "log", label: t("audit.title") },
        ]}
        onChange={setPart}
      />
      <div className="mt-4">
        {part === "people" && <PeopleList />}
        {part === "rooms" && <RoomsList />}
        {part === "settings" && (
          <div className="space-y-5">
            {upkeepSlot}
            <TeamSettings />
            <Bots />
            <Holds />
            <ImportChat />
            <ExportChat />
          </div>
        )}
        {part === "log" && <AuditLog />}
      </div>
    </Page>
  );
}
