/** One connection in a call. A user can join from several devices. */
export interface CallParticipant {
  readonly sessionId: string;
  readonly userId: string;
}

/** The call of a room. */
export interface Call {
  readonly callId: string;
  readonly participants: readonly CallParticipant[];
  /** Present if the call is a meeting on an external service. Open it instead of using WebRTC. */
  readonly meetingUrl?: string;
}

export interface JoinCallRequest {
  /** The session of an open connection that has the feature `calls`. */
  readonly sessionId: string;
  /** Joins only this call. Set it to answer or rejoin without the risk of starting a new call. */
  readonly callId?: string | undefined;
  /** Starts a meeting on an external service. Requires `ServerInfo.meetings`. */
  readonly meeting?: boolean | undefined;
}

/** A STUN or TURN server, assignable to `RTCIceServer`. TURN credentials expire. */
export interface IceServer {
  readonly urls: string[];
  readonly username?: string;
  readonly credential?: string;
}

/** A call and the configuration for its peer connections, assignable to `RTCConfiguration`. */
export interface JoinedCall extends Call {
  readonly iceServers: IceServer[];
  /** Present if all media must pass through a TURN server. */
  readonly iceTransportPolicy?: "relay";
}

/** The outcome of a call, on the message that the server posts when the call ends. */
export interface CallSummary {
  readonly durationS: number;
  /** The users who joined, including the one who started the call. */
  readonly userIds: readonly string[];
  /** Whether no second user joined. */
  readonly missed?: boolean;
}
