import { expect, it, vi } from "vitest";
import {
  ClosedError,
  KodamaApi,
  type Message,
  NetworkError,
  ProblemError,
  StreamWriter,
} from "../../src/index.js";
import { elapse } from "../fake/clock.js";
import { until } from "../fake/harness.js";

const conflict = (code: string) => new ProblemError(409, code, "", undefined);

async function startWriter() {
  const api = new KodamaApi();
  const message = { roomId: "r1", seq: 1 } as Message;
  const start = vi
    .spyOn(api.bots, "startStream")
    .mockResolvedValue(message)
    .mockRejectedValueOnce(new NetworkError());
  const append = vi.spyOn(api.bots, "appendStream").mockResolvedValue({ length: 0 });
  const finish = vi.spyOn(api.bots, "finishStream").mockResolvedValue(message);
  const [writer] = await Promise.all([StreamWriter.start(api, "r1"), elapse(200)]);
  const pieces = () => append.mock.calls.map(([, , { offset, text }]) => `${offset}${text}`);
  return { writer, start, append, finish, pieces };
}

it("should retry the start with the same id, and coalesce pieces in order", async () => {
  const { writer, start, pieces } = await startWriter();
  expect(start.mock.calls[1]).toEqual(start.mock.calls[0]);
  for (const piece of "abcd") {
    writer.append(piece);
  }
  await until(() => expect(pieces()).toEqual(["0a", "1bcd"]));
});

it("should retry at the same offset, and resend text that the server has lost", async () => {
  const { writer, append, pieces } = await startWriter();
  writer.append("a");
  append
    .mockRejectedValueOnce(new NetworkError())
    .mockRejectedValueOnce(conflict("offset_mismatch"));
  writer.append("b");
  await until(() => expect(pieces()).toEqual(["0a", "1b", "1b", "0ab"]));
});

it("should report a rejection on a later append", async () => {
  const { writer, append } = await startWriter();
  append.mockRejectedValue(conflict("deleted"));
  await until(() => expect(() => writer.append("a")).toThrow("deleted"));
});

it("should finish an interrupted stream with all accepted text", async () => {
  const { writer, append, finish, pieces } = await startWriter();
  append.mockRejectedValue(conflict("closed"));
  writer.append("a");
  await elapse(100);
  writer.append("b");
  expect(() => writer.append("木".repeat(11_000))).toThrow("too_large");
  await writer.finish();
  expect(pieces()).toEqual(["0a"]);
  expect(finish).toHaveBeenCalledWith("r1", 1, { content: "ab" });
  expect(() => writer.append("c")).toThrow(ClosedError);
});
