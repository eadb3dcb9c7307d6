import type { Group } from "@kodama/client";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";

const MAX_MATCHES = 12;

interface Props {
  readonly label: string;
  readonly groups: readonly Group[];
  readonly chosen: readonly string[];
  readonly disabled: boolean;
  readonly onChange: (groupIds: readonly string[]) => void;
}

/** Selects user groups. The chosen ones are always listed, and a search finds the others. */
export function GroupChoice({ label, groups, chosen, disabled, onChange }: Props) {
  const t = useT();
  const [query, setQuery] = useState("");
  const [initial] = useState(chosen);
  const names = new Map(
    groups.map(({ groupId, name, handle }) => [groupId, `${name} (@${handle})`]),
  );
  const matches = [...names]
    .filter(([, name]) => name.toLowerCase().includes(query.trim().toLowerCase()))
    .slice(0, MAX_MATCHES)
    .map(([id]) => id);
  return (
    <fieldset aria-label={label} disabled={disabled} className="min-w-0 space-y-1 pb-2">
      {groups.length > MAX_MATCHES && (
        <Field
          type="search"
          label={t("permissions.groups.search")}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
          onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
        />
      )}
      <div className="flex flex-wrap gap-x-5">
        {[...new Set([...initial, ...matches, ...chosen])].map((id) => (
          <label key={id} className="flex min-h-11 min-w-0 items-center gap-2 md:min-h-9">
            <input
              type="checkbox"
              checked={chosen.includes(id)}
              onChange={({ target }) =>
                onChange(target.checked ? [...chosen, id] : chosen.filter((other) => other !== id))
              }
              className="size-4.5 shrink-0 accent-ink"
            />
            <bdi translate="no" className="truncate">
              {names.get(id) ?? t("permissions.groups.deleted")}
            </bdi>
          </label>
        ))}
      </div>
      {chosen.length === 0 && (
        <p className="phrases text-fine text-ink-soft">{t("permissions.groups.none")}</p>
      )}
    </fieldset>
  );
}
