import { useChat } from "@kodama/chat";
import { uploadsOf } from "@kodama/chat/attachments";
import { draftsOf } from "@kodama/chat/drafts";
import { useDestinations } from "@kodama/chat/messages";
import { Avatar, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction } from "@kodama/ui/requests";
import { useState } from "react";
import { navigate } from "../../browser/router";
import { Page } from "../../ui/Page";
import { RoomItem } from "./RoomItem";
import { clearShared, SharedContent, useShared } from "./SharedContent";

/** The share target page. The user picks a room, and the shared text and files are added to its draft. */
export default function SharePage() {
  const t = useT();
  const chat = useChat();
  const opening = useAction();
  const [query, setQuery] = useState("");
  const { destinations, search, isEmpty } = useDestinations(query);
  const shared = useShared();
  if (!shared) {
    return null;
  }
  const { text, files } = shared;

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
      {opening.error !== null && <ErrorNotice>{opening.error}</ErrorNotice>}
      <ul aria-busy={opening.busy} className="aria-busy:opacity-50">
        {destinations.map(({ key, title, room, user, open }) => (
          <li
            key={key}
            onClickCapture={(event) => {
              // Reuses the sidebar row, but intercepts the click to pass the share on.
              event.preventDefault();
              event.stopPropagation();
              // All rows have one key, because the share goes to one room.
              void opening.run(async () => choose((await open()).roomId), "share");
            }}
          >
            {room ? (
              <RoomItem room={room} open={false} />
            ) : (
              user && (
                <button
                  type="button"
                  className="flex min-h-12 w-full items-center gap-3 rounded-lg px-2.5 hover:bg-wash md:min-h-8 md:gap-2 md:px-2 md:text-sm"
                >
                  <Avatar id={user.userId} name={title} size="tiny" />
                  <bdi translate="no" className="truncate">
                    {title}
                  </bdi>
                  <span
                    translate="no"
                    className="ms-auto truncate text-xs text-ink-faint"
                  >{`@${user.username}`}</span>
                </button>
              )
            )}
          </li>
        ))}
      </ul>
      <LoadStatus of={search} />
      {isEmpty && <p className="text-sm text-ink-faint">{t("forward.none")}</p>}
    </Page>
  );
}
