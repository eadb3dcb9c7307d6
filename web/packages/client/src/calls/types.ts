import type { Call } from "../api/schemas.js";
import type { Refusal } from "../connection/types.js";

/** The state of a call in one of the user's rooms. */
export interface RoomCall extends Call {
  readonly roomId: string;
  /** `ringing` until a second user joins. A call in a channel starts as `active`. */
  readonly state: "ringing" | "active" | "ended";
  /** Whether this device should ring. */
  readonly ring?: boolean;
  /** The ids of the users who declined and have not joined since. */
  readonly declinedBy?: readonly string[];
}

/** A signalling message from another participant, such as an SDP offer or an ICE candidate. */
export interface CallSignal {
  readonly callId: string;
  /** The sender's session id. */
  readonly from: string;
  /** Any JSON value. The server does not validate it, and its keys are not converted. */
  readonly data: unknown;
}

/** A rejected signal. `not_found` means that the sender or the recipient is not in the call. */
export interface SignalRefusal extends Refusal {
  readonly callId: string;
  /** The recipient's session id. */
  readonly to?: string;
}
