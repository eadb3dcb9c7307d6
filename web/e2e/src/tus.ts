import { Upload, type UploadOptions } from "tus-js-client";
import { expect } from "vitest";
import { account } from "./accounts.js";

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
