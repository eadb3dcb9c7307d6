import type { TokenSource } from "../auth/types.js";
import { NetworkError, ProblemError } from "../errors.js";
import { fromWire } from "./json.js";
import type { CallOptions, DownloadOptions, FullQuota, UploadOptions } from "./types.js";
import { upload } from "./upload.js";

/** Whoever has no patience ends it themselves. */
const FOR_FILES_MS = 24 * 3_600_000;

/** One call: JSON or a file out, JSON in, problems as errors. */
export class HttpCalls {
  readonly #base: string;
  readonly #fetch: typeof fetch;
  readonly #timeoutMs: number;
  readonly #tokens: TokenSource | undefined;
  readonly #inNameOf: string | undefined;

  constructor(
    baseUrl: string,
    fetchFunction: typeof fetch,
    timeoutMs: number,
    tokens: TokenSource | undefined,
    inNameOf?: string,
  ) {
    this.#base = baseUrl.replace(/\/+$/, "");
    this.#fetch = fetchFunction;
    this.#timeoutMs = timeoutMs;
    this.#tokens = tokens;
    this.#inNameOf = inNameOf;
  }

  get<T>(path: string, options?: CallOptions): Promise<T> {
    return this.#call("GET", path, undefined, options);
  }

  delete<T>(path: string, options?: CallOptions): Promise<T> {
    return this.#call("DELETE", path, undefined, options);
  }

  post<T>(path: string, body?: object, options?: CallOptions): Promise<T> {
    return this.#call("POST", path, body, options);
  }

  put<T>(path: string, body?: object, options?: CallOptions): Promise<T> {
    return this.#call("PUT", path, body, options);
  }

  patch<T>(path: string, body?: object, options?: CallOptions): Promise<T> {
    return this.#call("PATCH", path, body, options);
  }

  /**
   * Makes the call; with a token that turns out to be no good, once more with another. (The server
   * did nothing when it answers 401, so that this is safe for every call.) A 401 with a page in it is
   * a proxy's, and says nothing of the token.
   */
  async #call<T>(method: string, path: string, body?: object, options?: CallOptions): Promise<T> {
    const ask = (token?: string) =>
      this.#exchange(method, path, body, token, options?.signal, this.#timeoutMs);
    return (await this.#answer(await this.#authorised(ask), options?.signal)) as T;
  }

