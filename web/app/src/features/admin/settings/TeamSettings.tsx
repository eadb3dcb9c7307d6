import type { ServerSettings } from "@kodama/client";
import { useState } from "react";
import { useChat } from "../../../chat/context";
import { duration } from "../../../i18n/duration";
import { useLanguage, useT } from "../../../i18n/i18n";
import { useFormatSize } from "../../../i18n/size";
import { LoadStatus } from "../../../requests/LoadStatus";
import { useAction } from "../../../requests/useAction";
import { isRoomName, MAX_ROOM_NAME } from "../../../text/validation";
import { Field } from "../../../ui/Field";
import { ErrorNotice } from "../../../ui/Notice";
import { SegmentedControl } from "../../../ui/SegmentedControl";
import { Setting, Switch } from "../../../ui/Setting";
import {
  formatRetention,
  isShorter,
  RetentionDialog,
  RetentionField,
} from "../../compliance/RetentionField";
import { useBackupDays } from "../../compliance/useBackupDays";
import { CustomEmojiSetting } from "../../emoji/CustomEmojiSetting";
import { SettingsForm } from "../SettingsForm";
import { BlockedWords } from "./BlockedWords";
import { DefaultChannels } from "./DefaultChannels";
import { EmailDomains } from "./EmailDomains";
import { isFixed, withValue } from "./settings";
import { useTeamSettings } from "./useTeamSettings";

const MEGABYTE = 1024 * 1024;
/** Decimal, like all file sizes shown in the web app. */
const GIGABYTE = 1e9;
const WINDOWS_S = [0, 900, 3600, 86_400, 604_800];
const SIZES = [10, 25, 100, 250, 1000].map((size) => size * MEGABYTE);

const USER_QUOTAS = [0, 1, 5, 20, 100].map((size) => size * GIGABYTE);
const QUOTAS = [0, 50, 100, 500, 1000, 5000].map((size) => size * GIGABYTE);

/** The server-wide settings. Those that the server's configuration fixes are read-only. */
export default function TeamSettings() {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const fileSize = useFormatSize();
  const { api } = useChat().client;
  const { loaded, defaults, values: settings, change, ...form } = useTeamSettings();
  const saved = loaded.value;
  const [isSaved, setSaved] = useState(false);
  /** The index of the shortened retention period that awaits confirmation. */
  const [asking, setAsking] = useState<number>();
  const saving = useAction();
  const backupDays = useBackupDays(api.admin);
  if (settings === undefined || saved === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const shortened = (
    [
      { of: "messages", days: settings.retentionDays, before: saved.retentionDays },
      {
        of: "audit",
        days: settings.auditRetentionDays ?? 0,
        before: saved.auditRetentionDays ?? 0,
      },
    ] as const
  ).filter(({ days, before }) => isShorter(days, before));
  const save = async (confirmed: number) => {
    setAsking(confirmed < shortened.length ? confirmed : undefined);
    if (confirmed >= shortened.length) {
      setSaved(await saving.run(form.save));
    }
  };
  const isValid = settings.name === saved.name || isRoomName(settings.name);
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
    <SettingsForm
      label={t("section.settings")}
      isChanged={form.isChanged}
      isValid={isValid}
      busy={saving.busy}
      savedText={isSaved && t("config.saved")}
      errorSlot={saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      onSave={() => void save(0)}
      onDiscard={() => {
        form.discard();
        saving.clear();
        setSaved(false);
      }}
    >
      <div className="divide-y divide-line border-t border-line">
        {isFixed(settings, "name") ? (
          <FixedSetting label={t("team.name")} value={settings.name} />
        ) : (
          <Field
            label={t("team.name")}
            hint={t("onboarding.name.hint")}
            error={isValid ? undefined : t("error.roomName.form", { max: MAX_ROOM_NAME })}
            value={settings.name}
            onChange={(event) => change({ name: event.target.value })}
            className="py-3"
          />
        )}
        <ChoiceSetting
          name="registration"
          label={t("team.registration")}
          settings={settings}
          options={[
            { value: "open", label: t("team.registration.open") },
            { value: "invite", label: t("team.registration.invite") },
            { value: "closed", label: t("team.registration.closed") },
          ]}
          onChange={(registration) => change({ registration })}
        />
        {settings.registration === "open" &&
          (isFixed(settings, "emailDomains") ? (
            <FixedSetting label={t("team.domains")} value={settings.emailDomains.join(", ")} />
          ) : (
            <EmailDomains
              text={settings.domains ?? ""}
              isSet={saved.emailDomains.length > 0}
              onChange={(domains) => change({ domains })}
            />
          ))}

        <DefaultChannels
          chosen={settings.channels}
          loading={defaults}
          onChange={(channels) => change({ channels })}
        />
        <ChoiceSetting
          name="emoji"
          label={t("team.emoji")}
          settings={settings}
          options={circle}
          onChange={(emoji) => change({ emoji })}
        />
        <CustomEmojiSetting />
        <SwitchSetting
          name="linkPreviews"
          label={t("team.linkPreviews")}
          hint={t("team.linkPreviews.hint")}
          settings={settings}
          onChange={(linkPreviews) => change({ linkPreviews })}
        />
        {settings.offlineStorage !== undefined && (
          <SwitchSetting
            name="offlineStorage"
            label={t("team.offlineStorage")}
            hint={t("team.offlineStorage.hint")}
            settings={settings}
            onChange={(offlineStorage) => change({ offlineStorage })}
          />
        )}
        {isFixed(settings, "blockedWords") ? (
          <FixedSetting label={t("words.title")} value={settings.blockedWords?.join(", ") ?? ""} />
        ) : (
          <BlockedWords
            words={settings.blockedWords ?? []}
            onSave={(blockedWords) => form.apply({ blockedWords })}
          />
        )}
        <NumberSetting
          name="editWindowS"
          label={t("team.edit")}
          settings={settings}
          presets={WINDOWS_S}
          format={window}
          onChange={(editWindowS) => change({ editWindowS })}
        />
        <NumberSetting
          name="maxFileSize"
          label={t("team.size")}
          settings={settings}
          presets={SIZES}
          format={size}
          onChange={(maxFileSize) => change({ maxFileSize })}
        />
        <NumberSetting
          name="fileQuotaPerPerson"
          label={t("team.quota.person")}
          settings={settings}
          presets={USER_QUOTAS}
          format={quota}
          onChange={(fileQuotaPerPerson) => change({ fileQuotaPerPerson })}
        />
        <NumberSetting
          name="fileQuota"
          label={t("team.quota")}
          settings={settings}
          presets={QUOTAS}
          format={quota}
          onChange={(fileQuota) => change({ fileQuota })}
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
          onChange={(roomRetention) => change({ roomRetention })}
        />
        {settings.auditRetentionDays !== undefined && (
          <RetentionField
            hint={t("audit.retention.hint")}
            label={t("audit.retention")}
            days={settings.auditRetentionDays}
            onChange={(auditRetentionDays = 0) => change({ auditRetentionDays })}
          />
        )}
      </div>
      {shortened.map(
        ({ of, days }, index) =>
          index === asking && (
            <RetentionDialog
              key={of}
              of={of}
              days={days}
              onConfirm={() => save(index + 1)}
              onClose={() => setAsking((now) => (now === index ? undefined : now))}
            />
          ),
      )}
    </SettingsForm>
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
