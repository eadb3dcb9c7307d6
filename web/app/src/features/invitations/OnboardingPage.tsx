import { useChat } from "@kodama/chat";
import type { ServerSettings } from "@kodama/client";
import { Button, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { isRoomName, MAX_ROOM_NAME } from "@kodama/ui/text";
import { type FormEvent, useState } from "react";
import { navigate } from "../../browser/router";
import { useTeamName } from "../../browser/teamName";
import { Page } from "../../ui/Page";
import FirstInvitation from "./FirstInvitation";

type Registration = "invite" | "open";

/** The server's default name. */
const DEFAULT_NAME = "Kodama";

/**
 * The initial setup page for a user who already has an account on a new server, such as one created
 * from the command line.
 */
export default function OnboardingPage() {
  const t = useT();
  const { api } = useChat().client;
  const loaded = useLoad((signal) => api.admin.settings({ signal }), [api]);
  const settings = loaded.value;
  const [answered, setAnswered] = useState(false);

  return (
    <Page title={t(answered ? "invite.send" : "onboarding.title")}>
      <LoadStatus of={loaded} />
      {answered ? (
        <FirstInvitation api={api} onDone={() => navigate({ page: "home" }, "replace")} />
      ) : (
        settings && <OnboardingForm settings={settings} onDone={() => setAnswered(true)} />
      )}
    </Page>
  );
}

function OnboardingForm({
  settings,
  onDone,
}: {
  readonly settings: ServerSettings;
  readonly onDone: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const { fixed = [] } = settings;
  const [name, setName] = useState(settings.name === DEFAULT_NAME ? "" : settings.name);
  const [registration, setRegistration] = useState<Registration>("invite");
  const [tried, setTried] = useState(false);
  const saving = useAction();
  // Settings fixed by the server's configuration are not offered.
  const asksName = !fixed.includes("name");
  const asksRegistration = !fixed.includes("registration");
  const problem =
    !asksName || isRoomName(name) ? undefined : t("error.roomName.form", { max: MAX_ROOM_NAME });
  const save = async () => {
    await api.admin.changeSettings({
      ...(asksName && { name: name.trim() }),
      ...(asksRegistration && { registration }),
    });
    if (asksName) {
      useTeamName.setState({ name: name.trim() });
    }
    onDone();
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(true);
    if (problem === undefined) {
      void saving.run(save);
    }
  };
  return (
    <form onSubmit={submit} noValidate className="max-w-md space-y-6 pt-2">
      {asksName && (
        <Field
          label={t("onboarding.name")}
          value={name}
          onChange={(event) => setName(event.target.value)}
          autoComplete="organization"
          hint={t("onboarding.name.hint")}
          error={tried ? problem : undefined}
        />
      )}
      {asksRegistration && (
        <fieldset>
          <legend className="mb-1.5 font-semibold">{t("onboarding.who")}</legend>
          {(["invite", "open"] as const).map((value) => (
            <label key={value} className="flex min-h-11 items-center gap-3">
              <input
                type="radio"
                name="registration"
                checked={registration === value}
                onChange={() => setRegistration(value)}
                className="size-4.5 shrink-0 accent-ink"
              />
              <span>{t(`onboarding.who.${value}`)}</span>
            </label>
          ))}
        </fieldset>
      )}
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      <Button kind="primary" type="submit" busy={saving.busy}>
        {t("onboarding.invite")}
      </Button>
    </form>
  );
}
