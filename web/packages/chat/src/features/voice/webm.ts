// Element IDs of Matroska (RFC 9559).
const EBML_HEADER = 0x1a45dfa3;
const SEGMENT = 0x18538067;
const SEEK_HEAD = 0x114d9b74;
const SEEK = 0x4dbb;
const SEEK_ID = 0x53ab;
const SEEK_POSITION = 0x53ac;
const INFO = 0x1549a966;
const TIMESTAMP_SCALE = 0x2ad7b1;
const DURATION = 0x4489;
const MUXING_APP = 0x4d80;
const WRITING_APP = 0x5741;
const TRACKS = 0x1654ae6b;
const CUES = 0x1c53bb6b;
const CUE_POINT = 0xbb;
const CUE_TIME = 0xb3;
const CUE_TRACK_POSITIONS = 0xb7;
const CUE_TRACK = 0xf7;
const CUE_CLUSTER_POSITION = 0xf1;
const CLUSTER = 0x1f43b675;
const TIMESTAMP = 0xe7;
const BLOCK_GROUP = 0xa0;
const BLOCK = 0xa1;
const SIMPLE_BLOCK = 0xa3;

const KEYFRAME = 0x80;
const NANOS_PER_MS = 1_000_000;
/** A player seeks to the start of a cluster, and decodes from there. */
const CLUSTER_MS = 5_000;

type Bytes = Uint8Array<ArrayBuffer>;

interface Block {
  readonly timeMs: number;
  /** The track number in one byte, the relative time in two, the flags, and the audio. */
  readonly content: Bytes;
}

/**
 * Rewrites a WebM audio recording with a duration and cues (the seek index). `MediaRecorder` writes a
 * stream without either, in which browsers cannot seek reliably. The audio is copied unchanged.
 * Returns undefined if the bytes are not such a recording.
 */
export function makeSeekable(recording: Bytes): Bytes | undefined {
  const { header, tracks, blocks } = parse(recording);
  const [previous, last] = blocks.slice(-2);
  if (!header || !tracks || !previous || !last) {
    return undefined;
  }
  const app = new TextEncoder().encode("Kodama");
  const info = element(INFO, [
    integer(TIMESTAMP_SCALE, NANOS_PER_MS),
    // The last block is assumed to be as long as the one before it.
    float(DURATION, last.timeMs + (last.timeMs - previous.timeMs)),
    element(MUXING_APP, [app]),
    element(WRITING_APP, [app]),
  ]);
  const clusters = toClusters(blocks);
  const track = (last.content[0] ?? 0) & 0x7f;
  // Integers have a fixed width, so the positions do not change the size of these two elements.
  const cuesAt = seekHead(0, 0, 0).length + info.length + tracks.length;
  const clustersAt = cuesAt + cues(clusters, track, 0).length;
  const tracksAt = cuesAt - tracks.length;
  const segment = element(SEGMENT, [
    seekHead(tracksAt - info.length, tracksAt, cuesAt),
    info,
    tracks,
    cues(clusters, track, clustersAt),
    ...clusters.map(({ bytes }) => bytes),
  ]);
  return concat([header, segment]);
}

/** Returns the audio packets of a WebM recording, or none if its codec is not Opus. */
export function opusPackets(recording: Bytes): Bytes[] {
  const { tracks, blocks } = parse(recording);
  const isOpus = new TextDecoder().decode(tracks).includes("A_OPUS");
  return isOpus ? blocks.map(({ content }) => content.subarray(4)) : [];
}

