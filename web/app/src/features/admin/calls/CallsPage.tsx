import { useT } from "@kodama/react/internal/i18n/i18n";
import { ErrorNotice } from "@kodama/react/internal/ui/Notice";
import { SettingGroup } from "@kodama/react/internal/ui/Setting";
import { MeetingLinkForm } from "./MeetingLinkForm";
import { RelaySection } from "./RelaySection";

/** The administration of calls: the relay test and the meeting link template. */
export default function CallsPage() {
  const t = useT();
  return (
    <>
      {!window.isSecureContext && <ErrorNotice>{t("adminCalls.insecure")}</ErrorNotice>}
      <SettingGroup title={t("relay.title")}>
        <RelaySection />
      </SettingGroup>
      <SettingGroup title={t("meetingLinks.title")}>
        <MeetingLinkForm />
      </SettingGroup>
    </>
  );
}
