import type { Room, WorkingHours } from "@kodama/client";
import type { PendingMessage } from "../../attachments/uploadBatch";

/** The properties of a dialog that sends the composer's draft. */
export interface DraftDialogProps {
  readonly room: Room;
  readonly content: string;
  readonly options: PendingMessage["options"];
  /** The working hours of the other user in a direct room. */
  readonly hours: WorkingHours | null | undefined;
  readonly onClose: () => void;
}
