import { useChat, useChatState, useRoomTitle } from "@kodama/chat";
import { usePlainText } from "@kodama/chat/content";
import {
  draftsOf,
  fetchDraftsOnce,
  parseDraftKey,
  typedTextOf,
  useDraftKeys,
  useStoredDraft,
} from "@kodama/chat/drafts";
import { withoutMarkers } from "@kodama/chat/markdown";
import type { Room } from "@kodama/client";
import { Button, copyToClipboard, focusPage, Link, plainName } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { textDirection } from "@kodama/ui/text";
import { useId } from "react";

/** The drafts of all rooms and threads. */
export default function DraftList() {
  const t = useT();
  const chat = useChat();
  const keys = useDraftKeys();
  const fetched = useLoad(() => fetchDraftsOnce(chat), [chat], { refresh: false });
  if (keys.length > 0) {
    return (
      <ul aria-label={t("drafts.title")} className="divide-y divide-line">
        {keys.map((key) => (
          <Item key={key} draftKey={key} />
        ))}
      </ul>
    );
  }
  return fetched.loading || fetched.failure ? (
    <LoadStatus of={fetched} />
  ) : (
    <p className="phrases px-2 py-10 text-center text-ink-soft">{t("drafts.empty")}</p>
  );
}

function Item({ draftKey }: { readonly draftKey: string }) {
  const t = useT();
  const chat = useChat();
  const drafts = draftsOf(chat);
  const textId = useId();
  const { roomId, seq } = parseDraftKey(draftKey);
  const room = useChatState(({ rooms }) => rooms.get(roomId));
  const { text, ...details } = useStoredDraft(draftKey);
  const typed = typedTextOf(drafts, draftKey);
  const preview = usePlainText(typed);
  const notes = [
    seq && t("thread.title"),
    details.quoteSeq && t("drafts.quote"),
    details.poll && t("poll.title"),
    details.request && t(`request.kind.${details.request.kind}`),
    details.confirm && t("composer.confirm"),
    ...(details.files ?? []).map(({ name }) => plainName(name)),
  ];
  const copy = async () =>
    chat.notify(
      t((await copyToClipboard(withoutMarkers(typed))) ? "message.copied" : "message.copyFailed"),
    );
  const discard = () => {
    focusPage();
    drafts.discard(draftKey);
    chat.notify(t("drafts.discarded"), {
      label: t("drafts.undo"),
      run: () => {
        drafts.append(draftKey, text);
        drafts.update(draftKey, { ...details, ...drafts.details(draftKey) });
      },
    });
  };
  return (
    <li className="px-2 py-2">
      <div id={textId} className="relative py-1">
        <p className="flex flex-wrap items-baseline gap-x-2 text-sm">
          {room ? <DraftLink room={room} root={seq} /> : <span>{t("scheduled.noRoom")}</span>}
          <span className="text-fine text-ink-soft wrap-anywhere">
            {notes.filter(Boolean).join(" · ")}
          </span>
        </p>
        <p dir={textDirection(typed, preview)} className="line-clamp-3 text-body wrap-anywhere">
          {preview}
        </p>
      </div>
      <div className="-ms-2.5 flex flex-wrap">
        {typed !== "" && (
          <Button kind="quiet" size="small" aria-describedby={textId} onClick={copy}>
            {t("message.copy")}
          </Button>
        )}
        <Button kind="quiet" size="small" aria-describedby={textId} onClick={discard}>
          {t("message.discard")}
        </Button>
      </div>
    </li>
  );
}

/** The link also covers the draft's text. */
function DraftLink({ room, root }: { readonly room: Room; readonly root: number | undefined }) {
  const page = { page: "room", roomId: room.roomId } as const;
  return (
    <Link
      to={root === undefined ? page : { ...page, panel: "thread", root }}
      className="min-h-6 truncate font-semibold after:absolute after:inset-0 hover:underline"
    >
      <bdi translate="no">{useRoomTitle(room)}</bdi>
    </Link>
  );
}
