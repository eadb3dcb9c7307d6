import { randomBytes } from "node:crypto";
import type { PreviousUpload } from "tus-js-client";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { cuttingProxy, tusUploader } from "../src/tus.js";

const url = sharedServer.url;

for (const [name, size] of [
  ["empty.txt", 0],
  ["花見の写真 🌸👩‍👩‍👧.bin", 3_000_000],
] as const) {
  test(`accepts ${name} from a tus client`, async () => {
    const { ann, send, expectKept } = await tusUploader(url);
    const bytes = randomBytes(size);
    const { upload, fileId } = send(bytes, name);
    await expectKept(await fileId, bytes);
    const address = new URL(upload.url ?? "").pathname.replace("/api/v1", "");
    expect(await ann.api.files.uploaded(address)).toMatchObject({
      fileId: await fileId,
      name,
      size,
    });
  });
}

test("resumes after a pause, also from another client", async () => {
  const { send, expectKept } = await tusUploader(url);
  const bytes = randomBytes(30_000_000);
  let isPaused = () => {};
  const paused = new Promise<void>((resolve) => {
    isPaused = resolve;
  });
  const first = send(bytes, "pause.bin", {
    chunkSize: 5_000_000,
    onChunkComplete: (_, accepted) => {
      if (accepted >= 10_000_000) {
        void first.upload.abort().then(isPaused);
      }
    },
  });
  await paused;
  const before: number[] = [];
  const { fileId } = send(bytes, "pause.bin", {
    uploadUrl: (first.upload as unknown as PreviousUpload & { url: string }).url,
    onProgress: (sent) => before.push(sent),
  });
  await expectKept(await fileId, bytes);
  expect(before[0]).toBeGreaterThanOrEqual(10_000_000);
});

test("resumes after the connection is cut", async () => {
  const { roomId, send, expectKept } = await tusUploader(url);
  const bytes = randomBytes(40_000_000);
  let cuts = 0;
  const proxy = await cuttingProxy(url, 12_000_000, () => cuts++);
  const { fileId } = send(bytes, "cut.bin", {
    endpoint: `${proxy}/api/v1/rooms/${roomId}/uploads`,
  });
  await expectKept(await fileId, bytes);
  expect(cuts).toBeGreaterThan(1);
});
