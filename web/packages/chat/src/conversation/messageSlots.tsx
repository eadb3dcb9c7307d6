import { Loading, lazyComponent } from "@kodama/ui";
import { type ComponentProps, Suspense } from "react";
import { useChatState, useIsBlocked } from "../chat/context";
import { Editable } from "../features/composer/editor/Recoverable";
import { pressedMessages } from "../features/integrations/bots/pressedMessages";
import { LazyMessageTools } from "../features/messages/LazyMessageTools";
import { MessageText } from "../features/messages/MessageText";
import { QuickReplies } from "../features/messages/QuickReplies";
import { Reactions } from "../features/messages/Reactions";
import { useRoomModel } from "../features/model/useModel";
import type { MessageSlots, RoomSlotProps } from "../features/timeline/slots";
import { useHasTranslationNotice } from "../features/translations/translations";

const NoteCard = lazyComponent(() => import("../features/notes/NoteCard"));
const QuoteLine = lazyComponent(() => import("../features/messages/Quote"), { lazyTexts: false });
const ThreadLabel = lazyComponent(() => import("../features/threads/ThreadLabel"));
const ThreadSummary = lazyComponent(() => import("../features/threads/ThreadSummary"), {
  lazyTexts: false,
});
const MessageButtons = lazyComponent(() => import("../features/integrations/bots/MessageButtons"));
const EmojiPicker = lazyComponent(() => import("../features/emoji/EmojiPicker"));
const TranslationNotice = lazyComponent(() => import("../features/translations/TranslationNotice"));

type FooterProps = ComponentProps<MessageSlots["Footer"]>;

function ReplyFooter({ message, awaitsReply }: FooterProps) {
  const isBlocked = useIsBlocked(message.userId);
  const isPreview = useChatState(({ rooms }) => rooms.get(message.roomId)?.role === null);
  if (isPreview) {
    return (
      <fieldset disabled role="presentation" className="contents">
        <Reactions message={message} />
      </fieldset>
    );
  }
  return (
    <>
      <Suspense fallback={BUTTONS_PLACEHOLDER}>
        {!message.blocks && (message.buttons || pressedMessages.has(message.messageId)) && (
          <MessageButtons message={message} />
        )}
      </Suspense>
      <Reactions message={message} />
      {awaitsReply && !isBlocked && !message.blocks && !message.buttons && (
        <QuickReplies message={message} />
      )}
    </>
  );
}

function Footer(props: FooterProps) {
  const { message } = props;
  return (
    <>
      <ReplyFooter {...props} />
      <Suspense fallback={LINE_PLACEHOLDER}>
        {message.replies && <ThreadSummary message={message} />}
      </Suspense>
    </>
  );
}

/** Placeholders with the height of the content that replaces them. */
const LINE_PLACEHOLDER = <span className="block h-6.5" />;
const BUTTONS_PLACEHOLDER = <span className="block h-12 md:h-9.5" />;

function Quote(props: { readonly roomId: string; readonly seq: number }) {
  return (
    <Suspense fallback={LINE_PLACEHOLDER}>
      <QuoteLine {...props} />
    </Suspense>
  );
}

function Thread(props: { readonly roomId: string; readonly rootSeq: number }) {
  return (
    <Suspense fallback={LINE_PLACEHOLDER}>
      <ThreadLabel {...props} />
    </Suspense>
  );
}

function Text(props: ComponentProps<MessageSlots["Text"]>) {
  return props.message.note ? (
    <Suspense fallback={<div className="px-3 pt-10 pb-2.5">{props.children}</div>}>
      <NoteCard {...props} />
    </Suspense>
  ) : (
    <Editable message={props.message}>
      <MessageText {...props} />
    </Editable>
  );
}

export const MESSAGE_SLOTS: MessageSlots = { Text, Footer, Quote, Thread };
/** Replies inside a thread need no thread marker. */
export const REPLY_SLOTS: MessageSlots = {
  ...MESSAGE_SLOTS,
  Footer: ReplyFooter,
  Thread: () => null,
};
/** Without threads, a reply quotes the message that it answers. */
export const INLINE_SLOTS: MessageSlots = {
  ...REPLY_SLOTS,
  Thread: ({ roomId, rootSeq }) => <Quote roomId={roomId} seq={rootSeq} />,
};

const emojiSlot = (onChoose: (emoji: string) => void) => (
  <Suspense fallback={<Loading />}>
    <EmojiPicker hidesQuickReplies onChoose={onChoose} />
  </Suspense>
);

/** A picker without custom emoji, for text that other applications also display. */
export const plainEmojiSlot = (onChoose: (emoji: string) => void) => (
  <Suspense fallback={<Loading />}>
    <EmojiPicker hidesQuickReplies plain onChoose={onChoose} />
  </Suspense>
);

export function Tools(props: RoomSlotProps) {
  const { roomId, role } = props.room;
  // This also loads the room's switch, on which the message actions and the rows depend.
  const host = useRoomModel(roomId).chat?.host;
  const hasNotice = useHasTranslationNotice(roomId);
  return (
    <>
      {role !== null && <LazyMessageTools {...props} emojiSlot={emojiSlot} />}
      <Suspense>
        {host !== undefined && hasNotice && (
          <TranslationNotice roomId={roomId} host={host} isThread={props.rootSeq !== undefined} />
        )}
      </Suspense>
    </>
  );
}
