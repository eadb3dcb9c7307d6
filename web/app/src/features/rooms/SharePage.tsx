import { useMemo, useState } from "react";
import { navigate } from "../../browser/router";
import { clearSharedText, sharedText } from "../../browser/shareTarget";
import { useChat, useChatState } from "../../chat/context";
import { roomName } from "../../chat/store/names";
import { byActivity } from "../../chat/store/rooms";
import { useT } from "../../i18n/i18n";
import { matchRank } from "../../text/fold";
import { Page } from "../../ui/Page";
import { draftsOf } from "../drafts/plugin";
import { RoomItem } from "./RoomItem";

/** The share target page. The user picks a room, and the shared text is added to its draft. */
export default function SharePage() {
  const t = useT();
  const chat = useChat();
  const rooms = useChatState((state) => state.rooms);
  const [query, setQuery] = useState("");
  const text = useMemo(sharedText, []);
  const shown = byActivity(rooms).filter(
    (room) => matchRank(roomName(room, t), query) !== undefined,
  );
  const choose = (roomId: string) => {
    const draft = draftsOf(chat).get(roomId);
    draftsOf(chat).put(roomId, draft.trim() === "" ? text : `${draft}\n${text}`);
    clearSharedText();
    navigate({ page: "room", roomId }, "replace");
  };
  return (
    <Page title={t("share.title")}>
      {text !== "" && (
        <p
          dir="auto"
          translate="no"
          className="mb-3 line-clamp-4 rounded-xl bg-wash px-3.5 py-2.5 whitespace-pre-wrap wrap-anywhere"
        >
          {text}
        </p>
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
              // Reuses the sidebar row, but intercepts the click to pass the text on.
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
