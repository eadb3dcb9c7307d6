import { useChat } from "@kodama/chat";
import type { ResetLink, UserAccount } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody } from "@kodama/ui";
import { isolateName, Sentence, useDates, useT } from "@kodama/ui/i18n";
import { ConfirmButton } from "@kodama/ui/requests";
import { useState } from "react";
import { CopyField } from "../../../ui/CopyField";
import { ShownOnce } from "../../../ui/ShownOnce";
import { describeSignInError } from "../../signin/policy";

/** Shows a user's password reset link. The administrator never sees the new password. */
export function PasswordResetDialog({
  user,
  link,
  onChanged,
  onClose,
}: {
  readonly user: UserAccount;
  readonly link: ResetLink;
  readonly onChanged: (user: UserAccount) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const dates = useDates();
  const { api } = useChat().client;
  const [ended, setEnded] = useState(false);
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("admin.reset.title", { name: user.displayName })}
      hint={t("admin.reset.hint")}
    >
      <ShownOnce />
      <DialogBody>
        <CopyField
          label={t("admin.reset.link")}
          hint={t("admin.reset.until", { when: dates.full(new Date(link.expiresAt)) })}
          value={link.url}
        />
        {link.sentTo !== undefined && (
          <p className="phrases mt-3">
            <Sentence text={t("admin.reset.sent", { address: isolateName(link.sentTo) })} />
          </p>
        )}
        <p className="phrases mt-5 text-fine text-ink-faint">{t("admin.twoFactor.hint")}</p>
        <ConfirmButton
          kind="plain"
          className="mt-2"
          disabled={ended}
          title={t("admin.twoFactor.title", { name: user.displayName })}
          hint={t("admin.twoFactor.consequence")}
          describeError={describeSignInError}
          onConfirm={async () => {
            await api.admin.disableTwoFactor(user.userId);
            setEnded(true);
            onChanged({ ...user, twoFactor: false });
          }}
        >
          {t(ended ? "admin.twoFactor.done" : "admin.twoFactor.reset")}
        </ConfirmButton>
      </DialogBody>
      <DialogActions>
        <Button onClick={onClose}>{t("app.close")}</Button>
      </DialogActions>
    </Dialog>
  );
}
