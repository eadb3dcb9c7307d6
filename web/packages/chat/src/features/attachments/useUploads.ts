import { useStore } from "zustand";
import { useChat } from "../../chat/context";
import { useStoredDraft } from "../drafts/hooks";
import { uploadsOf } from "./plugin";
import { withDraftFiles } from "./uploadBatch";

/** Returns a composer's uploads, and whether a message is waiting for them. */
export function useUploads(draftKey: string) {
  const all = uploadsOf(useChat());
  const batch = useStore(all.batches, (batches) => batches.get(draftKey));
  return {
    all,
    uploads: withDraftFiles(batch?.uploads, useStoredDraft(draftKey).files),
    isWaiting: batch?.message !== undefined,
  };
}
