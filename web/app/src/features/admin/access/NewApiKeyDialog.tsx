import { useChat } from "@kodama/chat";
import { Field, Setting, Switch } from "@kodama/ui";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { duration } from "../../../i18n/duration";
import { DurationSelect } from "../../../ui/DurationSelect";
import { IntegrationDialog } from "../../integrations/IntegrationDialog";

const RIGHTS = ["read", "write", "manage"] as const;
const LIFETIMES_S = [7, 30, 90, 180, 365].map((days) => days * 86_400);

interface Props {
  readonly takenNames: readonly string[];
  readonly maxLifetimeS: number | undefined;
  /** Also called after a failure, because the key exists if only the response was lost. */
  readonly onChanged: () => unknown;
  readonly onClose: () => void;
}

/** Creates an API key, and shows it once. */
export function NewApiKeyDialog({ takenNames, maxLifetimeS, onChanged, onClose }: Props) {
  const t = useT();
  const language = useCurrentLanguage();
  const { api } = useChat().client;
  const [name, setName] = useState("");
  const [granted, setGranted] = useState({ read: true, write: false, manage: false });
  // 0 is the longest lifetime that the server allows.
  const [lifetimeS, setLifetimeS] = useState(0);
  const rights = RIGHTS.filter((right) => granted[right]);
  const isTaken = [...takenNames, "configured"].includes(name);
  const error = isTaken
    ? t("apiKeys.name.taken")
    : /[^\w.-]/.test(name)
      ? t("apiKeys.name.hint")
      : undefined;
  const create = async () => {
    const { key } = await api.admin.apiKeys
      .create({ name, rights, expiresIn: lifetimeS || undefined })
      .finally(() => void onChanged());
    return [{ label: t("apiKeys.secret"), hint: t("apiKeys.secret.hint"), value: key }];
  };
  return (
    <IntegrationDialog
      title={t("apiKeys.create")}
      hint={t("apiKeys.create.hint")}
      isValid={name !== "" && error === undefined && rights.length > 0}
      onAdd={create}
      onClose={onClose}
    >
      <Field
        data-autofocus
        label={t("apiKeys.name")}
        hint={t("apiKeys.name.hint")}
        error={error}
        value={name}
        maxLength={64}
        autoComplete="off"
        autoCapitalize="none"
        onChange={(event) => setName(event.target.value)}
      />
      <div>
        {RIGHTS.map((right) => (
          <Setting key={right} label={t(`apiKeys.${right}`)} hint={t(`apiKeys.${right}.hint`)}>
            <Switch
              label={t(`apiKeys.${right}`)}
              isOn={granted[right]}
              onChange={(isOn) => setGranted({ ...granted, [right]: isOn })}
            />
          </Setting>
        ))}
        <DurationSelect
          label={t("apiKeys.lifetime")}
          zeroLabel={
            maxLifetimeS === undefined ? t("apiKeys.never") : duration(maxLifetimeS, language)
          }
          presets={LIFETIMES_S.filter((seconds) => seconds < (maxLifetimeS ?? Infinity))}
          value={lifetimeS}
          onChange={setLifetimeS}
        />
      </div>
    </IntegrationDialog>
  );
}
