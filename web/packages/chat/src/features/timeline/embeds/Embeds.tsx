import type { Message } from "@kodama/client";
import { useChat, useChatState } from "../../../chat/context";
import { useParser } from "../../../markdown/parse";
import { ImageOwnerContext } from "../../attachments/useMessageImage";
import { isWritable } from "../../messages/permissions";
import { Confirmation } from "./Confirmation";
import { LinkedMessage } from "./LinkedMessage";
import { LinkPreview } from "./LinkPreview";
import { Poll } from "./Poll";
import { parsePermalink, permalinksIn } from "./permalinks";
import { RequestCard } from "./RequestCard";

/** The cards below a message's text: its poll or request, linked messages, link previews and confirmation. */
export default function Embeds({ message }: { readonly message: Message }) {
  const chat = useChat();
  const { poll, confirmations, request, links = [] } = message;
  const isReadOnly = useChatState(({ rooms }) => {
    const room = rooms.get(message.roomId);
    return !room || !isWritable(chat, room);
  });
  const isPreview = useChatState(({ rooms }) => rooms.get(message.roomId)?.role === null);
  useParser(); // Links are found once the parser has loaded.
  return (
    <fieldset
      role="presentation"
      disabled={isPreview}
      className="grid min-w-0 w-108 max-w-full grid-cols-1 gap-1.5 py-1 empty:hidden"
    >
      {poll && <Poll message={message} poll={poll} isReadOnly={isReadOnly} />}
      {request && <RequestCard message={message} request={request} isReadOnly={isReadOnly} />}
      {permalinksIn(message.content).map(({ roomId, seq }) => (
        <LinkedMessage key={`${roomId}/${seq}`} roomId={roomId} seq={seq} />
      ))}
      {links
        .filter(({ url }) => !parsePermalink(url))
        .map((link) => (
          <ImageOwnerContext.Provider key={link.url} value={message}>
            <LinkPreview link={link} />
          </ImageOwnerContext.Provider>
        ))}
      {confirmations && (
        <Confirmation message={message} confirmations={confirmations} isReadOnly={isReadOnly} />
      )}
    </fieldset>
  );
}
