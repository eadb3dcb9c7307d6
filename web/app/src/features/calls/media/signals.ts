/** Which of its sources a participant is sending. */
export interface MediaFlags {
  readonly muted: boolean;
  readonly camera: boolean;
  readonly screen: boolean;
}

/** `round` pairs an answer with its offer. `restart` asks the offerer for an ICE restart. */
export type Negotiation =
  | { readonly type: "offer" | "answer"; readonly round: number; readonly sdp: string }
  | { readonly type: "candidate"; readonly candidate: string; readonly mid: string }
  | { readonly type: "restart" };

/** A `hello` is a `state` that requests a `state` in reply. */
export type SignalBody = Negotiation | ({ readonly type: "hello" | "state" } & MediaFlags);

/** The `data` of a `signal` frame between two web apps. */
export type Signal = SignalBody & {
  /** The sender's random id for its end of the connection. */
  readonly id: string;
  /** The receiver's id, or "" while the sender does not know it. */
  readonly peer: string;
  /** The number of negotiation signals that the sender has sent before this signal. */
  readonly seq: number;
};

const MAX_ID_LENGTH = 64;
const MAX_CANDIDATE_LENGTH = 1_024;

/** Validates data from another participant. Returns undefined if it is malformed or unknown. */
export function parseSignal(data: unknown): Signal | undefined {
  const fields = (data ?? {}) as Record<string, unknown>;
  const { id, peer, seq } = fields;
  if (!id || !isText(id, MAX_ID_LENGTH) || !isText(peer, MAX_ID_LENGTH) || !isCount(seq)) {
    return undefined;
  }
  const body = parseBody(fields);
  return body && { ...body, id, peer, seq };
}

function parseBody(fields: Record<string, unknown>): SignalBody | undefined {
  const { type, muted, camera, screen, round, sdp, candidate, mid } = fields;
  switch (type) {
    case "hello":
    case "state":
      return isFlag(muted) && isFlag(camera) && isFlag(screen)
        ? { type, muted, camera, screen }
        : undefined;
    case "offer":
    case "answer":
      return isCount(round) && isDescription(sdp) ? { type, round, sdp } : undefined;
    case "candidate":
      return isText(candidate, MAX_CANDIDATE_LENGTH) && isText(mid, MAX_ID_LENGTH)
        ? { type, candidate, mid }
        : undefined;
    case "restart":
      return { type };
    default:
      return undefined;
  }
}

/** Allows exactly a microphone, a camera and a screen, so that a peer cannot add decoders. */
function isDescription(sdp: unknown): sdp is string {
  return typeof sdp === "string" && sdp.match(/^m=\S*/gm)?.join() === "m=audio,m=video,m=video";
}

function isText(value: unknown, maxLength: number): value is string {
  return typeof value === "string" && value.length <= maxLength;
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function isFlag(value: unknown): value is boolean {
  return typeof value === "boolean";
}
