import type { Room } from "@kodama/client";
import { useChat } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";
import { Empty, ErrorNotice } from "../../ui/Notice";
import { ConversationHeader } from "./ConversationHeader";

/** A prompt to join a channel. */
export default function JoinChannelPrompt({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const title = useRoomTitle(room);
  const joining = useAction();
  return (
    <main id="main" className="flex min-w-0 flex-1 flex-col">
      <ConversationHeader room={room} />
      <div className="flex flex-1 items-center justify-center">
        <Empty title={title} hint={t("room.join.hint", { name: title })}>
          <Button
            kind="primary"
            busy={joining.busy}
            onClick={() => void joining.run(() => chat.rooms.join(room.roomId))}
          >
            {joining.busy ? t("room.joining") : t("room.join")}
          </Button>
          {joining.error !== null && <ErrorNotice>{joining.error}</ErrorNotice>}
        </Empty>
      </div>
    </main>
  );
}
