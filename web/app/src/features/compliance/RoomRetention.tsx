import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { ErrorNotice } from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { formatRetention, isShorter, RetentionDialog, RetentionField } from "./RetentionField";

/**
 * The room's retention period: editable for users with permission, and otherwise shown unless it is
 * forever.
 */
export function RoomRetention({ room }: { readonly room: Room }) {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const { api } = useChat().client;
  const loaded = useLoad((signal) => api.retention(room.roomId, { signal }), [api, room.roomId]);
  const held = loaded.value;
  const saving = useAction();
  const [requested, setRequested] = useState<{ readonly days: number | undefined }>();

  if (held === undefined) {
    return <LoadStatus of={loaded} />;
  }
  if (!held.mayChange) {
    return held.retentionDays === 0 ? null : (
      <p className="phrases px-5 pt-3 text-fine text-ink-faint">
        {t("retention.summary", { time: formatRetention(held.retentionDays, language) })}
      </p>
    );
  }
  const save = (days: number | undefined) =>
    saving.run(async () => loaded.set(await api.setRetention(room.roomId, days)));
  return (
    <div className="px-5 pt-3">
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      <RetentionField
        label={t("retention.label")}
        days={held.own ? held.retentionDays : undefined}
        serverDays={held.serverRetentionDays}
        onChange={(days) =>
          isShorter(days ?? held.serverRetentionDays, held.retentionDays)
            ? setRequested({ days })
            : void save(days)
        }
      />
      {requested && (
        <RetentionDialog
          of="messages"
          days={requested.days ?? held.serverRetentionDays}
          onConfirm={() => save(requested.days)}
          onClose={() => setRequested(undefined)}
        />
      )}
    </div>
  );
}
