import type { Message, Room } from "@kodama/client";
import { cx, Dialog, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ChevronLeft, ChevronRight, Ellipsis, SmilePlus, Zap } from "lucide-react";
import { useState } from "react";
import { useChat } from "../../chat/context";
import { useOffers } from "../../chat/extensions";
import { EmojiGlyph } from "../emoji/EmojiGlyph";
import { type ActionGroups, groupActions, SHEET } from "./actionGroups";
import { Excerpt } from "./Excerpt";
import { isTextReaction, useFrequentReactions } from "./frequentReactions";
import type { EmojiSlot } from "./messageActions";
import { toggleReaction } from "./messageChanges";
import { isWritable } from "./permissions";
import { reactionName } from "./Reactions";
import { type MessageInRoom, useMessageShortcuts } from "./useMessageShortcuts";
import { useOfferedActions } from "./useOfferedActions";

const ROW = "flex min-h-11 w-full items-center gap-4 rounded-lg px-2 text-start";

/** The message actions sheet that a long press opens on phones. */
export default function MessageSheet({
  room,
  rootSeq,
  message,
  emojiSlot,
  onClose,
}: {
  readonly room: Room;
  readonly rootSeq: number | undefined;
  readonly message: Message;
  readonly emojiSlot: EmojiSlot;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const [isChoosing, setChoosing] = useState(false);
  const [showsMore, setShowsMore] = useState(false);
  const actions = useOfferedActions(room, rootSeq)(message);
  const canReact = useOffers(message, "react") && isWritable(chat, room);
  const hasShortcuts = useOffers(message, "botShortcuts");
  const { common, more, last } = groupActions(actions, SHEET);
  const frequent = useFrequentReactions((state) => state.signs);
  const choose = (reaction: string) => {
    onClose();
    toggleReaction(chat, message, reaction);
  };
  return (
    <Dialog open onClose={onClose} title={t("message.actions")}>
      <p className="mx-5 mb-1 flex border-s-3 border-line-strong ps-2.5 text-sm">
        <Excerpt message={message} />
      </p>
      <DialogBody>
        {isChoosing ? (
          emojiSlot(choose)
        ) : (
          <>
            {!showsMore && canReact && (
              <div className="flex items-center justify-between gap-1 pb-2">
                {frequent.map((emoji) => (
                  <button
                    key={emoji}
                    type="button"
                    onClick={() => choose(emoji)}
                    className={cx(
                      "h-12 min-w-12 truncate rounded-xl bg-wash px-2.5",
                      isTextReaction(emoji) ? "font-semibold" : "text-2xl",
                    )}
                  >
                    <EmojiGlyph glyph={emoji} name={reactionName(emoji, t)} />
                  </button>
                ))}
                <button
                  type="button"
                  aria-label={t("message.react")}
                  onClick={() => setChoosing(true)}
                  className="flex size-12 items-center justify-center rounded-xl bg-wash text-ink-soft"
                >
                  <SmilePlus size={21} aria-hidden="true" />
                </button>
              </div>
            )}
            {!showsMore && <Groups groups={common} onClose={onClose} />}
            {(more.length > 0 || hasShortcuts) && (
              <div className="border-t border-line py-1">
                <button
                  type="button"
                  aria-expanded={showsMore}
                  onClick={() => setShowsMore(!showsMore)}
                  className={cx(ROW, showsMore && "font-semibold")}
                >
                  {showsMore ? (
                    <ChevronLeft size={17} aria-hidden="true" />
                  ) : (
                    <Ellipsis size={17} aria-hidden="true" />
                  )}
                  <span className="flex-1">{t("message.moreActions")}</span>
                  {!showsMore && <ChevronRight size={17} aria-hidden="true" />}
                </button>
              </div>
            )}
            <Groups groups={showsMore ? more : last} onClose={onClose} />
            {showsMore && hasShortcuts && (
              <BotShortcuts message={message} room={room} onClose={onClose} />
            )}
          </>
        )}
      </DialogBody>
    </Dialog>
  );
}

function BotShortcuts({ onClose, ...target }: MessageInRoom & { readonly onClose: () => void }) {
  const shortcuts = useMessageShortcuts(target);
  return (
    shortcuts.length > 0 && (
      <ul className="border-t border-line py-1">
        {shortcuts.map(({ key, labelSlot, run }) => (
          <li key={key}>
            <button
              type="button"
              onClick={() => {
                onClose();
                run();
              }}
              className={ROW}
            >
              <Zap size={17} aria-hidden="true" className="shrink-0" />
              {labelSlot}
            </button>
          </li>
        ))}
      </ul>
    )
  );
}

function Groups({
  groups,
  onClose,
}: {
  readonly groups: ActionGroups;
  readonly onClose: () => void;
}) {
  return groups.map((group) => (
    <ul key={group[0]?.name} className="border-t border-line py-1">
      {group.map(({ label, icon, danger, run }) => (
        <li key={label}>
          <button
            type="button"
            onClick={() => {
              onClose();
              run();
            }}
            className={cx(ROW, danger && "text-danger")}
          >
            <span className="flex w-4.5 shrink-0 justify-center">{icon}</span>
            <span>{label}</span>
          </button>
        </li>
      ))}
    </ul>
  ));
}
