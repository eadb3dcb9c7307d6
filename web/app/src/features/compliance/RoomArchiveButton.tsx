import type { Room } from "@kodama/client";
import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { useAction } from "@kodama/react/internal/requests/useAction";
import { Button } from "@kodama/react/internal/ui/Button";
import { ErrorNotice } from "@kodama/react/internal/ui/Notice";
import { downloadFile } from "../../browser/download";

/** Exports all messages and files of the room as HTML pages for offline reading. */
export function RoomArchiveButton({ room }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const saving = useAction();
  return (
    <div className="px-2.5 pt-3">
      <Button
        kind="quiet"
        size="small"
        busy={saving.busy}
        onClick={() =>
          void saving.run(async () =>
            downloadFile("kodama-pages.zip", await api.exportRoom(room.roomId, "html")),
          )
        }
      >
        {t("admin.save")}
      </Button>
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
    </div>
  );
}
