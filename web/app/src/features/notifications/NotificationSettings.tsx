import { useChat, useChatState } from "@kodama/chat";
import type { NotificationSettings as Settings } from "@kodama/client";
import {
  Button,
  ErrorNotice,
  SegmentedControl,
  Setting,
  Switch,
  TimeInput,
  WeekdayPicker,
} from "@kodama/ui";
import { type Sound, setPreferences, usePreferences } from "@kodama/ui/browser";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useRef } from "react";
import { TestNotification } from "./diagnostics/TestNotification";
import { EmailSetting } from "./EmailSetting";
import { KeywordSetting } from "./KeywordSetting";
import { LargeChannelSetting } from "./LargeChannelSetting";
import { PauseSetting } from "./PauseSetting";
import { disablePush, enablePush, type PushState } from "./push";
import { playSound } from "./sound";
import { usePushState } from "./usePushState";

/**
 * The notification settings for this device and for the account. Changes are saved immediately.
 */
export default function NotificationSettings() {
  const chat = useChat();
  const t = useT();
  const { store, client } = chat;
  const settings = useChatState((state) => state.notificationSettings);
  const saving = useAction();
  const saved = useRef(settings);
  const latest = useRef(settings);
  // A change is shown at once, so the next one includes it, even if its own request fails.
  const save = (changed: Settings) => {
    if (!saving.busy) {
      saved.current = settings;
    }
    latest.current = changed;
    store.setState({ notificationSettings: changed });
    void saving.run(async () => {
      try {
        await client.api.setNotificationSettings(changed);
        saved.current = changed;
      } catch (error) {
        if (latest.current === changed) {
          store.setState({ notificationSettings: saved.current });
        }
        throw error;
      }
    });
  };
  return (
    <>
      <DeviceSettings />
      {settings !== null && (
        <SegmentedControl
          label={t("notify.what")}
          value={settings.level}
          options={[
            { value: "all", label: t("notify.all") },
            { value: "mentions", label: t("notify.mentions") },
            { value: "none", label: t("notify.none") },
          ]}
          onChange={(level) => save({ ...settings, level })}
        />
      )}
      {settings?.level === "all" && settings.largeChannelLevel && (
        <LargeChannelSetting level={settings.largeChannelLevel} />
      )}
      {settings !== null && <KeywordSetting keywords={settings.keywords ?? []} />}
      <SoundChoice />
      <PauseSetting />
      {settings !== null && <QuietHours settings={settings} onChange={save} />}
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      <EmailSetting />
      <TestNotification />
    </>
  );
}

function DeviceSettings() {
  const chat = useChat();
  const t = useT();
  const language = useLanguage((state) => state.language);
  const { api, userId } = chat.client;
  const { value: state, set: setState } = usePushState(userId);
  const changing = useAction();
  if (state === undefined) {
    return null;
  }
  const isOn = state === "on";
  const change = async () => {
    setState(isOn ? await disablePush(api) : await enablePush(api, userId, language));
  };
  return (
    <>
      <Setting label={t("notify.device")} hint={t(hintOf(state))}>
        {(isOn || state === "off") && (
          <Switch
            label={t("notify.device")}
            isOn={isOn}
            disabled={changing.busy}
            onChange={() => void changing.run(change)}
          />
        )}
      </Setting>
      {changing.error !== null && <ErrorNotice>{changing.error}</ErrorNotice>}
    </>
  );
}

/** Returns the hint for the push setting: what it does, or why it is unavailable. */
function hintOf(state: PushState) {
  if (state === "blocked") {
    return "notify.blocked";
  }
  if (state !== "unsupported") {
    return "notify.device.hint";
  }
  if (!globalThis.isSecureContext) {
    return "notify.insecure";
  }
  return /iPhone|iPad/.test(navigator.userAgent) ? "notify.install" : "notify.unsupported";
}

function SoundChoice() {
  const t = useT();
  const sound = usePreferences((preferences) => preferences.sound);
  return (
    <Setting label={t("notify.sound")}>
      <select
        aria-label={t("notify.sound")}
        value={sound}
        onChange={(event) => {
          const chosen = event.target.value as Sound;
          setPreferences({ sound: chosen });
          playSound(chosen);
        }}
        className="h-10 rounded-lg border border-edge bg-raise px-3 md:h-9"
      >
        <option value="block">{t("notify.sound.block")}</option>
        <option value="drop">{t("notify.sound.drop")}</option>
        <option value="none">{t("notify.sound.none")}</option>
      </select>
      <Button disabled={sound === "none"} onClick={() => playSound(sound)}>
        {t("notify.sound.play")}
      </Button>
    </Setting>
  );
}

const DEFAULT_QUIET_HOURS = { from: "22:00", to: "07:00", days: [6, 7] };

function QuietHours({
  settings,
  onChange,
}: {
  readonly settings: Settings;
  readonly onChange: (settings: Settings) => void;
}) {
  const t = useT();
  const quiet = settings.quietHours ?? null;
  const set = (hours: Omit<NonNullable<Settings["quietHours"]>, "timeZone"> | null) => {
    const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
    onChange({ ...settings, quietHours: hours && { ...hours, timeZone } });
  };
  return (
    <>
      <Setting label={t("notify.quiet")} hint={t("notify.quiet.hint")}>
        {quiet !== null && (
          <div className="order-last flex w-full items-center gap-2 md:order-none md:w-auto">
            <TimeInput
              className="flex-1"
              label={t("notify.quiet.from")}
              value={quiet.from}
              onChange={(from) => from !== quiet.to && set({ ...quiet, from })}
            />
            <span aria-hidden="true">–</span>
            <TimeInput
              className="flex-1"
              label={t("notify.quiet.to")}
              value={quiet.to}
              onChange={(to) => to !== quiet.from && set({ ...quiet, to })}
            />
          </div>
        )}
        <Switch
          label={t("notify.quiet")}
          isOn={quiet !== null}
          onChange={(isOn) => set(isOn ? DEFAULT_QUIET_HOURS : null)}
        />
      </Setting>
      {quiet !== null && (
        <Setting label={t("notify.quiet.days")}>
          <WeekdayPicker
            label={t("notify.quiet.days")}
            days={quiet.days ?? []}
            onChange={(days) => set({ ...quiet, days })}
          />
        </Setting>
      )}
    </>
  );
}
