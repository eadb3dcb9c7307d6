import type { TwoFactorSetup } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { CopyField } from "../../../ui/CopyField";
import { QrCode } from "../../../ui/QrCode";
import { InlinePrompt } from "./InlinePrompt";

/** Shows the secret for an authenticator app, and asks for its first code. */
export function AuthenticatorSetup({
  setup,
  onCode,
  onCancel,
}: {
  readonly setup: TwoFactorSetup;
  readonly onCode: (code: string) => Promise<unknown>;
  readonly onCancel: () => void;
}) {
  const t = useT();
  return (
    <InlinePrompt
      label={t("twoFactor.code.new")}
      action={t("twoFactor.begin")}
      onCancel={onCancel}
      onSubmit={onCode}
    >
      <p className="phrases text-sm text-ink-soft">{t("twoFactor.scan")}</p>
      <div className="flex justify-center">
        <QrCode text={setup.url} label={t("twoFactor.scan")} />
      </div>
      <CopyField label={t("twoFactor.secret")} value={setup.secret} />
    </InlinePrompt>
  );
}

export function RecoveryCodes({
  codes,
  busy = false,
  onSaved,
}: {
  readonly codes: readonly string[];
  readonly busy?: boolean;
  readonly onSaved: () => void;
}) {
  const t = useT();
  return (
    <div className="space-y-3">
      <CopyField
        label={t("twoFactor.recovery")}
        hint={t("twoFactor.recovery.hint")}
        value={codes.join("\n")}
        lines={codes.length}
      />
      <Button kind="primary" busy={busy} onClick={onSaved}>
        {t("twoFactor.kept")}
      </Button>
    </div>
  );
}
