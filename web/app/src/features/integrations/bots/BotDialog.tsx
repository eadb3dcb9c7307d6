import { useChat } from "@kodama/chat";
import type { Bot, BotCommand, BotFeatures } from "@kodama/client";
import { Button, Field, IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { useState } from "react";
import { CopyField } from "../../../ui/CopyField";
import { IntegrationDialog, isIntegrationName, NameField, UrlField } from "../IntegrationDialog";
import {
  ALL_RIGHTS,
  Checkbox,
  FeatureLists,
  hasMessageRight,
  MAIN_RIGHTS,
  RightsField,
  rightsOf,
  toRightFields,
  UsernameField,
} from "./BotFields";
import { useBotSecrets, useSlackBaseUrl } from "./botSecrets";

const SWITCHES = ["homeTab", "globalCommands"] as const;
const NO_COMMAND: BotCommand = { name: "", hint: "", description: "" };

/** Creates a bot, or edits the given one. */
export function BotDialog({
  bot,
  onChanged,
  onClose,
}: {
  readonly bot: Bot | undefined;
  readonly onChanged: () => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { bots: api } = useChat().client.api.admin;
  const secretsOf = useBotSecrets();
  const [username, setUsername] = useState("");
  const [displayName, setDisplayName] = useState(bot?.displayName ?? "");
  const [url, setUrl] = useState(bot?.url ?? "");
  const [rights, setRights] = useState(bot ? rightsOf(bot) : ["read", "write"]);
  const [changedFeatures, setFeatures] = useState<BotFeatures>();
  const features = changedFeatures ?? bot?.features ?? {};
  // Sent only if chosen, because the server switches a bot that connects in Socket Mode.
  const [protocol, setProtocol] = useState<Bot["protocol"]>();
  const isSlack = (protocol ?? bot?.protocol) === "slack";
  const slackBaseUrl = useSlackBaseUrl();
  const [commands, setCommands] = useState(bot?.commands ?? []);
  const hasExtraRights = isSlack || bot?.extraRights !== undefined;
  const save = async () => {
    const requested = {
      displayName: displayName.trim(),
      ...toRightFields(rights),
      ...(!hasExtraRights && { extraRights: undefined }),
      features: isSlack ? changedFeatures : undefined,
      protocol,
      commands: commands.filter(({ name }) => name !== "").map(withoutBlanks),
    };
    const keys = await (bot
      ? api.change(bot.userId, { ...requested, url: url.trim() })
      : api.add({ ...requested, username: username.trim(), url: url.trim() || undefined }));
    onChanged();
    return secretsOf(keys);
  };
  return (
    <IntegrationDialog
      title={bot?.displayName ?? t("bots.add")}
      hint={t("bots.hint")}
      add={t(bot ? "app.save" : "bots.add")}
      isValid={
        isIntegrationName(displayName) &&
        hasMessageRight(rights) &&
        (bot !== undefined || username.trim() !== "")
      }
      onAdd={save}
      onClose={onClose}
    >
      <NameField label={t("auth.displayName")} value={displayName} onChange={setDisplayName} />
      {!bot && <UsernameField value={username} onChange={setUsername} />}
      <Checkbox
        label={t("bots.slack")}
        checked={isSlack}
        onChange={(checked) => setProtocol(checked ? "slack" : "kodama")}
      />
      {bot && isSlack && <CopyField {...slackBaseUrl} />}
      <UrlField
        label={t("bots.url")}
        hint={t(isSlack ? "bots.slack.url.hint" : "bots.url.hint")}
        value={url}
        onChange={setUrl}
      />
      <RightsField
        offered={hasExtraRights ? ALL_RIGHTS : MAIN_RIGHTS}
        value={rights}
        onChange={setRights}
      />
      {isSlack && (
        <fieldset>
          <legend className="mb-1.5 text-sm font-semibold">{t("bots.features")}</legend>
          {SWITCHES.map((name) => (
            <Checkbox
              key={name}
              label={t(`bots.features.${name}`)}
              checked={features[name] ?? false}
              onChange={(checked) => setFeatures({ ...features, [name]: checked })}
            />
          ))}
        </fieldset>
      )}
      {isSlack && <FeatureLists features={features} />}
      <Commands commands={commands} onChange={setCommands} />
    </IntegrationDialog>
  );
}

function withoutBlanks({ name, hint, description }: BotCommand): BotCommand {
  return { name, hint: hint?.trim() || undefined, description: description?.trim() || undefined };
}

/** Edits the bot's slash commands: name, usage hint and description. */
function Commands({
  commands,
  onChange,
}: {
  readonly commands: readonly BotCommand[];
  readonly onChange: (commands: readonly BotCommand[]) => void;
}) {
  const t = useT();
  const put = (index: number, change: Partial<BotCommand>) =>
    onChange(commands.map((command, at) => (at === index ? { ...command, ...change } : command)));
  return (
    <fieldset>
      <legend className="mb-1.5 text-sm font-semibold">{t("commands.title")}</legend>
      {commands.map((command, index) => (
        <div
          // biome-ignore lint/suspicious/noArrayIndexKey: a command that is being written has no other name
          key={index}
          className="mb-3 grid grid-cols-2 gap-x-2 gap-y-3 rounded-lg border border-line p-3"
        >
          <Field
            label={t("commands.name")}
            placeholder="deploy"
            maxLength={32}
            value={command.name}
            autoCapitalize="none"
            autoComplete="off"
            onChange={({ target }) => put(index, { name: target.value.replace(/^\/|\s/g, "") })}
          />
          <Field
            label={t("commands.hint")}
            placeholder={t("commands.hint.example")}
            value={command.hint ?? ""}
            maxLength={100}
            autoComplete="off"
            onChange={({ target }) => put(index, { hint: target.value })}
          />
          <Field
            className="col-span-2"
            label={t("commands.description")}
            value={command.description ?? ""}
            maxLength={200}
            autoComplete="off"
            onChange={({ target }) => put(index, { description: target.value })}
            trailing={
              <IconButton
                label={t("commands.remove", { name: command.name })}
                onClick={() => onChange(commands.filter((_, at) => at !== index))}
              >
                <X size={16} aria-hidden="true" />
              </IconButton>
            }
          />
        </div>
      ))}
      <Button size="small" onClick={() => onChange([...commands, NO_COMMAND])}>
        {t("commands.add")}
      </Button>
    </fieldset>
  );
}
