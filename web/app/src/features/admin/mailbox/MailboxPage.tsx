import { SettingGroup } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { AliasList } from "./AliasList";
import { MailboxForm } from "./MailboxForm";
import { MailboxState } from "./MailboxState";

/** Incoming email: the IMAP mailbox with its state, and the aliases of the channels' addresses. */
export default function MailboxPage() {
  const t = useT();
  const [saves, setSaves] = useState(0);
  return (
    <>
      <SettingGroup title={t("mailbox.title")}>
        <MailboxState key={saves} />
        <MailboxForm onSaved={() => setSaves((count) => count + 1)} />
      </SettingGroup>
      <SettingGroup title={t("mailbox.aliases")}>
        <AliasList />
      </SettingGroup>
    </>
  );
}
