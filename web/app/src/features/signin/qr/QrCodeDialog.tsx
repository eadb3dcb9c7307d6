import { useChat } from "@kodama/chat";
import type { SignInCode } from "@kodama/client";
import { Button, Dialog, DialogBody, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useEffect, useState } from "react";
import { SERVER } from "../../../browser/base";
import { QrCode } from "../../../ui/QrCode";
import { proofWithoutPassword } from "../passkeys";
import { InlinePrompt } from "../security/InlinePrompt";

/** Shows a QR code that signs in another device. Closing the dialog revokes the code. */
export function QrCodeDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const { access } = useChat().client.api;
  const [code, setCode] = useState<SignInCode>();
  const [hasExpired, setExpired] = useState(false);
  const { run, busy, error } = useAction();
  const loaded = useLoad(
    async (signal) => {
      const [{ password, ssoOnly }, passkeys] = await Promise.all([
        access.twoFactor({ signal }),
        access.passkeys({ signal }),
      ]);
      if (ssoOnly) {
        return "sso";
      }
      const passwordless = passkeys.length > 0 ? "passkey" : "sso";
      return password ? "password" : passwordless;
    },
    [access],
  );
  const method = loaded.value;
  useEffect(() => {
    if (!code) {
      return;
    }
    const timer = setTimeout(() => {
      setCode(undefined);
      setExpired(true);
    }, code.expiresIn * 1000);
    return () => {
      clearTimeout(timer);
      access.revokeSignInCode().catch(() => undefined); // It expires anyway.
    };
  }, [access, code]);
  const create = async (password?: string) => {
    const proof = password ?? (await proofWithoutPassword(access));
    if (proof !== undefined) {
      setCode(await access.createSignInCode(proof));
    }
  };
  const url = method === "sso" ? `${SERVER}/` : code?.url;
  const prompt = hasExpired ? "qr.expired" : "qr.intro";
  return (
    <Dialog open onClose={onClose} title={t("qr.title")}>
      <DialogBody>
        <div className="pb-3">
          <p role="status" className="phrases text-sm text-ink-soft">
            {method === "sso" ? t("qr.sso") : t(code ? "qr.hint" : prompt)}
          </p>
          {url !== undefined && (
            <div className="mt-4 flex justify-center">
              <QrCode text={url} label={t("qr.label")} />
            </div>
          )}
          {!code && method === "password" && (
            <InlinePrompt
              label={t("security.password.current")}
              type="password"
              action={t("qr.show")}
              onSubmit={create}
              onCancel={onClose}
            />
          )}
          {!code && method === "passkey" && (
            <Button kind="primary" className="mt-4" busy={busy} onClick={() => void run(create)}>
              {t("qr.show")}
            </Button>
          )}
          <LoadStatus of={loaded} quiet />
          {error !== null && <ErrorNotice>{error}</ErrorNotice>}
        </div>
      </DialogBody>
    </Dialog>
  );
}
