import { useChat, useChatState } from "@kodama/chat";
import type { UserAccount } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, Empty } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { ConfirmButton, LoadStatus, useLoad } from "@kodama/ui/requests";
import { clientName } from "../../../browser/clientName";
import { describeSignInError } from "../../signin/policy";

/** Lists a user's passkeys. An administrator can remove them; a user manager cannot. */
export function PasskeysDialog({
  user,
  onChanged,
  onClose,
}: {
  readonly user: UserAccount;
  readonly onChanged: (user: UserAccount) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { admin } = useChat().client.api;
  const isAdmin = useChatState((state) => state.self.admin === true);
  const dates = useDates();
  const today = useToday();
  const { userId } = user;
  const loaded = useLoad((signal) => admin.passkeys(userId, { signal }), [admin, userId]);
  const { passkeys, authenticatorApp = false } = loaded.value ?? {};
  const remove = async (passkeyId: string) => {
    await admin.removePasskey(userId, passkeyId);
    const hasOthers = passkeys?.some((other) => other.passkeyId !== passkeyId) === true;
    onChanged({ ...user, twoFactor: authenticatorApp || hasOthers });
    await loaded.reload();
  };
  return (
    <Dialog open onClose={onClose} title={t("admin.passkeys.title", { name: user.displayName })}>
      <DialogBody>
        <LoadStatus of={loaded} />
        {passkeys?.length === 0 && <Empty title={t("admin.passkeys.none")} />}
        <ul aria-busy={loaded.loading} className="divide-y divide-line">
          {passkeys?.map(({ passkeyId, client, createdAt, lastUsedAt }) => (
            <li key={passkeyId} className="flex items-center gap-3 py-2 text-sm">
              <div className="min-w-0 flex-1">
                <p className="truncate">{clientName(client) || t("security.unknown")}</p>
                <p className="truncate text-fine text-ink-soft">
                  {t(lastUsedAt === undefined ? "admin.passkeys.added" : "admin.passkeys.used", {
                    when: dates.brief(new Date(lastUsedAt ?? createdAt), today),
                  })}
                </p>
              </div>
              {isAdmin && (
                <ConfirmButton
                  title={t("passkey.remove.title", {
                    name: clientName(client) || t("security.unknown"),
                  })}
                  hint={t("admin.passkeys.hint")}
                  describeError={describeSignInError}
                  onConfirm={() => remove(passkeyId)}
                >
                  {t("passkey.remove")}
                </ConfirmButton>
              )}
            </li>
          ))}
        </ul>
      </DialogBody>
      <DialogActions>
        <Button onClick={onClose}>{t("app.close")}</Button>
      </DialogActions>
    </Dialog>
  );
}
