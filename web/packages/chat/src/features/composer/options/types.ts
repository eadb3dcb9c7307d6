import type { RequestKind, Room, SendOptions, WorkingHours } from "@kodama/client";

export type DraftDialog = "poll" | "schedule" | RequestKind;

/** The properties of a dialog that sends the composer's draft. */
export interface DraftDialogProps {
  readonly room: Room;
  readonly content: string;
  readonly options: Pick<SendOptions, "quoteSeq" | "threadSeq" | "inRoom" | "confirm" | "request">;
  /** The working hours of the other user in a direct room. */
  readonly hours: WorkingHours | null | undefined;
  readonly onClose: () => void;
}
