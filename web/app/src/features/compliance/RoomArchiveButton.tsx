import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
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