/** Reads the elements in file order, up to the first one that is incomplete. */
function parse(bytes: Bytes) {
  const whole = new Map<number, Bytes>();
  const blocks: Block[] = [];
  let msPerTick = 1;
  let clusterTicks = 0;
  for (let at = 0; at < bytes.length;) {
    const sizeAt = at + numberLength(bytes[at]);
    const contentAt = sizeAt + numberLength(bytes[sizeAt]);
    const id = toNumber(bytes.subarray(at, sizeAt));
    if ([SEGMENT, INFO, CLUSTER, BLOCK_GROUP].includes(id)) {
      at = contentAt; // A recorder leaves the size of a segment or cluster open.
      continue;
    }
    const firstDigit = (bytes[sizeAt] ?? 0) & (0xff >> (contentAt - sizeAt));
    const end = contentAt + toNumber(bytes.subarray(sizeAt + 1, contentAt), firstDigit);
    if (end > bytes.length) {
      break;
    }
    const content = bytes.subarray(contentAt, end);
    if (id === SIMPLE_BLOCK || id === BLOCK) {
      const ticks = clusterTicks + ((toNumber(content.subarray(1, 3)) << 16) >> 16);
      blocks.push({ timeMs: Math.max(0, Math.round(ticks * msPerTick)), content });
    } else if (id === TIMESTAMP) {
      clusterTicks = toNumber(content);
    } else if (id === TIMESTAMP_SCALE) {
      msPerTick = toNumber(content) / NANOS_PER_MS;
    } else {
      whole.set(id, bytes.subarray(at, end));
    }
    at = end;
  }
  return { header: whole.get(EBML_HEADER), tracks: whole.get(TRACKS), blocks };
}

function toClusters(blocks: readonly Block[]) {
  const groups: { readonly timeMs: number; readonly parts: Bytes[] }[] = [];
  for (const { timeMs, content } of blocks) {
    let group = groups.at(-1);
    if (!group || timeMs - group.timeMs >= CLUSTER_MS) {
      group = { timeMs, parts: [integer(TIMESTAMP, timeMs)] };
      groups.push(group);
    }
    const copy = content.slice();
    copy.set([...toBytes(timeMs - group.timeMs, 2), (copy[3] ?? 0) | KEYFRAME], 1);
    group.parts.push(element(SIMPLE_BLOCK, [copy]));
  }
  return groups.map(({ timeMs, parts }) => ({ timeMs, bytes: element(CLUSTER, parts) }));
}

/** Positions count from the start of the segment's content. */
function seekHead(infoAt: number, tracksAt: number, cuesAt: number): Bytes {
  const seek = (id: number, at: number) =>
    element(SEEK, [integer(SEEK_ID, id), integer(SEEK_POSITION, at)]);
  return element(SEEK_HEAD, [seek(INFO, infoAt), seek(TRACKS, tracksAt), seek(CUES, cuesAt)]);
}

function cues(clusters: ReturnType<typeof toClusters>, track: number, firstAt: number): Bytes {
  let at = firstAt;
  const points = clusters.map(({ timeMs, bytes }) => {
    const position = [integer(CUE_TRACK, track), integer(CUE_CLUSTER_POSITION, at)];
    at += bytes.length;
    return element(CUE_POINT, [integer(CUE_TIME, timeMs), element(CUE_TRACK_POSITIONS, position)]);
  });
  return element(CUES, points);
}

function element(id: number, parts: readonly Bytes[]): Bytes {
  const content = concat(parts);
  const { length } = content;
  // A marker bit states the width of the size. A size of all ones would mean "unknown".
  const width = length < 0x7f ? 1 : length < 0x3fff ? 2 : 4;
  const idBytes = toBytes(id, 4).subarray(Math.clz32(id) >> 3);
  return concat([idBytes, toBytes(length + 2 ** (7 * width), width), content]);
}

function integer(id: number, value: number): Bytes {
  return element(id, [toBytes(value, 4)]);
}

function float(id: number, value: number): Bytes {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, value);
  return element(id, [bytes]);
}

/** The leading zero bits of a variable-length number state its length. */
function numberLength(firstByte = 0): number {
  return Math.clz32(firstByte) - 23;
}

function toNumber(bytes: Bytes, firstDigit = 0): number {
  return bytes.reduce((value, byte) => value * 256 + byte, firstDigit);
}

function toBytes(value: number, width: number): Bytes {
  return Uint8Array.from({ length: width }, (_, index) => value >> (8 * (width - 1 - index)));
}

function concat(parts: readonly Bytes[]): Bytes {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
