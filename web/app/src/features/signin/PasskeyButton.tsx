import { KodamaApi, type Session } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { KeyRound } from "lucide-react";
import { getPasskey } from "./passkeys";
import { describeSignInError } from "./policy";

/** Signs in with a discoverable passkey, so no username is needed. */
export function PasskeyButton({
  session,
  resetTicket,
  onEntered,
}: {
  readonly session: Session;
  /** The password reset that the passkey completes. */
  readonly resetTicket?: string | undefined;
  readonly onEntered?: (() => void) | undefined;
}) {
  const t = useT();
  const entering = useAction(describeSignInError);
  const enter = () =>
    entering.run(async () => {
      const open = new KodamaApi({ baseUrl: session.api.baseUrl }); // No user is signed in yet.
      const answer = await getPasskey(await open.access.passkeyOptions());
      if (answer !== undefined) {
        await session.enter((api) => api.access.signInByPasskey({ ...answer, resetTicket }));
        onEntered?.();
      }
    });
  return (
    <>
      <Button busy={entering.busy} onClick={() => void enter()} className="w-full md:min-h-11">
        <KeyRound size={18} aria-hidden="true" className="shrink-0 text-ink-soft" />
        <span>{t("passkey.use")}</span>
      </Button>
      {entering.error !== null && <ErrorNotice>{entering.error}</ErrorNotice>}
    </>
  );
}
