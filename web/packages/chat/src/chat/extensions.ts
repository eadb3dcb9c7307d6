import type { Message, Room } from "@kodama/client";
import { type ComponentType, createContext } from "react";

/** The components that the web app or another application adds to every conversation. */
export interface Extensions {
  /** Replace the text of messages, by `messageType`. */
  readonly messageTypes?:
    | Readonly<Record<string, ComponentType<{ readonly message: Message }>>>
    | undefined;
  /** Shown in the message of a missed call. */
  readonly CallBackButton?: ComponentType<{ readonly room: Room }>;
  /** Explains why a message did or did not notify the user. */
  readonly DiagnosticsDialog?: ComponentType<{
    readonly roomId: string;
    readonly seq: number;
    readonly onClose: () => void;
  }>;
}

export const ExtensionsContext = createContext<Extensions>({});
