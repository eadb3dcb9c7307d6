import { useChat } from "@kodama/chat";
import { ProblemError } from "@kodama/client";
import { ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { SettingsForm } from "../SettingsForm";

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
  const error = outcome === "invalid" ? t("meetingLinks.invalid", PLACEHOLDER) : saving.error;
  return (
    <SettingsForm
      label={t("meetingLinks.title")}
      isChanged={value.trim() !== (settings.meetingUrlTemplate ?? "")}
      busy={saving.busy}
      savedText={
        outcome === "saved" &&
        t(settings.meetingUrlTemplate ? "meetingLinks.on" : "meetingLinks.off")
      }
      errorSlot={error !== null && <ErrorNotice>{error}</ErrorNotice>}
      onSave={() => void saving.run(save)}
      onDiscard={() => {
        setTyped(undefined);
        setOutcome(undefined);
        saving.clear();
      }}
    >
      <p className="phrases text-sm text-ink-soft">{t("meetingLinks.hint")}</p>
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
    </SettingsForm>
  );
}
