import type { Message, MessageRequest, Room } from "@kodama/client";
import { type ComponentType, createContext } from "react";

/** The components that the web app or another application adds to every conversation. */
export interface Extensions {
  /** Replace the text of messages, by `messageType`. */
  readonly messageTypes?:
    | Readonly<Record<string, ComponentType<{ readonly message: Message }>>>
    | undefined;
  /** Shown in the message of a missed call. */
  readonly CallBackButton?: ComponentType<{ readonly room: Room }>;
  /** Finds the due date that a text names, which a new task or approval then suggests. */
  readonly findDue?: (
    text: string,
    writtenAt: Date,
  ) => Promise<Pick<MessageRequest, "dueDate" | "dueAt"> | undefined>;
  /** Explains why a message did or did not notify the user. */
  readonly DiagnosticsDialog?: ComponentType<{
    readonly roomId: string;
    readonly seq: number;
    readonly onClose: () => void;
  }>;
}

export const ExtensionsContext = createContext<Extensions>({});
