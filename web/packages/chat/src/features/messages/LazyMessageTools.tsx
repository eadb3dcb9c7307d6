import type { Message, Room } from "@kodama/client";
import { hasText, lazyComponent, MESSAGE_INPUT, onShortcuts, useLongPress } from "@kodama/ui";
import { host } from "@kodama/ui/browser";
import { Suspense, useCallback, useContext, useEffect, useLayoutEffect, useState } from "react";
import { useChat } from "../../chat/context";
import { ExtensionsContext, offers } from "../../chat/extensions";
import { startEdit } from "../drafts/editing";
import { MessageDialogs } from "./dialogs/MessageDialogs";
import type { EmojiSlot } from "./messageActions";
import { type ActiveMessage, messageAt } from "./messageAt";

const MessageTools = lazyComponent(() => import("./MessageTools"), { lazyTexts: false });

interface Props {
  readonly room: Room;
  readonly messages: readonly Message[];
  /** The root message, if the messages belong to a thread. */
  readonly rootSeq?: number | undefined;
  /** The CSS selector of the messages' container, outside a room's page. That page renders the dialogs. */
  readonly pane?: string | undefined;
  readonly emojiSlot: EmojiSlot;
}

/** Loads the message actions, and handles the two gestures that must work before they arrive. */
export function LazyMessageTools({ room, messages, rootSeq, pane, emojiSlot }: Props) {
  const part = pane ?? (rootSeq === undefined ? "#main" : "[data-part=panel]");
  const isNeeded = useIsNeeded(part);
  const [pressed, setPressed] = useState<ActiveMessage | null>(null);
  useLongPress(
    useCallback(
      // A finger rests on a player's slider before it drags.
      (target: EventTarget | null) =>
        target instanceof HTMLInputElement && target.type === "range"
          ? null
          : messageAt(target, part),
      [part],
    ),
    setPressed,
  );
  useEditLastShortcut(messages, part);
  return (
    <>
      <Suspense>
        {isNeeded && (
          <MessageTools
            room={room}
            messages={messages}
            rootSeq={rootSeq}
            part={part}
            pressedSeq={pressed?.seq}
            onSheetClose={() => setPressed(null)}
            emojiSlot={emojiSlot}
          />
        )}
      </Suspense>
      {/* A thread is always open together with its room, which renders the dialogs of both. */}
      {rootSeq === undefined && !pane && <MessageDialogs />}
    </>
  );
}

/** In another application's page, the download waits until a pointer or the focus reaches a message. */
function useIsNeeded(part: string): boolean {
  const [isNeeded, setNeeded] = useState(!host.isEmbedded);
  useEffect(() => {
    if (isNeeded) {
      return;
    }
    // Some bundlers cache a failed download until the page is reloaded.
    const check = ({ target }: Event) =>
      navigator.onLine && messageAt(target, part) && setNeeded(true);
    document.addEventListener("pointerover", check);
    document.addEventListener("focusin", check);
    return () => {
      document.removeEventListener("pointerover", check);
      document.removeEventListener("focusin", check);
    };
  }, [isNeeded, part]);
  return isNeeded;
}

/** ↑ in an empty composer edits the user's last message. */
function useEditLastShortcut(messages: readonly Message[], part: string): void {
  const { userId } = useChat().client;
  const extensions = useContext(ExtensionsContext);
  useLayoutEffect(() => {
    const editLast = ({ target }: KeyboardEvent) => {
      const isEmpty =
        target instanceof Element && target.matches(`${part} ${MESSAGE_INPUT}`) && !hasText(target);
      const last = isEmpty
        ? messages.findLast(
            (message) =>
              message.userId === userId && !message.call && message.messageType !== "deleted",
          )
        : undefined;
      return last !== undefined && offers(extensions, last, "edit") && startEdit(last);
    };
    return onShortcuts({ editLast }, "whileEmpty");
  }, [userId, extensions, part, messages]);
}
