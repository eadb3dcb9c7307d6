import { useChat } from "@kodama/chat";
import { Button, Dialog, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { ConfirmButton, LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { isPassword } from "@kodama/ui/text";
import { type FormEvent, useRef, useState } from "react";
import { clientName } from "../../../browser/clientName";
import { proofWithoutPassword } from "../passkeys";
import { DEFAULT_OPTIONS, useSignInOptions } from "../policy";
import { ExternalIdentities } from "./ExternalIdentities";
import { PasskeySettings } from "./PasskeySettings";
import { TwoFactorSettings } from "./TwoFactorSettings";

/**
 * The account security dialog: sessions, two-factor authentication, passkeys, external identities
 * and password.
 */
export function SecurityDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const { access } = useChat().client.api;
  const loaded = useLoad((signal) => access.twoFactor({ signal }), [access]);
  const step = loaded.value;
  const body = useRef<HTMLDivElement>(null);
  const onPasswordChanged = () => {
    // New recovery codes may still be on screen.
    if (!body.current?.querySelector("[data-shown-once]")) {
      onClose();
    }
  };
  return (
    <Dialog open onClose={onClose} title={t("security.title")}>
      <DialogBody ref={body}>
        <Sessions />
        <LoadStatus of={loaded} quiet />
        {step?.password && !step.ssoOnly && (
          <TwoFactorSettings state={step} onChange={loaded.reload} />
        )}
        {step && !step.ssoOnly && <PasskeySettings hasPassword={step.password} />}
        <ExternalIdentities />
        {!step?.ssoOnly && (
          <PasswordForm first={step?.password === false} onDone={onPasswordChanged} />
        )}
      </DialogBody>
    </Dialog>
  );
}

function Sessions() {
  const t = useT();
  const { api } = useChat().client;
  const dates = useDates();
  const today = useToday();
  const loaded = useLoad((signal) => api.signIns({ signal }), [api]);
  const sessions = loaded.value ?? [];
  return (
    <section aria-busy={loaded.loading}>
      <h3 className="mb-1 text-sm font-semibold">{t("security.signIns")}</h3>
      <LoadStatus of={loaded} />
      <ul className="divide-y divide-line">
        {sessions.map((signIn) => (
          <li key={signIn.signInId} className="flex items-center gap-3 py-2">
            <div className="min-w-0 flex-1 text-sm">
              <p className="truncate">{clientName(signIn.client) || t("security.unknown")}</p>
              <p className="truncate text-xs text-ink-soft">
                {signIn.current
                  ? t("security.here")
                  : `${dates.brief(new Date(signIn.lastUsedAt), today)} ${signIn.address}`}
              </p>
            </div>
            {!signIn.current && (
              <ConfirmButton
                title={t("devices.end.title", {
                  name: clientName(signIn.client) || t("security.unknown"),
                })}
                hint={t("devices.end.hint")}
                onConfirm={() => api.endSignIn(signIn.signInId).then(loaded.reload)}
              >
                {t("profile.signOut")}
              </ConfirmButton>
            )}
          </li>
        ))}
      </ul>
      {sessions.length > 2 && (
        <ConfirmButton
          kind="plain"
          className="mt-2"
          title={t("security.endOthers.title")}
          hint={t("security.endOthers.hint")}
          onConfirm={() => api.endOtherSignIns().then(loaded.reload)}
        >
          {t("security.endOthers")}
        </ConfirmButton>
      )}
    </section>
  );
}

function PasswordForm({
  first,
  onDone,
}: {
  /** True if the user has no password yet, as after single sign-on. */
  readonly first: boolean;
  readonly onDone: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const [current, setCurrent] = useState("");
  const [next, setNext] = useState("");
  const { minPasswordLength } = useSignInOptions(chat.client.api.baseUrl) ?? DEFAULT_OPTIONS;
  const changing = useAction();
  const change = async (event: FormEvent) => {
    event.preventDefault();
    const { api } = chat.client;
    let isDone = false;
    await changing.run(async () => {
      const proof = first ? await proofWithoutPassword(api.access) : current;
      if (proof !== undefined) {
        await api.changePassword(proof, next);
        isDone = true;
      }
    });
    if (isDone) {
      chat.notify(t("security.password.changed"));
      onDone();
    }
  };
  return (
    <form onSubmit={(event) => void change(event)} className="mt-6 space-y-4">
      {!first && (
        <Field
          label={t("security.password.current")}
          type="password"
          autoComplete="current-password"
          value={current}
          onChange={(event) => setCurrent(event.target.value)}
        />
      )}
      <Field
        label={t("security.password.new")}
        type="password"
        autoComplete="new-password"
        hint={t("auth.password.hint", { min: minPasswordLength })}
        value={next}
        onChange={(event) => setNext(event.target.value)}
      />
      {changing.error !== null && <ErrorNotice>{changing.error}</ErrorNotice>}
      <Button
        kind="primary"
        type="submit"
        busy={changing.busy}
        disabled={(current === "" && !first) || !isPassword(next, minPasswordLength)}
      >
        {t(first ? "security.password.first" : "security.password.change")}
      </Button>
    </form>
  );
}
