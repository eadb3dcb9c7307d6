import { useChat } from "@kodama/chat";
import { Button, ErrorNotice } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { ConfirmButton, LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { clientName } from "../../../browser/clientName";
import { canUsePasskeys, createPasskey, proofWithoutPassword } from "../passkeys";
import { describeSignInError } from "../policy";
import { InlinePrompt } from "./InlinePrompt";

/** Lists the user's passkeys and adds one for this device. */
export function PasskeySettings({ hasPassword }: { readonly hasPassword: boolean }) {
  const t = useT();
  const { access } = useChat().client.api;
  const dates = useDates();
  const today = useToday();
  const loaded = useLoad((signal) => access.passkeys({ signal }), [access]);
  const passkeys = loaded.value ?? [];
  const [isPrompting, setPrompting] = useState(false);
  const { run, busy, error } = useAction(describeSignInError);

  const make = async (password?: string) => {
    const proof = password ?? (await proofWithoutPassword(access));
    const answer =
      proof === undefined ? undefined : await createPasskey(await access.preparePasskey(proof));
    if (answer !== undefined) {
      await access.addPasskey(answer);
    }
    setPrompting(false);
    await loaded.reload();
  };
  if (passkeys.length === 0 && loaded.failure == null && !canUsePasskeys()) {
    return null;
  }
  return (
    <section aria-busy={busy || loaded.loading} className="mt-6">
      <h3 className="mb-1 text-sm font-semibold">{t("passkey.title")}</h3>
      <p className="phrases text-sm text-ink-soft">{t("passkey.hint")}</p>
      <ul className="divide-y divide-line">
        {passkeys.map((passkey) => (
          <li key={passkey.passkeyId} className="flex items-center gap-3 py-2">
            <div className="min-w-0 flex-1 text-sm">
              <p className="truncate">{clientName(passkey.client) || t("security.unknown")}</p>
              <p className="truncate text-xs text-ink-soft">
                {dates.brief(new Date(passkey.lastUsedAt ?? passkey.createdAt), today)}
              </p>
            </div>
            <ConfirmButton
              title={t("passkey.remove.title", {
                name: clientName(passkey.client) || t("security.unknown"),
              })}
              hint={t("passkey.remove.hint")}
              describeError={describeSignInError}
              onConfirm={() => access.removePasskey(passkey.passkeyId).then(loaded.reload)}
            >
              {t("passkey.remove")}
            </ConfirmButton>
          </li>
        ))}
      </ul>
      <LoadStatus of={loaded} quiet />
      {isPrompting ? (
        <InlinePrompt
          label={t("security.password.current")}
          type="password"
          action={t("twoFactor.next")}
          onCancel={() => setPrompting(false)}
          onSubmit={make}
        />
      ) : (
        canUsePasskeys() && (
          <Button
            className="mt-2"
            busy={busy}
            onClick={() => (hasPassword ? setPrompting(true) : void run(() => make()))}
          >
            {t("passkey.add")}
          </Button>
        )
      )}
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </section>
  );
}
