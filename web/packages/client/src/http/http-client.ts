import type { ExceededQuota, Message } from "../api/schemas.js";
import type { TokenSource } from "../auth/types.js";
import { NetworkError, ProblemError } from "../errors.js";
import { fromWire } from "./json.js";
import { anySignal, timeoutSignal } from "./signals.js";
import type { CallOptions, DownloadOptions, UploadOptions } from "./types.js";
import { upload } from "./upload.js";

/** Effectively unlimited. Callers can abort a download with a signal. */
const DOWNLOAD_TIMEOUT_MS = 24 * 3_600_000;

/** Sends JSON or files to the HTTP API, parses JSON responses, and converts failures to errors. */
export class HttpClient {
  readonly #base: string;
  readonly #fetch: typeof fetch;
  readonly #timeoutMs: number;
  readonly #tokens: TokenSource | undefined;
  readonly #onBehalfOf: string | undefined;
  readonly #strict: boolean;

  constructor(
    baseUrl: string,
    fetchFunction: typeof fetch,
    timeoutMs: number,
    tokens: TokenSource | undefined,
    onBehalfOf?: string,
    strict = false,
  ) {
    this.#base = baseUrl.replace(/\/+$/, "");
    this.#fetch = fetchFunction;
    this.#timeoutMs = timeoutMs;
    this.#tokens = tokens;
    this.#onBehalfOf = onBehalfOf;
    this.#strict = strict;
  }

  get<T>(path: string, options?: CallOptions): Promise<T> {
    return this.#request("GET", path, undefined, options);
  }

  /** Sends a GET request and returns the array in one field of the response. */
  async list<T>(path: string, field: string, options?: CallOptions): Promise<readonly T[]> {
    return (await this.get<Record<string, T[]>>(path, options))[field] as T[];
  }

  delete<T>(path: string, options?: CallOptions): Promise<T> {
    return this.#request("DELETE", path, undefined, options);
  }

  post<T>(path: string, body?: object, options?: CallOptions): Promise<T> {
    return this.#request("POST", path, body, options);
  }

  put<T>(path: string, body?: object, options?: CallOptions): Promise<T> {
    return this.#request("PUT", path, body, options);
  }

  patch<T>(path: string, body?: object, options?: CallOptions): Promise<T> {
    return this.#request("PATCH", path, body, options);
  }

  /**
   * Sends a request, and retries it once with a new token after a 401. The retry is safe for every
   * method, because the server does no work before a 401. A 401 without a JSON body comes from a
   * proxy and is not retried.
   */
  async #request<T>(
    method: string,
    path: string,
    body?: object,
    options?: CallOptions,
  ): Promise<T> {
    const send = (token?: string) =>
      this.#sendRequest(method, path, body, token, options?.signal, this.#timeoutMs);
    return (await this.#parseResponse(await this.#withToken(send), options?.signal)) as T;
  }

  /** Downloads a file of any size, without the usual timeout. */
  async download(path: string, options?: DownloadOptions): Promise<Blob> {
    const response = await this.#withToken((token) =>
      this.#sendRequest("GET", path, undefined, token, options?.signal, DOWNLOAD_TIMEOUT_MS),
    );
    if (!response.ok) {
      await this.#parseResponse(response, options?.signal);
    }
    if (isSignInPage(response)) {
      throw new NetworkError("unexpected response");
    }
    try {
      return await (options?.onProgress
        ? readWithProgress(response, options.onProgress)
        : response.blob());
    } catch (cause) {
      throw toNetworkError(`GET ${path}`, cause, options?.signal);
    }
  }

  async #withToken(send: (token?: string) => Promise<Response>): Promise<Response> {
    const token = (await this.#tokens?.accessToken())?.value;
    const response = await send(token);
    if (response.status === 401 && isJson(response) && this.#tokens && token !== undefined) {
      return send((await this.#tokens.accessToken(token)).value);
    }
    return response;
  }

  #baseHeaders(token: string | undefined): Record<string, string> {
    return {
      ...(token !== undefined && { Authorization: `Bearer ${token}` }),
      ...(this.#onBehalfOf !== undefined && {
        "Kodama-User": encodeURIComponent(this.#onBehalfOf),
      }),
      ...(this.#strict && { Prefer: "handling=strict" }),
    };
  }

  /**
   * Uploads a file without an overall timeout. Tokens and errors are handled as for other requests.
   */
  async upload<T>(path: string, file: Blob, options: UploadOptions): Promise<T> {
    return (await this.#parseResponse(
      await this.#sendFile("POST", path, {}, file, options),
      options.signal,
    )) as T;
  }

  /** Sends a tus request, optionally with part of a file, and returns the response headers. */
  async tus(
    method: "POST" | "HEAD" | "PATCH" | "DELETE",
    path: string,
    headers: Readonly<Record<string, string>>,
    part: Blob | undefined,
    options: UploadOptions,
  ): Promise<Headers> {
    const all = { ...headers, "Tus-Resumable": "1.0.0" };
    const response = await this.#sendFile(method, path, all, part, options);
    await this.#parseResponse(response, options.signal);
    return response.headers;
  }

  async #sendFile(
    method: string,
    path: string,
    headers: Readonly<Record<string, string>>,
    file: Blob | undefined,
    { signal, onProgress }: UploadOptions,
  ): Promise<Response> {
    // A 401 arrives only after the whole body is sent, so start with a token that is not about to
    // expire.
    return this.#withToken(async (token) => {
      const allHeaders = { ...headers, ...this.#baseHeaders(token) };
      const url = `${this.#base}/api/v1${path}`;
      try {
        return await upload(
          { method, url, headers: allHeaders, file, signal, onProgress },
          this.#fetch,
        );
      } catch (cause) {
        throw toNetworkError(`${method} ${path}`, cause, signal);
      }
    });
  }

  async #sendRequest(
    method: string,
    path: string,
    body: object | undefined,
    token: string | undefined,
    signal: AbortSignal | undefined,
    timeoutMs: number,
  ): Promise<Response> {
    const timeout = timeoutSignal(timeoutMs);
    const isFile = body instanceof Blob;
    try {
      return await this.#fetch(`${this.#base}/api/v1${path}`, {
        method,
        headers: {
          ...(body && !isFile && { "Content-Type": "application/json" }),
          ...this.#baseHeaders(token),
        },
        ...(body && { body: isFile ? body : JSON.stringify(body) }),
        // The server ignores cookies, but a proxy in front of it may require its own.
        credentials: "same-origin",
        cache: "no-store",
        // These must complete even if the page closes. Browsers allow that only for small bodies.
        keepalive:
          method === "DELETE" ||
          path.endsWith("/leave") ||
          (path === "/drafts" && body !== undefined && JSON.stringify(body).length < 20_000),
        signal: signal ? anySignal([signal, timeout]) : timeout,
      });
    } catch (cause) {
      throw toNetworkError(`${method} ${path}`, cause, signal);
    }
  }

  async #parseResponse(response: Response, signal: AbortSignal | undefined): Promise<unknown> {
    let text: string;
    try {
      text = await response.text();
    } catch (cause) {
      throw toNetworkError(response.url, cause, signal);
    }
    if (!response.ok) {
      throw toProblemError(response, text);
    }
    if (text === "") {
      return undefined;
    }
    try {
      return fromWire(JSON.parse(text));
    } catch (cause) {
      throw new NetworkError("unexpected response", { cause });
    }
  }
}

