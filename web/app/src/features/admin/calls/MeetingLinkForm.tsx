import { ProblemError } from "@kodama/client";
import { type FormEvent, useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { LoadStatus } from "../../../requests/LoadStatus";
import { useAction } from "../../../requests/useAction";
import { useLoad } from "../../../requests/useLoad";
import { Button } from "../../../ui/Button";
import { Field } from "../../../ui/Field";
import { ErrorNotice } from "../../../ui/Notice";

/** The template's own placeholder, as a value for the texts that mention it. */
const PLACEHOLDER = { id: "{id}" };

/** Edits the link template for meetings on an external service. */
export function MeetingLinkForm() {
  const t = useT();
  const { admin } = useChat().client.api;
  const loaded = useLoad((signal) => admin.settings({ signal }), [admin]);
  const settings = loaded.value;
  const [typed, setTyped] = useState<string>();
  const [outcome, setOutcome] = useState<"saved" | "invalid">();
  const saving = useAction();
  if (settings === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const value = typed ?? settings.meetingUrlTemplate ?? "";
  const save = async () => {
    setOutcome(undefined);
    try {
      loaded.set(await admin.changeSettings({ meetingUrlTemplate: value.trim() }));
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
