import type { Message, MessageRequest, Room } from "@kodama/client";
import { type ComponentType, createContext, type ReactNode, useContext } from "react";

/** A message action of another application. */
export interface CustomAction {
  readonly label: string;
  readonly icon?: ReactNode;
  readonly danger?: boolean | undefined;
  readonly onSelect: (message: Message) => unknown;
}

/** The components that the web app or another application adds to every conversation. */
export interface Extensions {
  /** Replace the text of messages, by `messageType`. */
  readonly messageTypes?:
    | Readonly<Record<string, ComponentType<{ readonly message: Message }>>>
    | undefined;
  /** Returns the names of the built-in actions to offer, and further actions. Default: all built-in ones. */
  readonly messageActions?: ((message: Message) => readonly (string | CustomAction)[]) | undefined;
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

/** Whether the application offers a built-in action for a message. */
export function offers({ messageActions }: Extensions, message: Message, name: string): boolean {
  return messageActions?.(message).includes(name) ?? true;
}

export function useOffers(message: Message, name: "react" | "botShortcuts"): boolean {
  return offers(useContext(ExtensionsContext), message, name);
}
