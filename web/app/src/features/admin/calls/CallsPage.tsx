import { ErrorNotice, SettingGroup } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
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
