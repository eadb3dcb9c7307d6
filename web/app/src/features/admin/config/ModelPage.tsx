import { useChat } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import { ConfigSecret, ConfigSwitch, ConfigText, MoreFields } from "./ConfigFields";
import { ConfigForm } from "./ConfigForm";
import { RemoveButton, TestButton } from "./ConnectionActions";

/** The settings of the language model and the speech model. */
export default function ModelPage() {
  const t = useT();
  const {
    client: { api },
    store,
  } = useChat();
  // If this fails, the next start of the app loads the models.
  const reloadModels = () =>
    api.getModel().then(
      (model) => store.setState({ model }),
      () => undefined,
    );
  return (
    <ConfigForm
      label={t("section.model")}
      onSaved={reloadModels}
      actionsSlot={
        <>
          <TestButton test={(values) => api.admin.config.testModel(values)} />
          <RemoveButton
            address="model.url"
            label={t("config.model.remove")}
            hint={t("config.model.remove.hint")}
          />
        </>
      }
    >
      <p className="phrases text-ink-soft">{t("config.model.hint")}</p>
      <ConfigText
        name="model.url"
        label={t("config.model.url")}
        placeholder="http://localhost:11434/v1"
      />
      <ConfigSecret
        name="model.key"
        label={t("config.model.key")}
        hint={t("config.model.key.hint")}
      />
      <ConfigText
        name="model.name"
        label={t("config.model.name")}
        hint={t("config.model.name.hint")}
      />
      <ConfigText
        name="model.context"
        label={t("config.model.context")}
        hint={t("config.model.context.hint")}
      />
      <ConfigText
        name="model.speech-name"
        label={t("config.model.speech-name")}
        hint={t("config.model.speech-name.hint")}
        placeholder="whisper-1"
      />
      <ConfigText
        name="model.daily-limit"
        label={t("config.model.daily-limit")}
        hint={t("config.model.daily-limit.hint")}
      />
      <ConfigSwitch name="model.guests" label={t("config.model.guests")} />
      <MoreFields title={t("config.model.speech")}>
        <ConfigText name="model.speech-url" label={t("config.model.speech-url")} />
        <ConfigSecret name="model.speech-key" label={t("config.model.speech-key")} />
      </MoreFields>
    </ConfigForm>
  );
}
