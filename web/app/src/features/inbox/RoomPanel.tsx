import type { Room } from "@kodama/client";
import { ArrowLeft, X } from "lucide-react";
import type { ReactNode } from "react";
import { useRoomTitle } from "../../chat/store/names";
import { useT } from "../../i18n/i18n";
import { IconButton } from "../../ui/Button";
import { Link } from "../../ui/Link";
import { closeContext } from "./context";

/** The frame of a room in the side panel of the inbox. */
export function RoomPanel({
  room,
  children,
}: {
  readonly room: Room;
  readonly children: ReactNode;
}) {
  const t = useT();
  const title = useRoomTitle(room);
  return (
    <>
      <header className="flex min-h-13 shrink-0 items-center gap-1 px-1 md:min-h-14 md:pe-3 md:ps-5">
        <IconButton label={t("inbox.back")} onClick={closeContext} className="size-11 md:hidden">
          <ArrowLeft size={20} aria-hidden="true" />
        </IconButton>
        <h2 className="flex min-w-0 flex-1 text-base leading-8 font-bold">
          <Link to={{ page: "room", roomId: room.roomId }} className="truncate hover:underline">
            <bdi translate="no">{title}</bdi>
          </Link>
        </h2>
        <IconButton label={t("app.close")} onClick={closeContext} className="max-md:hidden">
          <X size={19} strokeWidth={1.75} aria-hidden="true" />
        </IconButton>
      </header>
      <div className="flex min-h-0 flex-1">{children}</div>
    </>
  );
}
