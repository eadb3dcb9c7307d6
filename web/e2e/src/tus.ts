import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { Upload, type UploadOptions } from "tus-js-client";
import { account } from "./accounts.js";
import { expect, onTestFinished } from "./test.js";

interface Sent {
  readonly upload: Upload;
  /** The ID of the resulting file. */
  readonly fileId: Promise<string>;
}

/** Creates a user who uploads to a new room with the tus client. */
export async function tusUploader(url: string) {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "files" });

  function send(bytes: Buffer, name: string, options: UploadOptions = {}): Sent {
    let upload: Upload | undefined;
    const fileId = new Promise<string>((resolve, reject) => {
      upload = new Upload(bytes, {
        endpoint: `${url}/api/v1/rooms/${roomId}/uploads`,
        headers: { Authorization: `Bearer ${ann.token}` },
        metadata: { filename: name, filetype: "application/octet-stream" },
        retryDelays: Array.from({ length: 500 }, () => 300), // a busy machine is slow to restart the server
        onError: reject,
        onSuccess: ({ lastResponse }) =>
          resolve(lastResponse.getHeader("Kodama-File-Id") ?? "none"),
        ...options,
      });
      upload.start();
    });
    return { upload: upload as Upload, fileId };
  }

  async function expectKept(fileId: string, bytes: Buffer): Promise<void> {
    const stored = Buffer.from(await (await ann.api.files.get(fileId)).arrayBuffer());
    expect(stored.equals(bytes)).toBe(true);
  }

  return { ann, roomId, send, expectKept };
}

/**
 * Starts a TCP proxy to a server, and returns its URL. When a connection has sent `maxBytes`, the
 * proxy stops forwarding, waits for `onLimit` and cuts the connection. The progress events of the
 * tus client cannot trigger that, because they are 100 ms apart.
 */
export async function cuttingProxy(
  url: string,
  maxBytes: number,
  onLimit: () => unknown,
): Promise<string> {
  const sockets = new Set<Socket>();
  const proxy = createServer((client) => {
    const upstream = connect(Number(new URL(url).port), "127.0.0.1");
    const cut = () => {
      client.destroy();
      upstream.destroy();
    };
    for (const socket of [client, upstream]) {
      sockets.add(socket);
      socket.on("error", cut);
    }
    client.pipe(upstream).pipe(client);
    client.on("data", async function checkLimit() {
      if (client.bytesRead >= maxBytes) {
        client.off("data", checkLimit).unpipe(upstream);
        await onLimit();
        cut();
      }
    });
  });
  onTestFinished(() => {
    proxy.close();
    for (const socket of sockets) {
      socket.destroy();
    }
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}
