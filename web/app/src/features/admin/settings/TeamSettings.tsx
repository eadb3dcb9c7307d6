import { useChat } from "@kodama/chat";
import type { EditableSettings, ServerSettings } from "@kodama/client";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { isRoomName } from "@kodama/ui/text";
import { createContext, type ReactNode, use, useState } from "react";
import { useTeamName } from "../../../browser/teamName";

/** The form's values. `domains` is the list of email domains as typed. */
type Values = Partial<EditableSettings> & { readonly domains?: string | undefined };

export interface TeamSettingsState {
  readonly saved: ServerSettings;
  /** The saved settings with the unsaved changes. */
  readonly values: ServerSettings & Values;
  readonly isChanged: boolean;
  readonly isValid: boolean;
  readonly change: (values: Values) => void;
  readonly discard: () => void;
  /** Saves values that a dialog has confirmed, apart from the form's changes. */
  readonly apply: (values: Partial<EditableSettings>) => Promise<void>;
  readonly save: () => Promise<void>;
}

export const TeamSettingsContext = createContext<TeamSettingsState | null>(null);

/** Returns the state of the enclosing `TeamSettings`. */
export function useTeamSettings(): TeamSettingsState {
  const team = use(TeamSettingsContext);
  if (team === null) {
    throw new Error("A team setting must be inside TeamSettings");
  }
  return team;
}

/** Loads the team settings and keeps their unsaved changes. A `ConfigForm` inside it saves them. */
export function TeamSettings({ children }: { readonly children: ReactNode }) {
  const { admin } = useChat().client.api;
  const loaded = useLoad((signal) => admin.settings({ signal }), [admin]);
  const [edits, setEdits] = useState<Values>({});
  if (loaded.value === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const saved = { ...loaded.value, domains: loaded.value.emailDomains.join(", ") };
  const changes = without(edits, saved);
  const apply = async (values: Partial<EditableSettings>) => {
    const result = await admin.changeSettings(values);
    loaded.set(result);
    useTeamName.setState({ name: result.name });
  };
  const team: TeamSettingsState = {
    saved,
    values: { ...saved, ...changes },
    isChanged: Object.keys(changes).length > 0,
    isValid: changes.name === undefined || isRoomName(changes.name),
    change: (values) => setEdits((now) => ({ ...now, ...values })),
    discard: () => setEdits({}),
    apply,
    async save() {
      const { domains, name, ...others } = changes;
      await apply({
        ...others,
        ...(name !== undefined && { name: name.trim() }),
        ...(domains !== undefined && {
          emailDomains: domains.split(/[\s,，、;\u060c]+/).filter(Boolean),
        }),
      });
      setEdits((now) => without(now, edits)); // Keeps what was changed during the request.
    },
  };
  return <TeamSettingsContext value={team}>{children}</TeamSettingsContext>;
}

/** Returns the values that differ from the others. */
function without(values: Values, others: Values): Values {
  return Object.fromEntries(
    Object.entries(values).filter(([key, value]) => value !== others[key as keyof Values]),
  );
}
