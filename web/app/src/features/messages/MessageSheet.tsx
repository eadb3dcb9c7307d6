import type { Message, Room } from "@kodama/client";
import { SmilePlus } from "lucide-react";
import { useState } from "react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { cx } from "../../ui/classes";
import { Dialog, DialogBody } from "../../ui/Dialog";
import { EmojiGlyph } from "../emoji/EmojiGlyph";
import { isTextReaction, useFrequentReactions } from "./frequentReactions";
import { type EmojiSlot, messageActions } from "./messageActions";
import { toggleReaction } from "./messageChanges";
import { isWritable } from "./permissions";
import { reactionName } from "./Reactions";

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
  const frequent = useFrequentReactions((state) => state.signs);
  const choose = (reaction: string) => {
    onClose();
    toggleReaction(chat, message, reaction);
  };
  return (
    <Dialog open onClose={onClose} title={t("message.actions")}>
      <DialogBody>
        {isChoosing ? (
          emojiSlot(choose)
        ) : (
          <>
            {isWritable(chat, room) && (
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
            <ul className="border-t border-line py-2">
              {messageActions(chat, message, room, rootSeq).map(
                ({ name, label, icon, danger, run }) => (
                  <li key={name}>
                    <button
                      type="button"
                      onClick={() => {
                        onClose();
                        run();
                      }}
                      className={cx(
                        "flex min-h-12 w-full items-center gap-4 rounded-lg px-2 text-left",
                        danger && "text-danger",
                      )}
                    >
                      {icon}
                      <span>{t(label)}</span>
                    </button>
                  </li>
                ),
              )}
            </ul>
          </>
        )}
      </DialogBody>
    </Dialog>
  );
}
