import type { AnyBotPermission, BotFeatures } from "@kodama/client";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import type { ReactNode } from "react";

export const MAIN_RIGHTS: readonly AnyBotPermission[] = ["read", "write", "users", "rooms"];
export const ALL_RIGHTS = [
  ...MAIN_RIGHTS,
  "list_users",
  "list_channels",
  "join_channels",
  "start_direct",
  "pin",
  "post_public",
] as const;

const INCLUDED_IN: Readonly<Record<string, string>> = {
  list_users: "users",
  list_channels: "rooms",
  join_channels: "rooms",
  start_direct: "rooms",
  pin: "rooms",
};

export function rightsOf(bot: {
  readonly rights: readonly string[];
  readonly extraRights?: readonly string[];
}): readonly string[] {
  return [...bot.rights, ...(bot.extraRights ?? [])];
}

/** Splits rights into the two fields of the API. */
export function toRightFields(all: readonly string[]) {
  return {
    rights: MAIN_RIGHTS.filter((right) => all.includes(right)),
    extraRights: all.filter((right) => !MAIN_RIGHTS.some((main) => main === right)),
  };
}

export function hasMessageRight(rights: readonly string[]): boolean {
  return rights.includes("read") || rights.includes("write");
}

export function RightsField({
  offered,
  value,
  onChange,
  noteOf,
}: {
  readonly offered: readonly string[];
  readonly value: readonly string[];
  readonly onChange: (rights: readonly string[]) => void;
  readonly noteOf?: (right: string) => ReactNode;
}) {
  const t = useT();
  const isIncluded = (right: string) => value.some((wider) => wider === INCLUDED_IN[right]);
  return (
    <fieldset>
      <legend className="mb-1.5 text-sm font-semibold">{t("bots.rights")}</legend>
      {ALL_RIGHTS.filter((right) => offered.includes(right)).map((right) => (
        <Checkbox
          key={right}
          label={t(`bots.${right}`)}
          note={noteOf?.(right)}
          checked={value.includes(right) || isIncluded(right)}
          disabled={isIncluded(right)}
          onChange={(checked) =>
            onChange(checked ? [...value, right] : value.filter((one) => one !== right))
          }
        />
      ))}
      {!hasMessageRight(value) && (
        <p role="alert" className="text-fine text-danger">
          {t("bots.rights.required")}
        </p>
      )}
    </fieldset>
  );
}

export function UsernameField({
  value,
  onChange,
}: {
  readonly value: string;
  readonly onChange: (username: string) => void;
}) {
  const t = useT();
  return (
    <Field
      label={t("auth.username")}
      hint={t("bots.username.hint")}
      value={value}
      autoComplete="off"
      autoCapitalize="none"
      spellCheck={false}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

export function Checkbox({
  label,
  note,
  checked,
  disabled,
  onChange,
}: {
  readonly label: string;
  readonly note?: ReactNode;
  readonly checked: boolean;
  readonly disabled?: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  return (
    <label className="flex min-h-8 items-center gap-2 py-1 text-sm max-md:min-h-11">
      <input
        type="checkbox"
        checked={checked}
        disabled={disabled}
        onChange={({ target }) => onChange(target.checked)}
        className="size-4 shrink-0 accent-(--ink)"
      />
      <span>
        <span>{label}</span>
        {note && <span className="block text-fine wrap-anywhere text-ink-faint">{note}</span>}
      </span>
    </label>
  );
}

/** A labelled list of names, or nothing if it is empty. */
export function NameList({
  label,
  names = [],
}: {
  readonly label: string;
  readonly names: readonly string[] | undefined;
}) {
  return (
    names.length > 0 && (
      <dl>
        <dt className="text-sm font-semibold">{label}</dt>
        <dd translate="no" className="text-fine wrap-anywhere text-ink-soft">
          {names.join(", ")}
        </dd>
      </dl>
    )
  );
}

/** Shows the settings that the web app changes only through a manifest. */
export function FeatureLists({
  features: { shortcuts, events, requestUrls },
}: {
  readonly features: BotFeatures;
}) {
  const t = useT();
  return (
    <>
      <NameList label={t("bots.features.shortcuts")} names={shortcuts?.map(({ name }) => name)} />
      <NameList
        label={t("bots.features.events")}
        names={events?.length === 0 ? [t("bots.features.noEvents")] : events}
      />
      <NameList
        label={t("bots.features.urls")}
        names={[...new Set(requestUrls?.map(({ url }) => url))]}
      />
    </>
  );
}
