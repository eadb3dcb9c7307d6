import { NetworkError, ProblemError } from "../../errors.js";
import type { HttpCalls } from "../../http/http-client.js";
import type { UploadOptions } from "../../http/types.js";
import { checkReadable } from "../../http/upload.js";
import { Backoff } from "../../runtime/backoff.js";

/** What a server of an earlier version says to the first request. */
const UNKNOWN = new Set([404, 405]);
const PAUSE_MS = 1_000;
const LONGEST_PAUSE_MS = 15_000;
/** Attempts in a row that bring nothing; with the pauses between them, about a minute. */
const MOST_FAILURES = 7;

/**
 * Sends a file over as many connections as it takes, with tus 1.0, and answers where it is: there it can
 * be asked for, and gone on with by somebody who knows the address. Undefined where the server knows no
 * such uploads.
 */
export async function sendResumably(
  calls: HttpCalls,
  roomId: string,
  file: Blob,
  name: string,
  options: UploadOptions,
): Promise<string | undefined> {
  const { signal, onProgress, onUpload } = options;
  const backoff = new Backoff(PAUSE_MS, LONGEST_PAUSE_MS, Math.random);
  let address = options.upload;
  let offset = address === undefined ? 0 : undefined;
  let isAnew = false;
  let arrived = 0; // the most that the server has said to have
  while (true) {
    try {
      if (address === undefined) {
        const begun = await begin(calls, roomId, file, name, options);
        if (begun === undefined) {
          return undefined;
        }
        address = begun;
        onUpload?.(address);
      }
      if (offset === undefined) {
        const state = await calls.tus("HEAD", address, {}, undefined, { signal });
        if (state.has(DONE)) {
          return address;
        }
        offset = offsetOf(state);
        if (offset > arrived) {
          // What was only sent may have been refused.
          arrived = offset;
          backoff.reset();
        }
        onProgress?.(offset);
      }
      const from = offset;
      offset = undefined; // until there is an answer
      const headers = {
        "Content-Type": "application/offset+octet-stream",
        "Upload-Offset": String(from),
      };
      const answer = await calls.tus("PATCH", address, headers, file.slice(from), {
        signal,
        onProgress: (sentBytes) => onProgress?.(from + sentBytes),
      });
      if (answer.has(DONE)) {
        return address;
      }
      offset = offsetOf(answer);
    } catch (error) {
      if (!isAnew && address !== undefined && isAbsent(error)) {
        // It waited for too long. From the beginning, once: perhaps it is the room that is gone.
        [isAnew, address, offset] = [true, undefined, 0];
        continue;
      }
      await checkReadable(file);
      if (signal?.aborted || !mayPass(error) || backoff.failures >= MOST_FAILURES) {
        throw error;
      }
      await pause(Math.max(backoff.next(), retryAfter(error)), signal);
    }
  }
}

const DONE = "Kodama-File-Id";

async function begin(
  calls: HttpCalls,
  roomId: string,
  file: Blob,
  name: string,
  { signal }: UploadOptions,
): Promise<string | undefined> {
  const path = `/rooms/${encodeURIComponent(roomId)}/uploads`;
  const headers = {
    "Upload-Length": String(file.size),
    "Upload-Metadata": `filename ${base64(name)}`,
  };
  try {
    const location = (await calls.tus("POST", path, headers, undefined, { signal })).get(
      "Location",
    );
    // Where it lies below the API, which a proxy may show elsewhere.
    const [, address] = location?.match(/(\/rooms\/\d+\/uploads\/\d+)$/) ?? [];
    if (address === undefined) {
      throw new NetworkError("somebody else than the server has answered");
    }
    return address;
  } catch (error) {
    if (error instanceof ProblemError && UNKNOWN.has(error.status)) {
      return undefined;
    }
    throw error;
  }
}

function offsetOf(headers: Headers): number {
  const offset = headers.get("Upload-Offset") ?? "";
  if (!/^\d{1,15}$/.test(offset)) {
    throw new NetworkError("somebody else than the server has answered");
  }
  return Number(offset);
}

function base64(text: string): string {
  return btoa(String.fromCharCode(...new TextEncoder().encode(text)));
}

function isAbsent(error: unknown): boolean {
  return error instanceof ProblemError && error.status === 404;
}

/** Whether the next attempt may go better; 409: the server has more or less than was thought. */
function mayPass(error: unknown): boolean {
  return (
    error instanceof NetworkError ||
    (error instanceof ProblemError &&
      (error.status >= 500 || [408, 409, 429].includes(error.status)))
  );
}

function retryAfter(error: unknown): number {
  return error instanceof ProblemError ? (error.retryAfterMs ?? 0) : 0;
}

function pause(waitMs: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    const stop = () => {
      clearTimeout(timer);
      reject(signal?.reason);
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", stop);
      resolve();
    }, waitMs);
    signal?.addEventListener("abort", stop, { once: true });
  });
}
