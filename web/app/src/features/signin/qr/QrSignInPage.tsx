import { KodamaApi, ProblemError, type Session } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useEffect, useState } from "react";
import { navigate, previousRoute } from "../../../browser/router";
import { AuthLayout } from "../AuthLayout";
import { InvalidLink } from "../InvalidLink";
import { describeSignInError } from "../policy";
import { useTwoFactor } from "../useTwoFactor";
import { QrScanner } from "./QrScanner";

/** Returns to a pending OAuth consent, or opens the chat. */
function leave(): void {
  const previous = previousRoute();
  navigate(previous.page === "authorize" ? previous : { page: "home" }, "replace");
}

/** Signs in with the code in the URL's fragment, or with one that the camera scans. */
export default function QrSignInPage({ session }: { readonly session: Session }) {
  const t = useT();
  const [code, setCode] = useState(location.hash.slice(1));
  const [wasSignedIn] = useState(session.user !== undefined);
  useEffect(() => {
    const takeCode = () => {
      if (location.hash !== "") {
        setCode(location.hash.slice(1));
        history.replaceState(history.state, "", location.pathname);
      }
    };
    takeCode();
    addEventListener("hashchange", takeCode);
    return () => removeEventListener("hashchange", takeCode);
  }, []);
  if (wasSignedIn) {
    // A link must not replace the account on this device.
    return <InvalidLink title={t("qr.signedIn")} hint={t("qr.signedIn.hint")} />;
  }
  if (code !== "") {
    return <ConfirmAccount key={code} session={session} code={code} />;
  }
  return (
    <AuthLayout>
      <div className="space-y-4">
        <h1 className="text-lg font-bold">{t("qr.signIn")}</h1>
        <p className="phrases text-ink-soft">{t("qr.scan.hint")}</p>
        <QrScanner onCode={setCode} />
        <Button kind="quiet" onClick={leave} className="w-full">
          {t("app.cancel")}
        </Button>
      </div>
    </AuthLayout>
  );
}

/** Leaving the two-factor form also leaves the code used. */
function isCodeInvalid(cause: unknown): boolean {
  return (
    cause instanceof ProblemError && ["not_found", "second_step_required"].includes(cause.code)
  );
}

/** Shows the account first, because the link may come from another person. */
function ConfirmAccount({ session, code }: { readonly session: Session; readonly code: string }) {
  const t = useT();
  const { baseUrl } = session.api;
  const loaded = useLoad(
    (signal) => new KodamaApi({ baseUrl }).access.signInCodeAccount(code, { signal }),
    [baseUrl, code],
  );
  const account = loaded.value;
  const [isInvalid, setInvalid] = useState(false);
  const { run, busy, error } = useAction(describeSignInError);
  const twoFactor = useTwoFactor(session);
  const fail = (cause: unknown) => {
    setInvalid(isCodeInvalid(cause));
    throw cause;
  };
  const signIn = () =>
    void run(() =>
      twoFactor
        .enter(() => session.enter((api) => api.access.signInByCode(code)))
        .then(leave, fail),
    );
  if (isInvalid || isCodeInvalid(loaded.failure)) {
    return <InvalidLink title={t("qr.invalid")} hint={t("qr.invalid.hint")} />;
  }
  return (
    <AuthLayout>
      {twoFactor.form ?? (
        <div className="space-y-4">
          <h1 className="text-lg font-bold">{t("qr.confirm")}</h1>
          {account && (
            <div translate="no" className="rounded-xl bg-wash px-3.5 py-2.5 wrap-anywhere">
              <p className="font-bold">
                <bdi>{account.displayName}</bdi>
              </p>
              <p translate="no" className="text-sm text-ink-soft">{`@${account.username}`}</p>
            </div>
          )}
          <p className="phrases text-ink-soft">{t("qr.confirm.hint")}</p>
          {error !== null && <ErrorNotice>{error}</ErrorNotice>}
          <LoadStatus of={loaded} quiet />
          {account && (
            <Button kind="primary" busy={busy} onClick={signIn} className="w-full md:min-h-11">
              {t("auth.signIn")}
            </Button>
          )}
          <Button kind="quiet" onClick={leave} className="w-full">
            {t("app.cancel")}
          </Button>
        </div>
      )}
    </AuthLayout>
  );
}
