import { useChat } from "@kodama/chat";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useEffect, useState } from "react";
import { describeCodes } from "../../requests/describeCodes";

/** Completes a change of address if the page was opened from a verification link. */
export function EmailVerification() {
  const t = useT();
  const chat = useChat();
  const [code, setCode] = useState<string>();
  const { run, busy, error } = useAction(
    describeCodes({
      wrong_code: t("account.verify.invalid"),
      taken: t("account.verify.taken"),
    }),
  );
  useEffect(() => {
    const linked = new URLSearchParams(location.search).get("verify");
    if (linked) {
      history.replaceState(history.state, "", location.pathname);
      setCode(linked);
    }
  }, []);
  if (code === undefined) {
    return null;
  }
  const close = () => setCode(undefined);
  const verify = async () => {
    const { email = "" } = await chat.client.api.access.verifyEmail(code);
    chat.notify(t("account.verify.done", { email }));
    close();
  };
  return (
    <Dialog open onClose={close} title={t("account.verify.title")}>
      <DialogBody>
        <p className="mb-3 text-sm text-ink-soft">{t("account.email.hint")}</p>
        {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      </DialogBody>
      <DialogActions>
        <Button onClick={close}>{t("app.cancel")}</Button>
        <Button data-autofocus kind="primary" busy={busy} onClick={() => void run(verify)}>
          {t("account.verify")}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
