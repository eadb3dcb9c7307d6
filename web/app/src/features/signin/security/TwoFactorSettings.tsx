import { useChat } from "@kodama/chat";
import type { TwoFactorSetup, TwoFactorStatus } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { ShownOnce } from "../../../ui/ShownOnce";
import { InlinePrompt } from "./InlinePrompt";
import { AuthenticatorSetup, RecoveryCodes } from "./TwoFactorSteps";

type Stage =
  | { readonly at: "rest" | "password" | "end" }
  | { readonly at: "app"; readonly setup: TwoFactorSetup }
  | { readonly at: "codes"; readonly codes: readonly string[] };

/** Enables and disables two-factor authentication with an authenticator app. */
export function TwoFactorSettings({
  state,
  onChange,
}: {
  readonly state: TwoFactorStatus;
  readonly onChange: () => void;
}) {
  const t = useT();
  const { access } = useChat().client.api;
  const [stage, setStage] = useState<Stage>({ at: "rest" });
  const rest = () => {
    setStage({ at: "rest" });
    onChange();
  };
  return (
    <section className="mt-6">
      <h3 className="mb-1 text-sm font-semibold">{t("twoFactor.title")}</h3>
      {stage.at === "rest" && (
        <>
          <p className="phrases text-sm text-ink-soft">
            {state.on ? t("twoFactor.on", { count: state.recoveryCodes }) : t("twoFactor.off")}
          </p>
          <Button className="mt-2" onClick={() => setStage({ at: state.on ? "end" : "password" })}>
            {t(state.on ? "twoFactor.end" : "twoFactor.begin")}
          </Button>
        </>
      )}
      {(stage.at === "password" || stage.at === "end") && (
        <InlinePrompt
          key={stage.at}
          label={t("security.password.current")}
          type="password"
          action={t(stage.at === "end" ? "twoFactor.end" : "twoFactor.next")}
          onCancel={rest}
          onSubmit={async (password) => {
            if (stage.at === "end") {
              await access.disableTwoFactor(password);
              rest();
            } else {
              setStage({ at: "app", setup: await access.prepareTwoFactor(password) });
            }
          }}
        />
      )}
      {stage.at === "app" && (
        <AuthenticatorSetup
          setup={stage.setup}
          onCancel={rest}
          onCode={async (code) =>
            setStage({ at: "codes", codes: await access.enableTwoFactor(stage.setup.ticket, code) })
          }
        />
      )}
      {stage.at === "codes" && (
        <>
          <ShownOnce />
          <RecoveryCodes codes={stage.codes} onSaved={rest} />
        </>
      )}
    </section>
  );
}
