import { cx, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { type ReactNode, Suspense, useContext } from "react";
import { useChat, useChatState } from "../../chat/context";
import { ExtensionsContext } from "../../chat/extensions";
import { KeywordContext } from "../../markdown/TextRun";
import { attachmentsHeight } from "../attachments/imageSize";
import { useCanEditNote } from "../messages/permissions";
import { useTranslation } from "../translations/translations";
import { CustomMessage } from "./CustomMessage";
import { MessageBody } from "./MessageBody";
import type { BubbleRow } from "./rows";
import { MessageSlotsContext } from "./slots";
import { streamedTextsOf } from "./streaming/streamedTexts";
import { useMentionRanges } from "./useMentions";

const Attachments = lazyComponent(() => import("../attachments/Attachments"), { lazyTexts: false });
const CallMessage = lazyComponent(() => import("../calls/CallMessage"));
const Forwarded = lazyComponent(() => import("./embeds/Forwarded"));
const KeywordNote = lazyComponent(() => import("./KeywordNote"));
export const MessageBlocks = lazyComponent(() => import("../blocks/MessageBlocks"));
const UnfinishedAnswer = lazyComponent(() => import("./streaming/UnfinishedAnswer"));

/** The message text, if any, and the attachments below it, which stay visible during an edit. */
export function MessageContent({
  row,
  id,
  isMention,
  className,
}: {
  readonly row: BubbleRow;
  readonly id: string;
  readonly isMention: boolean;
  readonly className: string;
}) {
  const { message, pending, content } = row.bubble;
  const mentions = useMentionRanges(message, isMention);
  const translation = useTranslation(message);
  const translatedMentions = useMentionRanges(translation, isMention);
  const translated = translation?.content !== undefined && {
    content: translation.content,
    mentions: translatedMentions,
    language: translation.language,
  };
  // An upload that an image block displays is not listed again.
  const files = (message ?? pending)?.files?.filter(
    ({ fileId }) => !JSON.stringify(message?.blocks ?? []).includes(`"fileId":"${fileId}"`),
  );
  const forwarded = message?.forwarded;
  // A forward without a comment has the forwarded text as its content.
  const hasText =
    content !== forwarded?.content &&
    (!files || (content !== "" && message?.messageType !== "file"));
  const t = useT();
  const chat = useChat();
  const canCheck = useChatState(({ rooms }) => {
    const room = rooms.get(message?.roomId ?? "");
    return row.mine && !room?.archived && room?.role !== null;
  });
  const canEditNote = useCanEditNote(message);
  const keywords = useChatState(({ notificationSettings: settings }) =>
    !row.mine && settings?.keywords?.length ? settings.keywords : undefined,
  );
  const { messageTypes = {} } = useContext(ExtensionsContext);
  const type = message?.messageType ?? "";
  const Custom = Object.hasOwn(messageTypes, type) ? messageTypes[type] : undefined;
  if (message?.call) {
    return (
      <Text row={row}>
        <Suspense fallback={<div className="h-12" />}>
          <CallMessage id={id} message={message} />
        </Suspense>
      </Text>
    );
  }
  // An answer that the user saw grow must not collapse when it ends.
  const collapsible = !streamedTextsOf(chat).has(message?.messageId ?? "");
  const body = {
    id,
    content: message?.streaming ? t("message.writing") : content,
    mentions,
    collapsible,
    className: files || forwarded ? cx("w-fit max-w-full", className) : className,
  };
  if (message?.streaming || message?.interrupted) {
    return (
      <Text row={row}>
        <Suspense fallback={<MessageBody {...body} />}>
          <UnfinishedAnswer message={message} {...body} {...translated} />
        </Suspense>
      </Text>
    );
  }
  const textSlot = hasText && (
    <MessageBody
      {...body}
      {...translated}
      isNote={Boolean((message ?? pending)?.note)}
      // A stored note has a frame instead of a bubble.
      className={message?.note ? "leading-6" : body.className}
      // Ticking an item saves the whole text, which must never be a translation.
      onCheck={
        message && !translated && (canCheck || canEditNote)
          ? (text) => void chat.attempt(() => chat.client.changes.edit(message, text))
          : undefined
      }
    />
  );
  return (
    <>
      <KeywordContext.Provider value={keywords}>
        <Text row={row}>
          {message && Custom ? (
            <CustomMessage id={id} fallback={textSlot}>
              <Suspense fallback={textSlot}>
                <Custom message={message} />
              </Suspense>
            </CustomMessage>
          ) : message?.blocks ? (
            <Suspense fallback={textSlot}>
              <MessageBlocks message={message} {...body} />
              {/* The controls must stay, so the translation of the fallback text follows them. */}
              {translated && (
                <MessageBody
                  {...body}
                  {...translated}
                  id={`${id}-translation`}
                  className={cx("mt-1", body.className)}
                />
              )}
            </Suspense>
          ) : (
            textSlot
          )}
        </Text>
      </KeywordContext.Provider>
      {forwarded && (
        <Suspense>
          <Forwarded
            id={hasText || files ? `${id}-forwarded` : id}
            forwarded={forwarded}
            inRoomId={message?.roomId}
            translation={translation}
          />
        </Suspense>
      )}
      {files && (
        <div id={hasText ? undefined : id}>
          <Suspense fallback={<div style={{ height: attachmentsHeight(files) }} />}>
            <Attachments files={files} roomId={message?.roomId} />
          </Suspense>
        </div>
      )}
      {isMention && keywords && message && (
        <Suspense>
          <KeywordNote message={message} keywords={keywords} />
        </Suspense>
      )}
    </>
  );
}

/** Wraps the text in the slot that other features provide. */
function Text({ row, children }: { readonly row: BubbleRow; readonly children: ReactNode }) {
  const slots = useContext(MessageSlotsContext);
  const { message } = row.bubble;
  return message === undefined ? children : <slots.Text message={message}>{children}</slots.Text>;
}
