import type { Invite } from "@kodama/client";
import { useChat, useChatState } from "@kodama/react/internal/chat/context";
import { useName } from "@kodama/react/internal/chat/store/names";
import { useDates } from "@kodama/react/internal/i18n/dates";
import { useCurrentLanguage, useT } from "@kodama/react/internal/i18n/i18n";
import { isolateName, Sentence } from "@kodama/react/internal/i18n/Sentence";
import { LoadStatus } from "@kodama/react/internal/requests/LoadStatus";
import { useAction } from "@kodama/react/internal/requests/useAction";
import { useLoad } from "@kodama/react/internal/requests/useLoad";
import { Button } from "@kodama/react/internal/ui/Button";
import { ErrorNotice } from "@kodama/react/internal/ui/Notice";
import { useId } from "react";
import { duration } from "../../i18n/duration";

/**
 * Lists the active invitation links, so that a leaked one can be revoked. Administrators see those
 * of all users.
 */
export function PendingInvitations() {
  const t = useT();
  const { api } = useChat().client;
  const loaded = useLoad((signal) => api.invites({ signal }), [api]);
  const invites = loaded.value ?? [];
  const ending = useAction();

  const end = (inviteId: string) =>
    void ending.run(async () => {
      await api.endInvite(inviteId);
      loaded.update((before) => before.filter((invite) => invite.inviteId !== inviteId));
    });
  if (invites.length === 0 && loaded.failure == null) {
    return null;
  }
  return (
    <section className="mt-3 border-t border-line pt-3">
      <h3 className="font-semibold">{t("invite.open.links")}</h3>
      <LoadStatus of={loaded} />
      {ending.error !== null && <ErrorNotice>{ending.error}</ErrorNotice>}
      <ul>
        {invites.map((invite) => (
          <li key={invite.inviteId} className="flex min-h-11 items-center gap-2">
            <PendingInvitation invite={invite} onRevoke={() => end(invite.inviteId)} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function PendingInvitation({
  invite,
  onRevoke,
}: {
  readonly invite: Invite;
  readonly onRevoke: () => void;
}) {
  const t = useT();
  const dates = useDates();
  const id = useId();
  const language = useCurrentLanguage();
  const isOwn = useChatState((state) => state.self.userId === invite.userId);
  const name = useName(invite.userId);
  return (
    <>
      <p id={id} className="flex min-w-0 flex-1 flex-wrap gap-x-3 text-fine text-ink-soft">
        {!isOwn && <Sentence text={isolateName(name)} />}
        {invite.guest && (
          <span className="font-semibold">
            {invite.guestExpiresIn
              ? t("invite.guest.for", { period: duration(invite.guestExpiresIn, language) })
              : t("guest")}
          </span>
        )}
        {invite.sentTo !== undefined && (
          <bdi translate="no" className="min-w-0 wrap-anywhere text-ink">
            {invite.sentTo}
          </bdi>
        )}
        {invite.undeliverable !== undefined && (
          <span title={invite.undeliverable} className="text-danger">
            {t("invite.undeliverable")}
          </span>
        )}
        <span>{t("invite.until", { day: dates.date(new Date(invite.expiresAt)) })}</span>
        {invite.usesLeft !== undefined && invite.sentTo === undefined && (
          <span>{t("invite.left", { count: invite.usesLeft })}</span>
        )}
      </p>
      <Button kind="quietDanger" size="small" aria-describedby={id} onClick={onRevoke}>
        {t("invite.end")}
      </Button>
    </>
  );
}
