import { useState } from "react";
import { navigate } from "../../browser/router";
import { useChat, useChatState } from "../../chat/context";
import { roomName } from "../../chat/store/names";
import { byActivity } from "../../chat/store/rooms";
import { useT } from "../../i18n/i18n";
import { matchRank } from "../../text/fold";
import { ErrorNotice } from "../../ui/Notice";
import { Page } from "../../ui/Page";
import { uploadsOf } from "../attachments/plugin";
import { draftsOf } from "../drafts/plugin";
import { RoomItem } from "./RoomItem";
import { clearShared, SharedContent, useShared } from "./SharedContent";

/** The share target page. The user picks a room, and the shared text and files are added to its draft. */
export default function SharePage() {
  const t = useT();
  const chat = useChat();
  const rooms = useChatState((state) => state.rooms);
  const [query, setQuery] = useState("");
  const shared = useShared();
  if (!shared) {
    return null;
  }
  const { text, files } = shared;
  const shown = byActivity(rooms).filter(
    (room) => matchRank(roomName(room, t), query) !== undefined,
  );
  const choose = (roomId: string) => {
    const draft = draftsOf(chat).get(roomId);
    draftsOf(chat).put(roomId, [draft, text].filter((part) => part.trim() !== "").join("\n"));
    if (files.length > 0 && !uploadsOf(chat).add(roomId, roomId, files)) {
      chat.notify(t("composer.files"));
    }
    clearShared();
    navigate({ page: "room", roomId }, "replace");
  };
  return (
    <Page title={t("share.title")}>
      {text === "" && files.length === 0 ? (
        <div className="mb-3">
          <ErrorNotice>{t("share.empty")}</ErrorNotice>
        </div>
      ) : (
        <SharedContent text={text} files={files} />
      )}
      <input
        type="search"
        value={query}
        autoComplete="off"
        aria-label={t("share.search")}
        placeholder={t("share.search")}
        onChange={(event) => setQuery(event.target.value)}
        className="mb-2 h-11 w-full rounded-xl border border-edge bg-raise px-3.5 text-base placeholder:text-ink-faint"
      />
      <ul>
        {shown.map((room) => (
          <li
            key={room.roomId}
            onClickCapture={(event) => {
              // Reuses the sidebar row, but intercepts the click to pass the share on.
              event.preventDefault();
              event.stopPropagation();
              choose(room.roomId);
            }}
          >
            <RoomItem room={room} open={false} />
          </li>
        ))}
      </ul>
    </Page>
  );
}
