import type { Block, BlockAction, Mention, Message } from "@kodama/client";
import { cx } from "@kodama/ui";
import { tabId } from "@kodama/ui/browser";
import { type SyntheticEvent, useMemo } from "react";
import { useChat, useChatState } from "../../chat/context";
import { useMentionedUsers } from "../../content/useMentionedUsers";
import { ImageOwnerContext } from "../attachments/useMessageImage";
import { useBotActions } from "../integrations/bots/botActions";
import { MessageFilesContext } from "./BlockImage";
import { Blocks } from "./Blocks";
import { MessageTextContext } from "./BotText";
import { useBlockValues } from "./blockValues";
import { controlsOf, flatBlocks } from "./controlsOf";

/** A stored message, or an ephemeral one, which has a token instead of a sequence number. */
interface BotMessage extends Pick<Message, "roomId" | "messageId" | "userId" | "blocks" | "files"> {
  readonly seq?: number;
  readonly buttonToken?: string;
}

const NO_BLOCKS: readonly Block[] = [];

/** The blocks of a message, in place of its text. */
export default function MessageBlocks({
  message: { roomId, messageId, userId, seq, buttonToken = "", blocks = NO_BLOCKS, files },
  id,
  content = "",
  mentions,
  collapsible = true,
  className,
}: {
  readonly message: BotMessage;
  readonly id?: string;
  /** The fallback text, which `mentions` refers to. */
  readonly content?: string;
  readonly mentions?: readonly Mention[] | undefined;
  readonly collapsible?: boolean;
  readonly className?: string;
}) {
  const { bots } = useChat().client.api;
  const { showResponse } = useBotActions(messageId);
  const input = useBlockValues(messageId, blocks, roomId);
  const disabled = useChatState(({ rooms, blocked, users }) => {
    const room = rooms.get(roomId);
    return (
      room?.archived || room?.role === null || blocked.has(userId) || users.get(userId)?.deactivated
    );
  });
  useMentionedUsers(mentions);
  const textContext = useMemo(() => {
    const characters = mentions ? [...content] : [];
    const textOf = ({ from, to }: Mention) => characters.slice(from, to).join("");
    return { mentions: new Map(mentions?.map((one) => [textOf(one), one])), collapsible };
  }, [content, mentions, collapsible]);

  const imageOwner = useMemo(
    () => (seq === undefined ? undefined : { roomId, seq }),
    [roomId, seq],
  );

  const call = (action: BlockAction) => {
    if (seq === undefined) {
      return bots.actEphemeral(roomId, buttonToken, action);
    }
    const buttonId = controlsOf(blocks).find((one) => one.id === action.controlId)?.buttonId;
    return buttonId
      ? bots.press(roomId, seq, buttonId, { messageId })
      : bots.act(roomId, seq, action, { messageId });
  };
  // With a fixed width, a button stays in place when the text beside it changes.
  const isWide = flatBlocks(blocks).some(
    (one) => one.accessory || one.fields || one.type === "input",
  );
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the handlers only stop propagation
    <div id={id} onPointerDown={keepInField} onContextMenu={keepInField} className={className}>
      <div className={cx("max-w-full py-0.5", isWide && "w-136")}>
        <MessageTextContext.Provider value={textContext}>
          <MessageFilesContext.Provider value={files}>
            <ImageOwnerContext.Provider value={imageOwner}>
              <Blocks
                {...input}
                blocks={blocks}
                stateKey={messageId}
                disabled={disabled}
                onAction={async (action) => showResponse(await call({ ...action, tabId: tabId() }))}
              />
            </ImageOwnerContext.Provider>
          </MessageFilesContext.Provider>
        </MessageTextContext.Provider>
      </div>
    </div>
  );
}

/** In a field, a long press or a swipe selects text instead of acting on the message. */
function keepInField(event: SyntheticEvent): void {
  if ((event.target as Element).matches("input, textarea")) {
    event.stopPropagation();
  }
}
