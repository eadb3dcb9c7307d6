import type { Message, Room } from "@kodama/client";
import { type ComponentType, createContext, Fragment, type ReactNode } from "react";

/** What other features bring into each message that has its place in the room. */
export interface MessageSlots {
  /** Around what somebody wrote; it may show something else instead. */
  readonly Text: ComponentType<{ readonly message: Message; readonly children: ReactNode }>;
  readonly Footer: ComponentType<{
    readonly message: Message;
    /** Whether it waits for a word of the reader. */
    readonly awaitsReply: boolean;
  }>;
  /** What it answers, also while it is on its way. */
  readonly Quote: ComponentType<{ readonly roomId: string; readonly seq: number }>;
  /** Above a reply that the room shows too. */
  readonly Thread: ComponentType<{ readonly roomId: string; readonly rootSeq: number }>;
}

/** What they bring into the conversation itself, which has these messages on the page. */
export interface RoomSlotProps {
  readonly room: Room;
  readonly messages: readonly Message[];
  /** Where they are those of a thread: the message that begins it. */
  readonly rootSeq?: number;
}

/** Below the title. */
export interface HeaderSlotProps {
  readonly room: Room;
  /** Shows a message in its place. */
  readonly onGo: (seq: number) => void;
}

export const MessageSlotsContext = createContext<MessageSlots>({
  Text: Fragment as MessageSlots["Text"],
  Footer: () => null,
  Quote: () => null,
  Thread: () => null,
});
