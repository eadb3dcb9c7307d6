import type { Message, Room } from "@kodama/client";
import { Button, IconButton, Loading } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ArrowLeft, X } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { useChat } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { useMentionedUsers } from "../../content/useMentionedUsers";
import { Markdown } from "../../markdown/Markdown";
import { useCanEditNote } from "../messages/permissions";
import { LastEdit } from "./LastEdit";
import { NoteEditor } from "./NoteEditor";
import { NoteVersions } from "./NoteVersions";
import { useEditedNote } from "./openNote";
import { UnsavedEdits } from "./UnsavedEdits";
import { useNote } from "./useNote";

/** A note beside its room, or the editor for a new one. On phones it is a separate page. */
export default function NotePanel({
  room,
  seq,
  actionsSlot,
  onClose,
}: {
  readonly room: Room;
  /** Undefined for a new note. */
  readonly seq: number | undefined;
  readonly actionsSlot?: ReactNode;
  readonly onClose: () => void;
}) {
  const t = useT();
  const title = useRoomTitle(room);
  return (
    <>
      <header className="flex min-h-13 shrink-0 items-center gap-1 py-1.5 pe-1 ps-1 md:min-h-14 md:pe-3 md:ps-5">
        <IconButton label={t("thread.back")} onClick={onClose} className="size-11 md:hidden">
          <ArrowLeft size={20} aria-hidden="true" />
        </IconButton>
        <div className="min-w-0 flex-1">
          <h2 className="truncate text-base leading-snug font-bold">
            {t(seq === undefined ? "note.new" : "note.label")}
          </h2>
          <p translate="no" className="truncate text-fine leading-snug text-ink-faint">
            <bdi>{title}</bdi>
          </p>
        </div>
        {actionsSlot}
        <IconButton label={t("app.close")} onClick={onClose} className="max-md:hidden">
          <X size={19} strokeWidth={1.75} aria-hidden="true" />
        </IconButton>
      </header>
      <div className="mx-auto flex min-h-0 w-full max-w-3xl flex-1 flex-col">
        {seq === undefined ? (
          <NoteEditor room={room} note={undefined} onClose={onClose} />
        ) : (
          <StoredNote key={seq} room={room} seq={seq} />
        )}
      </div>
    </>
  );
}

function StoredNote({ room, seq }: { readonly room: Room; readonly seq: number }) {
  const t = useT();
  const note = useNote(room.roomId, seq);
  const canEdit = useCanEditNote(note);
  const isEditing = useEditedNote((messageId) => messageId === note?.messageId);
  if (!note) {
    return note === null ? <p className="p-5 text-ink-soft">{t("note.gone")}</p> : <Loading />;
  }
  return isEditing && canEdit ? (
    <NoteEditor room={room} note={note} onClose={() => useEditedNote.setState(null, true)} />
  ) : (
    <NoteView note={note} canEdit={canEdit} isMember={room.role !== null} />
  );
}

function NoteView({
  note,
  canEdit,
  isMember,
}: {
  readonly note: Message;
  readonly canEdit: boolean;
  readonly isMember: boolean;
}) {
  const t = useT();
  const chat = useChat();
  const [showsVersions, setShowsVersions] = useState(false);
  const text = useRef<HTMLElement>(null);
  useMentionedUsers(note.mentions);
  // The editor that had the focus may just have closed, or the panel may cover its opener.
  useEffect(() => {
    const { activeElement, body } = document;
    if (activeElement === body || activeElement?.closest("[inert]")) {
      text.current?.focus();
    }
  }, []);
  const edit = () => useEditedNote.setState(note.messageId, true);
  const save = (content: string) => chat.attempt(() => chat.client.changes.edit(note, content));
  const restore = (content: string) => {
    void save(content);
    setShowsVersions(false);
    text.current?.focus();
  };
  return (
    <>
      <div className="flex shrink-0 flex-wrap items-center gap-x-2 gap-y-1 border-b border-line px-5 pb-2">
        {canEdit && (
          <Button size="small" onClick={edit}>
            {t("message.edit")}
          </Button>
        )}
        {isMember && (
          <Button
            size="small"
            aria-pressed={showsVersions}
            onClick={() => setShowsVersions(!showsVersions)}
            className="aria-pressed:bg-press"
          >
            {t("note.versions")}
          </Button>
        )}
        <LastEdit note={note} />
      </div>
      <section
        ref={text}
        aria-label={t("note.text")}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it
        tabIndex={0}
        className="quiet-scroll min-h-0 flex-1 overflow-y-auto px-5 py-3 text-body leading-6 wrap-anywhere -outline-offset-2"
      >
        <UnsavedEdits note={note} onEdit={edit} />
        {showsVersions ? (
          <NoteVersions note={note} onRestore={canEdit ? restore : undefined} />
        ) : (
          <div data-prose>
            <Markdown
              source={note.content}
              mentions={note.mentions}
              isNote
              collapsible={false}
              onCheck={canEdit ? save : undefined}
            />
          </div>
        )}
      </section>
    </>
  );
}
