import { randomBytes } from "node:crypto";
import {
  type AddressInfo,
  createServer,
  connect as dial,
  type Server,
  type Socket,
} from "node:net";
import type { PreviousUpload } from "tus-js-client";
import { expect, inject, test } from "vitest";
import { tusUploader } from "../src/tus.js";

const url = inject("url");
const { ann, roomId, send, expectKept } = await tusUploader(url);

test.each([
  ["empty.txt", 0],
  ["花見の写真 🌸👩‍👩‍👧.bin", 3_000_000],
])("accepts %s from a tus client", async (name, size) => {
  const bytes = randomBytes(size);
  const { upload, fileId } = send(bytes, name);
  await expectKept(await fileId, bytes);
  const address = new URL(upload.url ?? "").pathname.replace("/api/v1", "");
  expect(await ann.api.files.uploaded(address)).toMatchObject({ fileId: await fileId, name, size });
});

test("resumes after a pause, also from another client", async () => {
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

/** Starts a TCP proxy to the server whose connections can be cut. */
async function line(): Promise<{ readonly port: number; cut(): void; close(): void }> {
  const sockets = new Set<Socket>();
  const between: Server = createServer((client) => {
    const there = dial(Number(new URL(url).port), "127.0.0.1");
    for (const socket of [client, there]) {
      sockets.add(socket);
      socket.on("error", () => undefined);
    }
    client.pipe(there).pipe(client);
  });
  await new Promise<void>((resolve) => between.listen(0, "127.0.0.1", resolve));
  const cut = () => {
    for (const socket of sockets) {
      socket.destroy();
    }
  };
  return {
    port: (between.address() as AddressInfo).port,
    cut,
    close: () => {
      cut();
      between.close();
    },
  };
}

test("resumes after the connection is cut", async () => {
  const bytes = randomBytes(40_000_000);
  const between = await line();
  let cuts = 0;
  const { fileId } = send(bytes, "cut.bin", {
    endpoint: `http://127.0.0.1:${between.port}/api/v1/rooms/${roomId}/uploads`,
    onProgress: (sent) => {
      if (sent > (cuts + 1) * 12_000_000) {
        cuts++;
        between.cut();
      }
    },
  });
  await expectKept(await fileId, bytes);
  expect(cuts).toBeGreaterThan(1);
  between.close();
});
