import { useChatState } from "@kodama/chat";
import { noteRoute, useNoteTitle } from "@kodama/chat/notes";
import type { Message, Room } from "@kodama/client";
import { Link } from "@kodama/ui";
import { readStorage, useNavigation, useRouteValue, writeStorage } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { NotebookText } from "lucide-react";
import { useEffect } from "react";

/** How long after joining a room a member counts as new. */
const NEW_MEMBER_MS = 14 * 86_400_000;

/** A room's home page: the titles of its pinned notes, in the order in which they were pinned. */
export default function PinnedNotes({ room }: { readonly room: Room }) {
  const t = useT();
  const pins = useChatState((state) => state.pins.get(room.roomId)) ?? [];
  const notes = pins.filter(({ note }) => note).reverse();
  useWelcome(room, notes[0]);
  return (
    <nav
      aria-label={t("note.pinned")}
      className="quiet-scroll flex shrink-0 gap-1 overflow-x-auto border-b border-line px-2 md:px-3 print:hidden"
    >
      {notes.map((note) => (
        <NoteLink key={note.seq} note={note} />
      ))}
    </nav>
  );
}

function NoteLink({ note }: { readonly note: Message }) {
  const t = useT();
  const title = useNoteTitle(note) || t("note.label");
  const isOpen = useRouteValue((route) => route.page === "room" && route.note === note.seq);
  return (
    <Link
      to={noteRoute(note)}
      title={title}
      aria-current={isOpen || undefined}
      className="flex min-h-9 max-w-56 shrink-0 items-center gap-2 px-2 text-fine font-semibold text-ink-soft -outline-offset-2 hover:bg-wash aria-[current]:bg-press max-md:min-h-11"
    >
      <NotebookText size={15} aria-hidden="true" className="shrink-0" />
      <bdi className="truncate">{title}</bdi>
    </Link>
  );
}

/** Opens a note, once in each browser, for a new member who joined after it was pinned. */
function useWelcome({ roomId }: Room, note: Message | undefined): void {
  const { navigate } = useNavigation();
  const selfId = useChatState(({ self }) => self.userId);
  // In a large room, the loaded members may not include the user.
  const joinedAt = useChatState(
    ({ members, roomEvents }) =>
      members.get(roomId)?.byId.get(selfId)?.joinedAt ??
      roomEvents
        .get(roomId)
        ?.events.find(({ kind, userId }) => kind === "joined" && userId === selfId)?.timestamp,
  );
  // A link to a message or a panel takes precedence.
  const isAtRoom = useRouteValue(
    (route) => route.page === "room" && route.roomId === roomId && !route.seq,
  );
  const hasPanel = useRouteValue((route) => route.page === "room" && route.panel !== undefined);
  useEffect(() => {
    const key = `kodama.welcomed.${selfId}.${roomId}`;
    const joinedMs = Date.parse(joinedAt ?? "");
    const isNew =
      joinedMs > Date.parse(note?.pinnedAt ?? "") && Date.now() - joinedMs < NEW_MEMBER_MS;
    if (note && isNew && isAtRoom && !hasPanel && !readStorage(key)) {
      writeStorage(key, "1");
      // Without storage, the note would open again each time that the user closes it.
      if (readStorage(key)) {
        navigate(noteRoute(note));
      }
    }
  }, [selfId, roomId, joinedAt, note, isAtRoom, hasPanel, navigate]);
}
