import type { CursorStore } from "@kodama/client";
import { readStorage, writeStorage } from "@kodama/ui/browser";

const KEY = "kodama.epoch";

/**
 * Keeps only the server's database epoch across page loads. The next page can then ask the server
 * which of its stored timelines have survived a restart or restore.
 */
export const epochStore: CursorStore = {
  load: async () => new Map(),
  put() {},
  remove() {},
  loadEpoch: async () => readStorage(KEY) ?? undefined,
  putEpoch: (epoch) => writeStorage(KEY, epoch ?? null),
};
