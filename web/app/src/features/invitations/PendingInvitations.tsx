import { useChat, useChatState, useName } from "@kodama/chat";
import type { Invite } from "@kodama/client";
import { isolateName, Sentence, useCurrentLanguage, useDates, useT } from "@kodama/ui/i18n";
import { ConfirmButton, LoadStatus, useLoad } from "@kodama/ui/requests";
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
  const end = async (inviteId: string) => {
    await api.endInvite(inviteId);
    loaded.update((before) => before.filter((invite) => invite.inviteId !== inviteId));
  };
  if (invites.length === 0 && loaded.failure == null) {
    return null;
  }
  return (
    <section className="mt-3 border-t border-line pt-3">
      <h3 className="font-semibold">{t("invite.open.links")}</h3>
      <LoadStatus of={loaded} />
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
  readonly onRevoke: () => Promise<void>;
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
      <ConfirmButton
        size="small"
        aria-describedby={id}
        title={t("invite.end.title")}
        hint={t("invite.end.hint")}
        onConfirm={onRevoke}
      >
        {t("invite.end")}
      </ConfirmButton>
    </>
  );
}
