import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { KodamaApi } from "@kodama/client";

/** A request to `/chat/completions`. */
export interface Completion {
  readonly instructions: string;
  readonly input: string;
  /** The JSON schema of the answer. */
  readonly schema: unknown;
}

type Answer<T> = T | Promise<T>;

/**
 * An OpenAI-compatible server on the loopback interface, with scripted answers. A script that
 * throws causes status 500. To delay an answer, return a promise.
 */
export class ModelServer {
  /** Returns the JSON value that the model answers with. */
  complete: (request: Completion) => Answer<unknown> = unscripted;
  /** Returns the transcript of any audio. */
  transcribe: () => Answer<string> = unscripted;
  readonly completions: Completion[] = [];
  transcriptions = 0;
  readonly #server: Server = createServer((request, response) => {
    const send = (status: number, body: object) =>
      response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(body));
    this.#answer(request).then(
      (body) => send(200, body),
      (error) => send(500, { error: { message: String(error) } }),
    );
  });

  static async start(): Promise<ModelServer> {
    const model = new ModelServer();
    await new Promise<void>((resolve) => model.#server.listen(0, "127.0.0.1", resolve));
    return model;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/v1`;
  }

  /**
   * Makes this the chat and speech model of a Kodama server. Use a server of the test's own, because
   * the setting affects every user. Pages that are already open need a reload.
   */
  async connect(admin: KodamaApi): Promise<void> {
    await admin.admin.config.update({
      "model.url": this.url,
      "model.name": "stub",
      "model.speech-name": "stub",
    });
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  async #answer(request: IncomingMessage): Promise<object> {
    const body = await text(request);
    if (request.url?.endsWith("/audio/transcriptions")) {
      this.transcriptions++;
      return { text: await this.transcribe() };
    }
    const { messages, response_format: format } = JSON.parse(body) as {
      readonly messages: readonly { readonly role: string; readonly content: string }[];
      readonly response_format?: { readonly json_schema?: { readonly schema: unknown } };
    };
    const textOf = (role: string) => messages.find((each) => each.role === role)?.content ?? "";
    const completion = {
      instructions: textOf("system"),
      input: textOf("user"),
      schema: format?.json_schema?.schema,
    };
    this.completions.push(completion);
    const content = JSON.stringify(await this.complete(completion));
    return { choices: [{ message: { role: "assistant", content }, finish_reason: "stop" }] };
  }
}

function unscripted(): never {
  throw new Error("the test has scripted no answer");
}
