import type { UserCredential } from "@kodama/client";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { ConfirmButton } from "@kodama/ui/requests";

const KINDS = [
  "access_token",
  "mcp_token",
  "bot_token",
  "invitation",
  "password_reset",
  "incoming_webhook",
  "outgoing_webhook",
] as const;

/** A user's tokens, links and webhooks, each with a button that revokes it. */
export function CredentialList({
  credentials,
  onRevoke,
}: {
  readonly credentials: readonly UserCredential[];
  readonly onRevoke: (credentialId: string) => Promise<unknown>;
}) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const label = (kind: string) => {
    const known = KINDS.find((item) => item === kind);
    return known === undefined ? kind : t(`credentials.kind.${known}`);
  };
  return (
    <section className="my-3">
      <h3 className="font-semibold text-sm">{t("credentials.title")}</h3>
      <ul className="divide-y divide-line">
        {credentials.map(({ credentialId, kind, name, createdAt }) => (
          <li key={credentialId} className="flex items-center gap-3 py-2 text-sm">
            <div className="min-w-0 flex-1">
              <p className="truncate">{label(kind)}</p>
              <p className="truncate text-fine text-ink-soft">
                {`${dates.brief(new Date(createdAt), today)} ${name ?? ""}`}
              </p>
            </div>
            <ConfirmButton
              title={t("credentials.revoke.title", { name: name ?? label(kind) })}
              hint={t("credentials.revoke.hint")}
              onConfirm={() => onRevoke(credentialId)}
            >
              {t("credentials.revoke")}
            </ConfirmButton>
          </li>
        ))}
      </ul>
    </section>
  );
}
