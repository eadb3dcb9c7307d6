import type { Group } from "@kodama/client";
import { Setting } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { LockedNote } from "../config/ConfigFields";
import { useConfigValue } from "../config/ConfigForm";
import { GroupChoice } from "./GroupChoice";

const AUDIENCES = ["everyone", "groups", "admins", "nobody"] as const;

interface Props {
  readonly name:
    | "create-channels"
    | "invite-members"
    | "invite-guests"
    | "export-rooms"
    | "add-webhooks"
    | "connect-assistants"
    | "use-model";
  readonly groups: readonly Group[];
  /** The audience while the setting is empty. */
  readonly fallback?: string;
  /** Whether another setting in the configuration file locks it. */
  readonly isFixed?: boolean;
}

/** Chooses who has one permission. */
export function PermissionRow({ name, groups, fallback = "", isFixed = false }: Props) {
  const t = useT();
  const { value, locked, error, set } = useConfigValue(`permissions.${name}`);
  // An empty list of groups is stored as `admins`.
  const [wantsGroups, setWantsGroups] = useState(false);
  const [audience, ids] = (value.trim() || fallback).split(":");
  const shown = wantsGroups && audience === "admins" ? "groups" : audience;
  const disabled = locked || isFixed;
  const label = t(`permissions.${name}`);
  const setGroups = (chosen: readonly string[]) => {
    setWantsGroups(true);
    set(chosen.length > 0 ? `groups:${chosen.join()}` : "admins");
  };
  return (
    <div className="py-1.5">
      <Setting label={label} hint={t(`permissions.${name}.hint`)}>
        <select
          aria-label={label}
          aria-invalid={error !== undefined}
          value={shown}
          disabled={disabled}
          onChange={({ target }) => {
            setWantsGroups(target.value === "groups");
            set(target.value === "groups" ? "admins" : target.value);
          }}
          className="h-10 w-52 rounded-lg border border-edge bg-raise px-2 md:h-9"
        >
          {name === "invite-guests" && <option value="">{t("permissions.inherit")}</option>}
          {AUDIENCES.map((one) => (
            <option key={one} value={one}>
              {t(`permissions.${one}`)}
            </option>
          ))}
        </select>
      </Setting>
      {shown === "groups" && (
        <GroupChoice
          label={t("permissions.groups.for", { permission: label })}
          groups={groups}
          chosen={ids?.split(",").map((id) => id.trim()) ?? []}
          disabled={disabled}
          onChange={setGroups}
        />
      )}
      {disabled && <LockedNote />}
    </div>
  );
}
