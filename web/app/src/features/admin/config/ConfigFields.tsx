import { Field, IconButton, Setting, Switch, TextAreaField } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Lock, X } from "lucide-react";
import type { ReactNode } from "react";
import { useConfigForm, useConfigValue } from "./ConfigForm";

interface Props {
  /** The setting's key. */
  readonly name: string;
  readonly label: string;
  readonly hint?: string | undefined;
}

/** Explains why a control is disabled. */
export function LockedNote() {
  const t = useT();
  return (
    <p className="mt-1.5 flex items-center gap-1.5 text-fine text-ink-soft">
      <Lock size={13} aria-hidden className="shrink-0" />
      <span>{t("config.locked")}</span>
    </p>
  );
}

export function ConfigText({
  name,
  label,
  hint,
  placeholder,
  fallback,
  multiline = false,
}: Props & {
  readonly placeholder?: string;
  readonly fallback?: string;
  readonly multiline?: boolean;
}) {
  const { value, locked, error, set } = useConfigValue(name, fallback);
  const Input = multiline ? TextAreaField : Field;
  return (
    <div>
      <Input
        label={label}
        {...(hint !== undefined && { hint })}
        error={error}
        value={value}
        placeholder={locked ? undefined : placeholder}
        disabled={locked}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        onChange={(event) => set(event.target.value)}
      />
      {locked && <LockedNote />}
    </div>
  );
}

/** A write-only field. Leaving it empty keeps the stored secret. */
export function ConfigSecret({ name, label, hint }: Props) {
  const t = useT();
  const { changes, change } = useConfigForm();
  const { setting, value, locked, error, set } = useConfigValue(name);
  const isSet = setting?.isSet === true && changes[name] !== null;
  const isStored = isSet && !locked;
  return (
    <div>
      <Field
        type="password"
        autoComplete="new-password"
        label={label}
        hint={isStored ? t("config.secret.stored") : hint}
        error={error}
        value={value}
        placeholder={isSet ? "••••••••" : undefined}
        disabled={locked}
        onChange={(event) => set(event.target.value)}
        trailing={
          isStored ? (
            <IconButton label={t("config.secret.remove")} onClick={() => change(name, null)}>
              <X size={16} />
            </IconButton>
          ) : undefined
        }
      />
      {locked && <LockedNote />}
    </div>
  );
}

export function ConfigSwitch({ name, label, hint }: Props) {
  const { value, locked, set } = useConfigValue(name);
  return (
    <div>
      <Setting label={label} hint={hint}>
        <Switch
          label={label}
          isOn={/^(true|yes|on|1)$/i.test(value.trim())}
          disabled={locked}
          onChange={(isOn) => set(String(isOn))}
        />
      </Setting>
      {locked && <LockedNote />}
    </div>
  );
}

/** A choice of labels by value. A current value without a label is listed as it is. */
export function ConfigSelect({
  name,
  label,
  hint,
  fallback,
  options,
}: Props & { readonly fallback?: string; readonly options: Readonly<Record<string, string>> }) {
  const { value, locked, error, set } = useConfigValue(name, fallback);
  return (
    <div>
      <Setting label={label} hint={hint}>
        <select
          aria-label={label}
          aria-invalid={error !== undefined}
          value={value}
          disabled={locked}
          onChange={(event) => set(event.target.value)}
          className="h-10 max-w-full rounded-lg border border-edge bg-raise px-2 md:h-9"
        >
          {[...new Set([...Object.keys(options), value])].map((one) => (
            <option key={one} value={one}>
              {options[one] ?? one}
            </option>
          ))}
        </select>
      </Setting>
      {locked && <LockedNote />}
    </div>
  );
}

/** Fields that most administrators do not need. */
export function MoreFields({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}) {
  return (
    <details className="border-t border-line">
      <summary className="cursor-pointer pt-4 pb-1 font-semibold">{title}</summary>
      <div className="space-y-4 pt-3">{children}</div>
    </details>
  );
}
