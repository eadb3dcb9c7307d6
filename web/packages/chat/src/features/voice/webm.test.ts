import { expect, test } from "vitest";
import { makeSeekable } from "./webm";

const HEADER = "1a45dfa3874282847765626d";
const TRACKS = "1654ae6b88ae86d78101838102";
const OPEN = "01ffffffffffffff";

const hex = (value: number, bytes: number) => value.toString(16).padStart(2 * bytes, "0");
const bytesOf = (text: string) => Uint8Array.from(Buffer.from(text, "hex"));

/** What `MediaRecorder` writes: open sizes and no duration. Each block's audio is its number. */
function stream(blocks: number, perCluster: number, blockMs = 20): string {
  const content = Array.from({ length: blocks }, (_, index) => {
    const inCluster = index % perCluster;
    const cluster = inCluster === 0 ? `1f43b675${OPEN}e783${hex(index * blockMs, 3)}` : "";
    return `${cluster}a38681${hex(inCluster * blockMs, 2)}00${hex(index, 2)}`;
  });
  return `${HEADER}18538067${OPEN}1549a966872ad7b1830f4240${TRACKS}${content.join("")}`;
}

/** Lists the elements of a byte range, which must fill it exactly. */
function children(file: Buffer, { from, to }: { from: number; to: number }) {
  const found = [];
  for (let at = from; at !== to;) {
    const idLength = Math.clz32(file.readUint8(at)) - 23;
    const width = Math.clz32(file.readUint8(at + idLength)) - 23;
    const start = at + idLength + width;
    const end = start + file.readUintBE(at + idLength, width) - 2 ** (7 * width);
    found.push({ id: file.toString("hex", at, at + idLength), at, from: start, to: end });
    at = end;
  }
  return found;
}

function read(recording: string) {
  const file = Buffer.from(makeSeekable(bytesOf(recording)) ?? []);
  const find = (...path: string[]) =>
    path.reduce(
      (parents, id) => parents.flatMap((p) => children(file, p)).filter((child) => child.id === id),
      [{ id: "", at: 0, from: 0, to: file.length }],
    );
  const inSegment = (...path: string[]) => find("18538067", ...path);
  const numbers = (...path: string[]) =>
    inSegment(...path).map(({ from, to }) => file.readUintBE(from, to - from));
  const positions = (id: string) => inSegment(id).map(({ at }) => at - (inSegment()[0]?.from ?? 0));
  const times = numbers("1f43b675", "e7");
  return {
    numbers,
    positions,
    times,
    durationMs: file.readDoubleBE(inSegment("1549a966", "4489")[0]?.from),
    blocks: inSegment("1f43b675").flatMap((cluster, index) =>
      children(file, cluster)
        .slice(1)
        .map(({ from }) => [
          (times[index] ?? 0) + file.readInt16BE(from + 1),
          file.readUint16BE(from + 4),
        ]),
    ),
  };
}

test.each([1, 50, 1500])("keeps each block and its time (%d per cluster)", (perCluster) => {
  const { blocks, durationMs } = read(stream(2000, perCluster));
  expect(blocks).toEqual(Array.from({ length: 2000 }, (_, index) => [index * 20, index]));
  expect(durationMs).toBe(40_000);
});

test("indexes every cluster, and the index itself", () => {
  const { numbers, positions, times } = read(stream(200, 200, 60));
  expect(times).toEqual([0, 5040, 10_080]);
  expect(numbers("1c53bb6b", "bb", "b3")).toEqual(times);
  expect(numbers("1c53bb6b", "bb", "b7", "f1")).toEqual(positions("1f43b675"));
  const indexed = numbers("114d9b74", "4dbb", "53ab").map((id) => hex(id, 4));
  expect(indexed).toContain("1c53bb6b");
  expect(numbers("114d9b74", "4dbb", "53ac")).toEqual(indexed.flatMap(positions));
});

test("accepts a recording that already has a duration and cues", () => {
  const once = makeSeekable(bytesOf(stream(600, 50))) ?? new Uint8Array();
  expect(once.length).toBeGreaterThan(0);
  expect(makeSeekable(once)).toEqual(once);
});

test("keeps the complete blocks of an interrupted recording", () => {
  expect(read(stream(10, 50).slice(0, -2)).blocks).toHaveLength(9);
});

test.each(["", "00000000", "0000001c66747970", stream(0, 1)])("leaves %j alone", (other) => {
  expect(makeSeekable(bytesOf(other))).toBeUndefined();
});
