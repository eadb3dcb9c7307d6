import { type IdentityProvider, KodamaApi, type Session } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { isolateName, Sentence, useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { Building2, QrCode } from "lucide-react";
import { fetchOrUsePrefetched } from "../../browser/prefetch";
import { navigate } from "../../browser/router";
import { PasskeyButton } from "./PasskeyButton";
import { canUsePasskeys } from "./passkeys";
import { redirectToProvider } from "./singleSignOn";

/**
 * Passwordless sign-in options: a passkey, single sign-on, and a QR code on touch devices.
 */
export function PasswordlessSignIn({
  session,
  path,
  invite,
  onPasskey,
  providersOnly = false,
}: {
  readonly session: Session;
  /** The page to open afterwards. */
  readonly path: string;
  readonly invite?: string;
  /** Called after a sign-in with a passkey. */
  readonly onPasskey?: () => void;
  readonly providersOnly?: boolean;
}) {
  const t = useT();
  const { baseUrl } = session.api;
  const loaded = useLoad(
    (signal) =>
      new KodamaApi({ baseUrl, fetch: fetchOrUsePrefetched }).access.providers({ signal }),
    [baseUrl],
  );
  const providers = loaded.value ?? [];
  const leaving = useAction();
  const passkeys = !providersOnly && canUsePasskeys();
  const canScan =
    !providersOnly &&
    invite === undefined &&
    navigator.maxTouchPoints > 0 &&
    "mediaDevices" in navigator;
  if (providers.length === 0 && !passkeys && !canScan) {
    return <LoadStatus of={loaded} quiet />;
  }
  const leave = (provider: IdentityProvider) =>
    leaving.run(() =>
      redirectToProvider(new KodamaApi({ baseUrl }), provider.providerId, {
        purpose: "enter",
        path,
        invite,
      }),
    );
  return (
    <div className="mt-5 space-y-3">
      {!providersOnly && (
        <p className="flex items-center gap-3 text-fine text-ink-faint before:h-px before:flex-1 before:bg-line after:h-px after:flex-1 after:bg-line">
          {t("sso.or")}
        </p>
      )}
      {passkeys && <PasskeyButton session={session} onEntered={onPasskey} />}
      {providers.map((provider) => (
        <Button
          key={provider.providerId}
          {...(providersOnly && { kind: "primary" })}
          busy={leaving.busy}
          onClick={() => void leave(provider)}
          className="w-full py-2 whitespace-normal md:min-h-11"
        >
          <Building2 size={18} aria-hidden="true" className="shrink-0 opacity-75" />
          <Sentence text={t("sso.with", { name: isolateName(provider.name) })} />
        </Button>
      ))}
      <LoadStatus of={loaded} quiet />
      {canScan && (
        <Button onClick={() => navigate({ page: "qr" })} className="w-full md:min-h-11">
          <QrCode size={18} aria-hidden="true" className="shrink-0 text-ink-soft" />
          <span>{t("qr.signIn")}</span>
        </Button>
      )}
      {leaving.error !== null && <ErrorNotice>{leaving.error}</ErrorNotice>}
    </div>
  );
}
