import { useChat } from "@kodama/chat";
import type { SignInPreview } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import type { FormState } from "../config/ConfigForm";

const KEYS = ["sign-in.sso-only", "sign-in.exempt-guests", "sign-in.emergency-admins"];

/** Saves the sign-in policy, but asks first if users would lose their last sign-in method. */
export function useLockoutConfirmation() {
  const t = useT();
  const { config } = useChat().client.api.admin;
  const [question, setQuestion] = useState<SignInPreview & { readonly confirm: () => unknown }>();
  const submit = async ({ changes, run, save }: FormState) => {
    let isHarmless = !KEYS.some((key) => key in changes);
    if (!isHarmless) {
      await run(async () => {
        const preview = await config.previewSignIn(changes);
        isHarmless = preview.lockedOut + preview.awaitingLink === 0;
        setQuestion(isHarmless ? undefined : { ...preview, confirm: () => save(changes) });
      });
    }
    if (isHarmless) {
      await save(changes);
    }
  };
  const close = () => setQuestion(undefined);
  const dialogSlot = question && (
    <Dialog open onClose={close} title={t("signInPolicy.affected")}>
      <DialogBody isText>
        <AffectedUsers {...question} />
      </DialogBody>
      <DialogActions>
        <Button onClick={close}>{t("app.cancel")}</Button>
        <Button
          kind="danger"
          onClick={() => {
            close();
            question.confirm();
          }}
        >
          {t("signInPolicy.affected.save")}
        </Button>
      </DialogActions>
    </Dialog>
  );
  return { submit, dialogSlot };
}

function AffectedUsers({ lockedOut, awaitingLink, users }: SignInPreview) {
  const t = useT();
  return (
    <div className="space-y-3 text-sm">
      {awaitingLink > 0 && (
        <p className="phrases text-ink-soft">
          {t("signInPolicy.affected.awaiting", { count: awaitingLink })}
        </p>
      )}
      {lockedOut > 0 && (
        <>
          <p className="phrases font-semibold">
            {t("signInPolicy.affected.locked", { count: lockedOut })}
          </p>
          <ul translate="no" className="divide-y divide-line">
            {users.map(({ userId, username, displayName }) => (
              <li key={userId} className="flex flex-wrap gap-x-2 py-2 wrap-anywhere">
                <bdi>{displayName}</bdi>
                <bdi className="text-ink-soft">{`@${username}`}</bdi>
              </li>
            ))}
            {lockedOut > users.length && <li className="py-2">…</li>}
          </ul>
        </>
      )}
    </div>
  );
}