/** Reads the body like `blob()`, and reports progress. */
async function readWithProgress(
  response: Response,
  onProgress: (receivedBytes: number) => void,
): Promise<Blob> {
  const parts: BlobPart[] = [];
  let received = 0;
  const reader = response.body?.getReader();
  if (!reader) {
    return response.blob(); // In React Native, a response has no stream.
  }
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    parts.push(next.value);
    received += next.value.length;
    onProgress(received);
  }
  return new Blob(parts, { type: response.headers.get("Content-Type") ?? "" });
}

function toNetworkError(request: string, cause: unknown, signal: AbortSignal | undefined): unknown {
  return signal?.aborted
    ? (signal.reason ?? cause)
    : new NetworkError(`${request} failed`, { cause });
}

/** Returns whether a proxy has redirected a download to a page on the same origin. */
function isSignInPage({ redirected, type, headers }: Response): boolean {
  const isHtml = headers.get("Content-Type")?.includes("text/html") === true;
  return redirected && isHtml && type !== "cors" && !headers.has("Content-Disposition");
}

function isJson(response: Response): boolean {
  return response.headers.get("Content-Type")?.toLowerCase().includes("json") === true;
}

function toProblemError(response: Response, text: string): ProblemError {
  const seconds = response.headers.get("Retry-After") ?? "";
  const retryAfterMs = /^\d{1,9}$/.test(seconds) ? Number(seconds) * 1000 : undefined;
  let document: Record<string, unknown> = {};
  if (isJson(response)) {
    try {
      document = JSON.parse(text) ?? {};
    } catch {
      // The body is not a problem document, for example a truncated proxy page. Use the status.
    }
  }
  const field = (name: string) => (typeof document[name] === "string" ? document[name] : undefined);
  // A proxy's JSON can have a code too. Callers would take it as final and drop queued changes.
  const isFromProxy =
    response.status === 403 &&
    document["status"] !== response.status &&
    !response.headers.get("Content-Type")?.includes("problem+json");
  const code = isFromProxy ? "" : (field("code") ?? "");
  const detail = field("detail") ?? field("title") ?? response.statusText;
  const quota =
    code === "over_quota" ? (document["quota"] as ExceededQuota | undefined) : undefined;
  return new ProblemError(
    response.status,
    code,
    detail,
    retryAfterMs,
    field("ticket"),
    quota,
    field("policy"),
    field("reason"),
    code === "changed" ? (fromWire(document["message"]) as Message | undefined) : undefined,
  );
}

/** Appends a query string to a path, omitting undefined values. */
export function withQuery(
  path: string,
  values: Record<string, string | number | undefined>,
): string {
  const pairs = new URLSearchParams();
  for (const [name, value] of Object.entries(values)) {
    if (value !== undefined) {
      pairs.append(name, String(value)); // React Native before 0.80 has no `set`.
    }
  }
  return String(pairs) === "" ? path : `${path}?${pairs}`;
}
