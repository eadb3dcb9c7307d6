import { ProblemError, type ServerSettings } from "@kodama/client";
import { type FormEvent, useEffect, useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { describeError } from "../../../requests/errors";
import { useAction } from "../../../requests/useAction";
import { Button } from "../../../ui/Button";
import { Field } from "../../../ui/Field";
import { ErrorNotice } from "../../../ui/Notice";
import { Spinner } from "../../../ui/Spinner";

/** The template's own placeholder, as a value for the texts that mention it. */
const PLACEHOLDER = { id: "{id}" };

/** Edits the link template for meetings on an external service. */
export function MeetingLinkForm() {
  const t = useT();
  const { admin } = useChat().client.api;
  const [settings, setSettings] = useState<ServerSettings>();
  const [failure, setFailure] = useState<unknown>();
  const [typed, setTyped] = useState<string>();
  const [outcome, setOutcome] = useState<"saved" | "invalid">();
  const saving = useAction();
  useEffect(() => {
    admin.settings().then(setSettings, setFailure);
  }, [admin]);
  if (settings === undefined) {
    return (
      <div className="py-3">
        {failure ? (
          <ErrorNotice>{describeError(failure, t)}</ErrorNotice>
        ) : (
          <Spinner label={t("app.loading")} />
        )}
      </div>
    );
  }
  const value = typed ?? settings.meetingUrlTemplate ?? "";
  const save = async () => {
    setOutcome(undefined);
    try {
      setSettings(await admin.changeSettings({ meetingUrlTemplate: value.trim() }));
      setOutcome("saved");
    } catch (error) {
      if (!(error instanceof ProblemError && error.code === "invalid")) {
        throw error;
      }
      setOutcome("invalid");
    }
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void saving.run(save);
  };
  const error = outcome === "invalid" ? t("meetingLinks.invalid", PLACEHOLDER) : saving.error;
  return (
    <form onSubmit={submit} noValidate className="space-y-3 py-3 text-sm">
      <p className="phrases text-ink-soft">{t("meetingLinks.hint")}</p>
      <Field
        label={t("meetingLinks.template")}
        hint={t("meetingLinks.template.hint", PLACEHOLDER)}
        value={value}
        placeholder="https://meet.example.com/{id}"
        inputMode="url"
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        onChange={(event) => {
          setTyped(event.target.value);
          setOutcome(undefined);
        }}
      />
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      <div className="flex items-center gap-3">
        <Button type="submit" busy={saving.busy}>
          {t("app.save")}
        </Button>
        <p role="status" className="text-ink-soft">
          {outcome === "saved" &&
            t(settings.meetingUrlTemplate ? "meetingLinks.on" : "meetingLinks.off")}
        </p>
      </div>
    </form>
  );
}
