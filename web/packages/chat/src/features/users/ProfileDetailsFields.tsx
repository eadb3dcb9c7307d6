import type { ProfileDetailsChange, UserProfile } from "@kodama/client";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

const FIELDS = [
  { name: "jobTitle", wireName: "job_title", maxLength: 128, type: "text" },
  { name: "department", wireName: "department", maxLength: 128, type: "text" },
  { name: "phone", wireName: "phone", maxLength: 64, type: "tel" },
] as const;

/** The inputs for the job title, department and phone number. Synced values are read-only. */
export function ProfileDetailsFields({
  profile,
  change,
  onChange,
}: {
  readonly profile: UserProfile;
  /** Has only the fields that were edited. */
  readonly change: ProfileDetailsChange;
  readonly onChange: (change: ProfileDetailsChange) => void;
}) {
  const t = useT();
  return FIELDS.map(({ name, wireName, ...input }) => {
    const isManaged = profile.managedFields?.includes(wireName) ?? false;
    const hint = name === "phone" ? t("profile.phone.hint") : undefined;
    return (
      <Field
        key={name}
        {...input}
        label={t(`profile.field.${name}`)}
        hint={isManaged ? t("profile.managed") : hint}
        readOnly={isManaged}
        value={change[name] ?? profile[name] ?? ""}
        onChange={({ target }) => onChange({ ...change, [name]: target.value })}
        autoComplete="off"
        className="[&_input:read-only]:bg-wash"
      />
    );
  });
}
