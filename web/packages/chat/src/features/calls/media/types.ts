/** Why the user could not join a call or was dropped from it. */
export type CallFailure =
  /** The page uses plain HTTP, where browsers do not allow a microphone. */
  | "insecure"
  /** The browser has no WebRTC. */
  | "unsupported"
  | "full"
  /** The user may not start a call in this room. */
  | "not_allowed"
  /** The call has ended, or the user has lost access to the room. */
  | "gone"
  /** The server is unreachable, overloaded or too old for calls. */
  | "unavailable";

export type Source = "microphone" | "camera" | "screen";
export type DeviceKind = "microphone" | "camera" | "speaker";

/** A device that failed during a call. The call continues without it. */
export interface DeviceProblem {
  readonly source: Source;
  readonly reason: "denied" | "missing" | "busy";
}

export interface Device {
  readonly id: string;
  /** Empty until the user has allowed access to this kind of device. */
  readonly label: string;
}

/** A `failed` connection is still retried. */
export type PeerConnectionState = "connecting" | "connected" | "reconnecting" | "failed";

/** What a participant sends. The streams have no audio, and are undefined while turned off. */
export interface ParticipantMedia {
  readonly muted: boolean;
  readonly speaking: boolean;
  readonly camera: MediaStream | undefined;
  readonly screen: MediaStream | undefined;
}

export interface RemoteParticipant extends ParticipantMedia {
  /** Stable across reconnects. A user who joins on two devices appears twice. */
  readonly key: string;
  readonly userId: string;
  readonly connection: PeerConnectionState;
}

export interface CallSnapshot {
  /** `ended` is final. */
  readonly phase: "joining" | "joined" | "ended";
  readonly callId: string | undefined;
  /** Set if the call ended for another reason than hanging up. */
  readonly failure: CallFailure | undefined;
  /** Set if the call is an external meeting, which has no media here. */
  readonly meetingUrl: string | undefined;
  readonly self: ParticipantMedia;
  readonly peers: readonly RemoteParticipant[];
  readonly devices: Readonly<Record<DeviceKind, readonly Device[]>>;
  readonly selected: Readonly<Record<DeviceKind, string | undefined>>;
  readonly problem: DeviceProblem | undefined;
}

export interface JoinOptions {
  readonly roomId: string;
  /** Joins only this call. Without it, a call is started if the room has none. */
  readonly callId?: string | undefined;
  readonly camera?: boolean | undefined;
  /** Starts or joins an external meeting. No device is opened. */
  readonly meeting?: boolean | undefined;
}
