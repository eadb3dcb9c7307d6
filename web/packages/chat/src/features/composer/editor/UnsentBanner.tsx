import type { Room } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useNavigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { useChat, useChatState } from "../../../chat/context";
import { useRoomTitle } from "../../../chat/store/names";
import { UnsentText } from "./UnsentText";
import { moveToComposer, type Unsent, useUnsentTexts } from "./unsentTexts";

/** Lists rejected messages and edits, and drafts that can no longer be sent, from all rooms. */
export function UnsentBanner() {
  const t = useT();
  const texts = useUnsentTexts();
  const [isOpen, setOpen] = useState(false);
  if (texts.length === 0) {
    if (isOpen) {
      setOpen(false);
    }
    return null;
  }
  return (
    <section aria-label={t("unsent.title")} className="shrink-0 px-4 text-fine print:hidden">
      <div className="flex min-h-10 items-center justify-center gap-2.5 py-1">
        <p aria-live="polite" className="phrases text-ink-soft">
          {t("unsent.count", { count: texts.length })}
        </p>
        <Button size="small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t(isOpen ? "unsent.hide" : "unsent.show")}
        </Button>
      </div>
      {isOpen && (
        <ul className="quiet-scroll mx-auto max-h-[40dvh] max-w-136 overflow-y-auto pb-2">
          {texts.map((unsent) => (
            <Item key={unsent.key} unsent={unsent} />
          ))}
        </ul>
      )}
    </section>
  );
}

function Item({ unsent }: { readonly unsent: Unsent }) {
  const t = useT();
  const chat = useChat();
  const room = useChatState((state) => state.rooms.get(unsent.roomId));
  const navigation = useNavigation();
  const isWritable = room !== undefined && room.role !== null && !room.archived;
  return (
    <li className="pt-1">
      {room && <RoomTitle room={room} />}
      <UnsentText
        reason={unsent.reason}
        text={unsent.text}
        onDiscard={unsent.discard}
        actionSlot={
          isWritable &&
          unsent.text !== "" && (
            <Button
              kind="quiet"
              size="small"
              onClick={() => moveToComposer(chat, navigation, unsent)}
            >
              {t("unsent.move")}
            </Button>
          )
        }
      />
    </li>
  );
}

function RoomTitle({ room }: { readonly room: Room }) {
  return (
    <p translate="no" className="truncate px-3 font-semibold">
      <bdi>{useRoomTitle(room)}</bdi>
    </p>
  );
}
