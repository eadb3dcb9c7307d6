import type { Message, Room } from "@kodama/client";
import { useNavigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useCallback, useContext } from "react";
import { useChat } from "../../chat/context";
import { ExtensionsContext, offers } from "../../chat/extensions";
import { type MessageAction, messageActions } from "./messageActions";

/** A built-in or custom action, with its translated label. */
export interface OfferedAction extends Pick<MessageAction, "icon" | "isInToolbar" | "run"> {
  readonly name: MessageAction["name"] | "custom";
  readonly label: string;
  readonly danger?: boolean | undefined;
}

/** Returns a function that lists the actions that the application offers and the user may take. */
export function useOfferedActions(
  room: Room,
  /** The thread's root message, if the messages are shown in a thread. */
  rootSeq: number | undefined,
): (message: Message) => readonly OfferedAction[] {
  const t = useT();
  const chat = useChat();
  const navigation = useNavigation();
  const extensions = useContext(ExtensionsContext);
  return useCallback(
    (message) => [
      ...messageActions(chat, navigation, message, room, rootSeq)
        .filter(({ name }) => offers(extensions, message, name))
        .map((action) => ({ ...action, label: t(action.label) })),
      ...(extensions.messageActions?.(message) ?? [])
        .filter((action) => typeof action !== "string")
        .map(({ label, icon, danger, onSelect }) => ({
          name: "custom" as const,
          label,
          icon,
          danger,
          run: () => chat.attempt(() => onSelect(message)),
        })),
    ],
    [t, chat, navigation, extensions, room, rootSeq],
  );
}
