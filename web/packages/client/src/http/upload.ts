import { NetworkError } from "../errors.js";

/** A file, or a part of one, on its way to the server. */
export interface UploadRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Absent in a request that only asks. */
  readonly file: Blob | undefined;
  readonly signal: AbortSignal | undefined;
  /** Hears how many bytes have gone; a runtime without `XMLHttpRequest` does not say. */
  readonly onProgress: ((sentBytes: number) => void) | undefined;
}

/** What is read of an answer besides its body. */
const RESPONSE_HEADERS = [
  "Content-Type",
  "Retry-After",
  "Location",
  "Upload-Offset",
  "Kodama-File-Id",
];

/** After so long without a byte on its way, the connection is gone. */
const IDLE_TIMEOUT_MS = 45_000;

/**
 * Sends a file without a limit to the whole, only to silence. `fetch` does not tell how far it is, so
 * that browsers use what does.
 */
export function upload(file: UploadRequest, fetchFunction: typeof fetch): Promise<Response> {
  return typeof XMLHttpRequest === "undefined"
    ? fetchFunction(file.url, {
        method: file.method,
        ...(file.file && { body: file.file }),
        headers: file.headers,
        credentials: "omit",
        ...(file.signal && { signal: file.signal }),
      })
    : uploadWithProgress(file);
}

function uploadWithProgress(file: UploadRequest): Promise<Response> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    let idleTimer: ReturnType<typeof setTimeout> | undefined;
    const resetIdleTimer = () => {
      clearTimeout(idleTimer);
      idleTimer = setTimeout(() => request.abort(), IDLE_TIMEOUT_MS);
    };
    const abort = () => request.abort();
    const finish = (settle: () => void) => {
      clearTimeout(idleTimer);
      file.signal?.removeEventListener("abort", abort);
      settle();
    };
    const fail = () =>
      finish(() => reject(file.signal?.reason ?? new NetworkError("upload failed")));
    request.upload.onprogress = ({ loaded }) => {
      resetIdleTimer();
      file.onProgress?.(Math.min(loaded, file.file?.size ?? 0));
    };
    request.onload = () => finish(() => resolve(toResponse(request)));
    request.onerror = fail;
    request.onabort = fail;
    request.open(file.method, file.url);
    for (const [name, value] of Object.entries(file.headers)) {
      request.setRequestHeader(name, value);
    }
    if (file.signal?.aborted) {
      fail();
      return;
    }
    file.signal?.addEventListener("abort", abort);
    resetIdleTimer();
    request.send(file.file ?? null);
  });
}

function toResponse(request: XMLHttpRequest): Response {
  const headers = new Headers();
  for (const name of RESPONSE_HEADERS) {
    const value = request.getResponseHeader(name);
    if (value !== null) {
      headers.set(name, value);
    }
  }
  // An answer without a body may have none, not even an empty one.
  const body = request.responseText === "" ? null : request.responseText;
  return new Response(body, { status: request.status, headers });
}

/**
 * Rejects with the browser's `DOMException` for a folder, or for a file that was deleted or changed
 * after it was chosen. A request reports these only as network errors.
 */
export async function checkReadable(file: Blob): Promise<void> {
  // Both can have the size 0, and an empty slice is always readable.
  await (file.size > 0 ? file.slice(0, 1) : file).arrayBuffer?.();
}