  /** Reads a file of any length, which may take its time. */
  async file(path: string, options?: DownloadOptions): Promise<Blob> {
    const response = await this.#authorised((token) =>
      this.#exchange("GET", path, undefined, token, options?.signal, FOR_FILES_MS),
    );
    if (!response.ok) {
      await this.#answer(response, options?.signal);
    }
    try {
      return await (options?.onProgress ? counted(response, options.onProgress) : response.blob());
    } catch (cause) {
      throw failure(`GET ${path}`, cause, options?.signal);
    }
  }

  async #authorised(ask: (token?: string) => Promise<Response>): Promise<Response> {
    const token = (await this.#tokens?.accessToken())?.value;
    const response = await ask(token);
    if (response.status === 401 && isJson(response) && this.#tokens && token !== undefined) {
      return ask((await this.#tokens.accessToken(token)).value);
    }
    return response;
  }

  #authorization(token: string | undefined): Record<string, string> {
    return {
      ...(token !== undefined && { Authorization: `Bearer ${token}` }),
      ...(this.#inNameOf !== undefined && { "Kodama-User": this.#inNameOf }),
    };
  }

  /** Sends a file; without a limit in time, and as `call` does otherwise. */
  async upload<T>(path: string, file: Blob, options: UploadOptions): Promise<T> {
    return (await this.#answer(
      await this.#send("POST", path, {}, file, options),
      options.signal,
    )) as T;
  }

  /** A request of tus, which may have a part of a file; the headers of its answer. */
  async tus(
    method: "POST" | "HEAD" | "PATCH" | "DELETE",
    path: string,
    headers: Readonly<Record<string, string>>,
    part: Blob | undefined,
    options: UploadOptions,
  ): Promise<Headers> {
    const all = { ...headers, "Tus-Resumable": "1.0.0" };
    const response = await this.#send(method, path, all, part, options);
    await this.#answer(response, options.signal);
    return response.headers;
  }

  async #send(
    method: string,
    path: string,
    headers: Readonly<Record<string, string>>,
    file: Blob | undefined,
    { signal, onProgress }: UploadOptions,
  ): Promise<Response> {
    // Who is not known any more hears it after all bytes went: hence a token that lasts first.
    return this.#authorised(async (token) => {
      const authorised = { ...headers, ...this.#authorization(token) };
      const url = `${this.#base}/api/v1${path}`;
      try {
        return await upload(
          { method, url, headers: authorised, file, signal, onProgress },
          this.#fetch,
        );
      } catch (cause) {
        throw failure(`${method} ${path}`, cause, signal);
      }
    });
  }

  async #exchange(
    method: string,
    path: string,
    body: object | undefined,
    token: string | undefined,
    signal: AbortSignal | undefined,
    timeoutMs: number,
  ): Promise<Response> {
    const timeout = AbortSignal.timeout(timeoutMs);
    const isFile = body instanceof Blob;
    try {
      return await this.#fetch(`${this.#base}/api/v1${path}`, {
        method,
        headers: {
          ...(body && !isFile && { "Content-Type": "application/json" }),
          ...this.#authorization(token),
        },
        ...(body && { body: isFile ? body : JSON.stringify(body) }),
        // Tokens travel in the header alone; no cookie of this origin has a part in it.
        credentials: "omit",
        cache: "no-store",
        // What somebody removes is removed, even if they leave the page at that moment.
        keepalive: method === "DELETE",
        signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
      });
    } catch (cause) {
      throw failure(`${method} ${path}`, cause, signal);
    }
  }

  async #answer(response: Response, signal: AbortSignal | undefined): Promise<unknown> {
    let text: string;
    try {
      text = await response.text();
    } catch (cause) {
      throw failure(response.url, cause, signal);
    }
    if (!response.ok) {
      throw problem(response, text);
    }
    if (text === "") {
      return undefined;
    }
    try {
      return fromWire(JSON.parse(text));
    } catch (cause) {
      throw new NetworkError("the answer is not JSON", { cause });
    }
  }
}

/** The same as `blob()`, telling how far it is. */
async function counted(response: Response, told: (receivedBytes: number) => void): Promise<Blob> {
  const parts: BlobPart[] = [];
  let received = 0;
  const reader = response.body?.getReader();
  for (let next = await reader?.read(); next && !next.done; next = await reader?.read()) {
    parts.push(next.value);
    received += next.value.length;
    told(received);
  }
  return new Blob(parts, { type: response.headers.get("Content-Type") ?? "" });
}

function failure(what: string, cause: unknown, signal: AbortSignal | undefined): unknown {
  return signal?.aborted ? signal.reason : new NetworkError(`${what} was not answered`, { cause });
}

function isJson(response: Response): boolean {
  return response.headers.get("Content-Type")?.toLowerCase().includes("json") === true;
}

function problem(response: Response, text: string): ProblemError {
  const seconds = response.headers.get("Retry-After") ?? "";
  const retryAfterMs = /^\d{1,9}$/.test(seconds) ? Number(seconds) * 1000 : undefined;
  let document: Partial<Record<"code" | "detail" | "title" | "ticket" | "quota", unknown>> = {};
  if (isJson(response)) {
    try {
      document = JSON.parse(text) ?? {};
    } catch {
      // Not ours: a proxy's page, cut short. The status says enough.
    }
  }
  const word = typeof document.code === "string" ? document.code : "";
  const detail = document.detail ?? document.title ?? response.statusText;
  const ticket = typeof document.ticket === "string" ? document.ticket : undefined;
  const quota = word === "over_quota" ? (document.quota as FullQuota | undefined) : undefined;
  return new ProblemError(response.status, word, String(detail), retryAfterMs, ticket, quota);
}

/** A path with its query; absent values are left out. */
export function query(path: string, values: Record<string, string | number | undefined>): string {
  const pairs = new URLSearchParams();
  for (const [name, value] of Object.entries(values)) {
    if (value !== undefined) {
      pairs.set(name, String(value));
    }
  }
  return pairs.size === 0 ? path : `${path}?${pairs}`;
}
