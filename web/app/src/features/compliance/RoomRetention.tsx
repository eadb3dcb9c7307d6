import type { Retention, Room } from "@kodama/client";
import { useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import { useLanguage, useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { ErrorNotice } from "../../ui/Notice";
import { formatRetention, RetentionField } from "./RetentionField";

/**
 * The room's retention period: editable for users with permission, and otherwise shown unless it is
 * forever.
 */
export function RoomRetention({ room }: { readonly room: Room }) {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const { api } = useChat().client;
  const [held, setHeld] = useState<Retention>();
  const saving = useAction();
  useEffect(() => {
    const asking = new AbortController();
    // The previous server version has no retention endpoint and keeps all messages.
    api.retention(room.roomId, { signal: asking.signal }).then(setHeld, () => undefined);
    return () => asking.abort();
  }, [api, room.roomId]);
  if (held === undefined) {
    return null;
  }
  if (!held.mayChange) {
    return held.retentionDays === 0 ? null : (
      <p className="phrases px-5 pt-3 text-fine text-ink-faint">
        {t("retention.summary", { time: formatRetention(held.retentionDays, language) })}
      </p>
    );
  }
  return (
    <div className="px-5 pt-3">
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      <RetentionField
        label={t("retention.label")}
        days={held.own ? held.retentionDays : undefined}
        serverDays={held.serverRetentionDays}
        onChange={(days) =>
          saving.run(async () => setHeld(await api.setRetention(room.roomId, days)))
        }
      />
    </div>
  );
}
