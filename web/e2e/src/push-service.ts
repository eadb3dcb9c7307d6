import {
  createDecipheriv,
  createECDH,
  createHmac,
  type ECDH,
  hkdfSync,
  randomBytes,
} from "node:crypto";
import { createServer, type IncomingHttpHeaders, type Server } from "node:http";
import type { AddressInfo } from "node:net";

export interface Push {
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/** A local push service, with the keys of one subscribed browser. */
export class PushService {
  readonly #keys: ECDH = createECDH("prime256v1");
  readonly #secret = randomBytes(16);
  readonly #server: Server;
  readonly #pushes: Push[] = [];
  readonly #waiting: ((push: Push) => void)[] = [];

  private constructor() {
    this.#keys.generateKeys();
    this.#server = createServer((request, response) => {
      const chunks: Buffer[] = [];
      request.on("data", (chunk: Buffer) => chunks.push(chunk));
      request.on("end", () => {
        response.writeHead(201).end();
        const push = { headers: request.headers, body: Buffer.concat(chunks) };
        const next = this.#waiting.shift();
        next ? next(push) : this.#pushes.push(push);
      });
    });
  }

  static async start(): Promise<PushService> {
    const service = new PushService();
    await new Promise<void>((resolve) => service.#server.listen(0, "127.0.0.1", resolve));
    return service;
  }

  /** Returns the subscription in the format of `PushSubscription.toJSON`. */
  subscription() {
    const { port } = this.#server.address() as AddressInfo;
    return {
      endpoint: `http://127.0.0.1:${port}/push/1`,
      keys: {
        p256dh: this.#keys.getPublicKey("base64url"),
        auth: this.#secret.toString("base64url"),
      },
    };
  }

  /** Returns the next push message. */
  next(): Promise<Push> {
    const push = this.#pushes.shift();
    return push ? Promise.resolve(push) : new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Decrypts a push message like a browser (RFC 8291 and RFC 8188). */
  decrypt(body: Buffer): string {
    const salt = body.subarray(0, 16);
    const senderEnd = 21 + (body[20] ?? 0);
    const sender = body.subarray(21, senderEnd);
    const shared = this.#keys.computeSecret(sender);
    const info = Buffer.concat([Buffer.from("WebPush: info\0"), this.#keys.getPublicKey(), sender]);
    const random = createHmac("sha256", this.#secret).update(shared).digest();
    const input = createHmac("sha256", random).update(info).update(Buffer.of(1)).digest();
    const key = hkdfSync("sha256", input, salt, "Content-Encoding: aes128gcm\0", 16);
    const nonce = hkdfSync("sha256", input, salt, "Content-Encoding: nonce\0", 12);
    const decipher = createDecipheriv("aes-128-gcm", Buffer.from(key), Buffer.from(nonce));
    decipher.setAuthTag(body.subarray(-16));
    const record = Buffer.concat([
      decipher.update(body.subarray(senderEnd, -16)),
      decipher.final(),
    ]);
    return record.subarray(0, record.lastIndexOf(2)).toString("utf8");
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }
}
