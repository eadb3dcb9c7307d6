import type { EditableSettings, ServerSettings } from "@kodama/client";
import { type FormEvent, useState } from "react";
import { useTeamName } from "../../../browser/teamName";
import { useChat } from "../../../chat/context";
import { duration } from "../../../i18n/duration";
import { useLanguage, useT } from "../../../i18n/i18n";
import { useFormatSize } from "../../../i18n/size";
import { LoadStatus } from "../../../requests/LoadStatus";
import { useAction } from "../../../requests/useAction";
import { useLoad } from "../../../requests/useLoad";
import { isRoomName, MAX_ROOM_NAME } from "../../../text/validation";
import { Button } from "../../../ui/Button";
import { Field } from "../../../ui/Field";
import { ErrorNotice } from "../../../ui/Notice";
import { SegmentedControl } from "../../../ui/SegmentedControl";
import { Setting, Switch } from "../../../ui/Setting";
import { formatRetention, RetentionField } from "../../compliance/RetentionField";
import { useBackupDays } from "../../compliance/useBackupDays";
import { CustomEmojiSetting } from "../../emoji/CustomEmojiSetting";
import { BlockedWords } from "./BlockedWords";
import { DefaultChannels } from "./DefaultChannels";
import { EmailDomains } from "./EmailDomains";
import { isFixed, withValue } from "./settings";

const MEGABYTE = 1024 * 1024;
/** Decimal, like all file sizes shown in the web app. */
const GIGABYTE = 1e9;
const WINDOWS_S = [0, 900, 3600, 86_400, 604_800];
const SIZES = [10, 25, 100, 250, 1000].map((size) => size * MEGABYTE);

const USER_QUOTAS = [0, 1, 5, 20, 100].map((size) => size * GIGABYTE);
const QUOTAS = [0, 50, 100, 500, 1000, 5000].map((size) => size * GIGABYTE);

/**
 * The server-wide settings. Each change applies immediately, unless the setting is fixed by the
 * server's configuration.
 */
export default function TeamSettings() {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const fileSize = useFormatSize();
  const { api } = useChat().client;
  const loaded = useLoad((signal) => api.admin.settings({ signal }), [api]);
  const settings = loaded.value;
  const saving = useAction();
  const backupDays = useBackupDays(api.admin);
  if (settings === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const save = async (choice: Partial<EditableSettings>) => {
    const changed = await api.admin.changeSettings(choice);
    loaded.set(changed);
    useTeamName.setState({ name: changed.name });
  };
  const change = (choice: Partial<EditableSettings>) => saving.run(() => save(choice));
  const circle = [
    { value: "members", label: t("team.members") },
    { value: "admins", label: t("team.admins") },
  ] as const;
  const size = (bytes: number) => t("team.size.count", { count: Math.round(bytes / MEGABYTE) });
  const quota = (bytes: number) =>
    bytes === 0 ? t("team.quota.none") : t("team.quota.most", { size: fileSize(bytes) });
  const window = (seconds: number) =>
    seconds === 0 ? t("team.edit.always") : duration(seconds, language);
  const stored = (days: number) =>
    days === 0 ? t("retention.forever") : formatRetention(days, language);
  return (
    <div className="divide-y divide-line border-y border-line">
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      <Name settings={settings} onChange={(name) => change({ name })} />
      <ChoiceSetting
        name="registration"
        label={t("team.registration")}
        settings={settings}
        options={[
          { value: "open", label: t("team.registration.open") },
          { value: "invite", label: t("team.registration.invite") },
          { value: "closed", label: t("team.registration.closed") },
        ]}
        onChange={(registration) => void change({ registration })}
      />
      {settings.registration === "open" &&
        (isFixed(settings, "emailDomains") ? (
          <FixedSetting label={t("team.domains")} value={settings.emailDomains.join(", ")} />
        ) : (
          <EmailDomains
            key={settings.emailDomains.join()}
            settings={settings}
            onChange={(emailDomains) => change({ emailDomains })}
          />
        ))}

      <DefaultChannels />
      <ChoiceSetting
        name="emoji"
        label={t("team.emoji")}
        settings={settings}
        options={circle}
        onChange={(emoji) => void change({ emoji })}
      />
      <CustomEmojiSetting />
      <SwitchSetting
        name="linkPreviews"
        label={t("team.linkPreviews")}
        hint={t("team.linkPreviews.hint")}
        settings={settings}
        onChange={(linkPreviews) => void change({ linkPreviews })}
      />
      {settings.offlineStorage !== undefined && (
        <SwitchSetting
          name="offlineStorage"
          label={t("team.offlineStorage")}
          hint={t("team.offlineStorage.hint")}
          settings={settings}
          onChange={(offlineStorage) => void change({ offlineStorage })}
        />
      )}
      {isFixed(settings, "blockedWords") ? (
        <FixedSetting label={t("words.title")} value={settings.blockedWords?.join(", ") ?? ""} />
      ) : (
        <BlockedWords
          words={settings.blockedWords ?? []}
          onSave={(blockedWords) => save({ blockedWords })}
        />
      )}
      <NumberSetting
        name="editWindowS"
        label={t("team.edit")}
        settings={settings}
        presets={WINDOWS_S}
        format={window}
        onChange={(editWindowS) => void change({ editWindowS })}
      />
      <NumberSetting
        name="maxFileSize"
        label={t("team.size")}
        settings={settings}
        presets={SIZES}
        format={size}
        onChange={(maxFileSize) => void change({ maxFileSize })}
      />
      <NumberSetting
        name="fileQuotaPerPerson"
        label={t("team.quota.person")}
        settings={settings}
        presets={USER_QUOTAS}
        format={quota}
        onChange={(fileQuotaPerPerson) => void change({ fileQuotaPerPerson })}
      />
      <NumberSetting
        name="fileQuota"
        label={t("team.quota")}
        settings={settings}
        presets={QUOTAS}
        format={quota}
        onChange={(fileQuota) => void change({ fileQuota })}
      />
      {isFixed(settings, "retentionDays") ? (
        <FixedSetting label={t("retention.label")} value={stored(settings.retentionDays)} />
      ) : (
        <RetentionField
          label={t("retention.label")}
          days={settings.retentionDays}
          backupDays={backupDays}
          onChange={(retentionDays = 0) => change({ retentionDays })}
        />
      )}
      <ChoiceSetting
        name="roomRetention"
        label={t("team.keep.rooms")}
        settings={settings}
        options={[
          { value: "admins", label: t("team.admins") },
          { value: "owners", label: t("team.keep.owners") },
        ]}
        onChange={(roomRetention) => void change({ roomRetention })}
      />
      {settings.auditRetentionDays !== undefined && (
        <RetentionField
          texts={{
            hint: t("audit.retention.hint"),
            title: t("audit.retention.title"),
            warning: (time) => t("audit.retention.warning", { time }),
            confirm: t("audit.retention.confirm"),
          }}
          label={t("audit.retention")}
          days={settings.auditRetentionDays}
          onChange={(auditRetentionDays = 0) => change({ auditRetentionDays })}
        />
      )}
    </div>
  );
}

function Name({
  settings,
  onChange,
}: {
  readonly settings: ServerSettings;
  readonly onChange: (name: string) => Promise<boolean>;
}) {
  const t = useT();
  const [name, setName] = useState(settings.name);
  if (isFixed(settings, "name")) {
    return <FixedSetting label={t("team.name")} value={settings.name} />;
  }
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void onChange(name.trim());
  };
  const changed = name.trim() !== settings.name;
  const good = isRoomName(name);
  return (
    <form onSubmit={submit} noValidate className="flex flex-wrap items-start gap-2 py-3">
      <Field
        label={t("team.name")}
        hint={t("onboarding.name.hint")}
        error={good ? undefined : t("error.roomName.form", { max: MAX_ROOM_NAME })}
        value={name}
        onChange={(event) => setName(event.target.value)}
        className="min-w-52 flex-1"
      />
      {changed && good && (
        <Button kind="primary" type="submit" className="mt-6.5 min-h-11 md:min-h-11">
          {t("app.save")}
        </Button>
      )}
    </form>
  );
}

