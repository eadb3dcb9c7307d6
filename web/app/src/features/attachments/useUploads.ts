import { useStore } from "zustand";
import { useChat } from "../../chat/context";
import { uploadsOf } from "./plugin";
import type { Upload } from "./uploadBatch";

const EMPTY: readonly Upload[] = [];

/** Returns a composer's uploads, and whether a message is waiting for them. */
export function useUploads(draftKey: string) {
  const all = uploadsOf(useChat());
  const batch = useStore(all.batches, (batches) => batches.get(draftKey));
  return {
    all,
    uploads: batch?.uploads ?? EMPTY,
    isWaiting: batch?.message !== undefined,
  };
}
