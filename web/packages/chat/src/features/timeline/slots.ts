import type { Message, Room } from "@kodama/client";
import { type ComponentType, createContext, Fragment, type ReactNode } from "react";

/** Components that other features add to each stored message. */
export interface MessageSlots {
  /** Wraps the message text, and may replace it. */
  readonly Text: ComponentType<{ readonly message: Message; readonly children: ReactNode }>;
  readonly Footer: ComponentType<{
    readonly message: Message;
    /** Whether the message awaits the user's reply. */
    readonly awaitsReply: boolean;
  }>;
  /** The quoted message. Also shown for pending messages. */
  readonly Quote: ComponentType<{ readonly roomId: string; readonly seq: number }>;
  /** Shown above a thread reply that also appears in the room. */
  readonly Thread: ComponentType<{ readonly roomId: string; readonly rootSeq: number }>;
}

/** The props of components that other features add to a conversation, with its loaded messages. */
export interface RoomSlotProps {
  readonly room: Room;
  readonly messages: readonly Message[];
  /** The root message, if the messages belong to a thread. */
  readonly rootSeq?: number | undefined;
  /** The CSS selector of the messages' container, outside a room's page. */
  readonly pane?: string | undefined;
}

/** The props of the slot below the room's title. */
export interface HeaderSlotProps {
  readonly room: Room;
  /** Jumps to a message. */
  readonly onGo: (seq: number) => void;
}

export const MessageSlotsContext = createContext<MessageSlots>({
  Text: Fragment as MessageSlots["Text"],
  Footer: () => null,
  Quote: () => null,
  Thread: () => null,
});