function ChoiceSetting<K extends "registration" | "invites" | "emoji" | "roomRetention">({
  name,
  label,
  settings,
  options,
  onChange,
}: {
  readonly name: K;
  readonly label: string;
  readonly settings: ServerSettings;
  readonly options: readonly { readonly value: ServerSettings[K]; readonly label: string }[];
  readonly onChange: (value: ServerSettings[K]) => void;
}) {
  const value = settings[name];
  return isFixed(settings, name) ? (
    <FixedSetting
      label={label}
      value={options.find((item) => item.value === value)?.label ?? value}
    />
  ) : (
    <SegmentedControl label={label} value={value} options={options} onChange={onChange} />
  );
}

function SwitchSetting({
  name,
  label,
  hint,
  settings,
  onChange,
}: {
  readonly name: "linkPreviews" | "offlineStorage";
  readonly label: string;
  readonly hint: string;
  readonly settings: ServerSettings;
  readonly onChange: (isOn: boolean) => void;
}) {
  const t = useT();
  const isOn = settings[name] === true;
  return isFixed(settings, name) ? (
    <FixedSetting label={label} value={t(isOn ? "team.on" : "team.off")} />
  ) : (
    <Setting label={label} hint={hint}>
      <Switch label={label} isOn={isOn} onChange={onChange} />
    </Setting>
  );
}

/** A select with preset values. A custom value set elsewhere is added to them. */
function NumberSetting({
  name,
  label,
  settings,
  presets,
  format,
  onChange,
}: {
  readonly name: "editWindowS" | "maxFileSize" | "fileQuota" | "fileQuotaPerPerson";
  readonly label: string;
  readonly settings: ServerSettings;
  readonly presets: readonly number[];
  readonly format: (value: number) => string;
  readonly onChange: (value: number) => void;
}) {
  const value = settings[name];
  if (isFixed(settings, name)) {
    return <FixedSetting label={label} value={format(value)} />;
  }
  return (
    <Setting label={label}>
      <select
        aria-label={label}
        value={value}
        onChange={(event) => onChange(Number(event.target.value))}
        className="h-10 rounded-lg border border-edge bg-raise px-2 md:h-9"
      >
        {withValue(presets, value).map((item) => (
          <option key={item} value={item}>
            {format(item)}
          </option>
        ))}
      </select>
    </Setting>
  );
}

/** A read-only setting that is fixed by the server's configuration. */
function FixedSetting({ label, value }: { readonly label: string; readonly value: string }) {
  const t = useT();
  return (
    <Setting label={label} hint={t("team.fixed")}>
      <span className="font-semibold wrap-anywhere">{value}</span>
    </Setting>
  );
}
