import type { Token } from "./tokens";

const MAX_LENGTH = 20_000;
const MAX_CACHED = 200;
const TIMEOUT_MS = 3_000;

/**
 * Highlights code in a worker, one block at a time. Grammars are regular expressions, which can take
 * very long for some input. The worker is then terminated, and that block stays plain.
 */
export class Highlighter {
  readonly #cache = new Map<string, readonly Token[]>();
  #worker: Worker | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  cached(language: string, text: string): readonly Token[] | undefined {
    return language === "" || text.length > MAX_LENGTH
      ? []
      : this.#cache.get(`${language} ${text}`);
  }

  /** Never rejects. An aborted request is skipped, so only the mounted blocks cost time. */
  highlight(language: string, text: string, signal: AbortSignal): Promise<readonly Token[]> {
    const result = this.#queue
      .then(() => this.cached(language, text) ?? (signal.aborted ? [] : this.#run(language, text)))
      .catch(() => {
        this.#stop(); // The script may have failed to load. The next block retries.
        return [];
      });
    this.#queue = result;
    return result;
  }

  async #run(language: string, text: string): Promise<readonly Token[]> {
    this.#worker ??= new Worker(new URL("./highlightWorker.ts", import.meta.url), {
      type: "module",
    });
    const worker = this.#worker;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const tokens = await new Promise<readonly Token[]>((resolve, reject) => {
      worker.onerror = reject;
      worker.onmessage = ({ data }: MessageEvent<"started" | readonly Token[]>) => {
        if (data === "started") {
          // The time limit excludes the download of the worker.
          timer = setTimeout(() => {
            this.#stop();
            resolve([]);
          }, TIMEOUT_MS);
        } else {
          resolve(data);
        }
      };
      worker.postMessage({ language, text });
    }).finally(() => clearTimeout(timer));
    this.#cache.set(`${language} ${text}`, tokens);
    const [oldest = ""] = this.#cache.keys();
    if (this.#cache.size > MAX_CACHED) {
      this.#cache.delete(oldest);
    }
    return tokens;
  }

  #stop(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
  }
}
