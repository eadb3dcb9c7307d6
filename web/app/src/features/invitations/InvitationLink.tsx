import {
  type Language,
  loadLanguage,
  matchLanguage,
  useDates,
  useLanguage,
  useT,
} from "@kodama/ui/i18n";
import { useState } from "react";
import { CopyField } from "../../ui/CopyField";
import { LanguageSelect } from "../../ui/LanguageSelect";
import { QrCode } from "../../ui/QrCode";
import { invitationText, type ShareableInvitation } from "./invitations";
import { LoopbackWarning } from "./LoopbackWarning";

/** Shows an invitation as a QR code, a link to copy, and a ready-made message. */
export function InvitationLink({ invitation }: { readonly invitation: ShareableInvitation }) {
  const t = useT();
  const dates = useDates();
  const [language, setLanguage] = useState<Language>(useLanguage.getState().language);
  return (
    <div className="space-y-4">
      <LoopbackWarning url={invitation.url} />
      <div className="flex flex-wrap items-center justify-center gap-4">
        <QrCode text={invitation.url} label={t("invite.qr")} />
        <div className="min-w-52 flex-1">
          <CopyField
            label={t("invite.link")}
            hint={t("invite.until", { day: dates.date(new Date(invitation.expiresAt)) })}
            value={invitation.url}
          />
        </div>
      </div>
      <div>
        <CopyField
          label={t("invite.text")}
          value={invitationText(invitation, language)}
          lines={6}
          lang={language}
        />
        <div className="mt-2">
          <LanguageSelect
            value={language}
            onChange={async (tag) => {
              const next = matchLanguage(tag);
              await loadLanguage(next);
              setLanguage(next);
            }}
          />
        </div>
      </div>
    </div>
  );
}
