import type { EditableSettings } from "@kodama/client";
import { useState } from "react";
import { useTeamName } from "../../../browser/teamName";
import { useChat } from "../../../chat/context";
import { useLoad } from "../../../requests/useLoad";

export interface Channel {
  readonly roomId: string;
  readonly name: string;
}

/** The form's values. `domains` is the list of email domains as typed. */
type Values = Partial<EditableSettings> & {
  readonly domains?: string | undefined;
  readonly channels?: readonly Channel[] | undefined;
};

/** Loads the team settings and the default channels, and keeps the unsaved changes to both. */
export function useTeamSettings() {
  const { admin } = useChat().client.api;
  const loaded = useLoad((signal) => admin.settings({ signal }), [admin]);
  const defaults = useLoad((signal) => admin.rooms.defaultChannels({ signal }), [admin]);
  const [edits, setEdits] = useState<Values>({});
  const saved = loaded.value && {
    ...loaded.value,
    domains: loaded.value.emailDomains.join(", "),
    channels: defaults.value?.map(({ roomId, name }) => ({ roomId, name })),
  };
  const changes = without(edits, saved ?? {});
  const apply = async (values: Partial<EditableSettings>) => {
    const result = await admin.changeSettings(values);
    loaded.set(result);
    useTeamName.setState({ name: result.name });
  };
  return {
    loaded,
    defaults,
    values: saved && { ...saved, ...changes },
    isChanged: Object.keys(changes).length > 0,
    change: (values: Values) => setEdits((now) => ({ ...now, ...values })),
    discard: () => setEdits({}),
    /** Saves values that a dialog has confirmed, apart from the form's changes. */
    apply,
    async save() {
      const { channels, domains, name, ...others } = changes;
      const values = {
        ...others,
        ...(name !== undefined && { name: name.trim() }),
        ...(domains !== undefined && {
          emailDomains: domains.split(/[\s,，、;\u060c]+/).filter(Boolean),
        }),
      };
      if (Object.keys(values).length > 0) {
        await apply(values);
      }
      if (channels) {
        defaults.set(await admin.rooms.setDefaultChannels(channels.map(({ roomId }) => roomId)));
      }
      setEdits((now) => without(now, edits)); // Keeps what was changed during the request.
    },
  };
}

/** Returns the values that differ from the others. */
function without(values: Values, others: Values): Values {
  return Object.fromEntries(
    Object.entries(values).filter(
      ([key, value]) => JSON.stringify(value) !== JSON.stringify(others[key as keyof Values]),
    ),
  );
}
