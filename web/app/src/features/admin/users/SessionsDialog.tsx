import { useChat, useChatState } from "@kodama/chat";
import type { UserAccount, UserCredential } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, Empty } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { ConfirmButton, LoadStatus, useLoad } from "@kodama/ui/requests";
import { clientName } from "../../../browser/clientName";
import { CredentialList } from "./CredentialList";

/** Older ones appear as these are revoked. */
const MAX_CREDENTIALS = 500;

/** Lets an administrator see and revoke a user's sessions and other credentials. */
export function SessionsDialog({
  user,
  onClose,
}: {
  readonly user: UserAccount;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { admin } = useChat().client.api;
  const isAdmin = useChatState((state) => state.self.admin === true);
  const dates = useDates();
  const today = useToday();
  const { userId } = user;
  const loaded = useLoad(
    async (signal) => {
      const sessions = await admin.signIns(userId, { signal });
      if (!isAdmin) {
        return { sessions, credentials: [] };
      }
      const all: UserCredential[] = [];
      let cursor: string | undefined;
      do {
        const page = await admin.credentials(userId, cursor, { signal });
        all.push(...page.credentials);
        cursor = page.nextCursor;
      } while (cursor !== undefined && all.length < MAX_CREDENTIALS);
      return { sessions, credentials: all.filter(({ kind }) => kind !== "session") };
    },
    [admin, userId, isAdmin],
  );
  const { sessions, credentials = [] } = loaded.value ?? {};
  const end = (signInId?: string) => admin.endSignIn(userId, signInId).then(loaded.reload);
  const revoke = (id: string) => admin.revokeCredential(userId, id).then(loaded.reload);
  return (
    <Dialog open onClose={onClose} title={t("devices.title", { name: user.displayName })}>
      <DialogBody>
        <LoadStatus of={loaded} />
        {sessions?.length === 0 && <Empty title={t("devices.none")} />}
        <ul aria-busy={loaded.loading} className="divide-y divide-line">
          {sessions?.map((signIn) => (
            <li key={signIn.signInId} className="flex items-center gap-3 py-2 text-sm">
              <div className="min-w-0 flex-1">
                <p className="truncate">{clientName(signIn.client) || t("security.unknown")}</p>
                <p className="truncate text-fine text-ink-soft">
                  {`${dates.brief(new Date(signIn.lastUsedAt), today)} ${signIn.address}`}
                </p>
              </div>
              <ConfirmButton
                title={t("devices.end.title", {
                  name: clientName(signIn.client) || t("security.unknown"),
                })}
                hint={t("devices.end.hint")}
                onConfirm={() => end(signIn.signInId)}
              >
                {t("devices.end")}
              </ConfirmButton>
            </li>
          ))}
        </ul>
        {credentials.length > 0 && <CredentialList credentials={credentials} onRevoke={revoke} />}
      </DialogBody>
      <DialogActions>
        {sessions !== undefined && (
          <ConfirmButton
            kind="danger"
            title={t("devices.endAll.title", { name: user.displayName })}
            hint={t("devices.endAll.hint")}
            onConfirm={() => end()}
          >
            {t("devices.endAll")}
          </ConfirmButton>
        )}
        <Button onClick={onClose}>{t("app.close")}</Button>
      </DialogActions>
    </Dialog>
  );
}
