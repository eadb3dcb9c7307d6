import type { Message, Room } from "@kodama/client";
import { useChat } from "../../chat/context";
import { runBotShortcut, shortcutKey, useBotShortcuts } from "../integrations/bots/botShortcuts";
import { ShortcutLabel } from "../integrations/bots/ShortcutLabel";
import { isWritable } from "./permissions";

export interface MessageInRoom {
  readonly message: Message;
  readonly room: Room;
}

/** Loads the shortcuts that bots offer for a message. Mount the caller only while they are shown. */
export function useMessageShortcuts({ message, room }: MessageInRoom) {
  const chat = useChat();
  return useBotShortcuts("message", isWritable(chat, room)).map((shortcut) => ({
    key: shortcutKey(shortcut),
    labelSlot: <ShortcutLabel shortcut={shortcut} />,
    run: () => runBotShortcut(chat, shortcut, message),
  }));
}
