import { useStore } from "zustand";
import { useChat } from "../../chat/context";
import { useStoredDraft } from "../drafts/hooks";
import { queuedOf, uploadsOf } from "./plugin";
import { composerFiles } from "./uploadBatch";

/** Returns the files in a composer. */
export function useUploads(draftKey: string) {
  const chat = useChat();
  const all = uploadsOf(chat);
  const batch = useStore(all.batches, (batches) => batches.get(draftKey));
  const queued = useStore(queuedOf(chat).store);
  return { all, uploads: composerFiles(batch, queued, useStoredDraft(draftKey).files) };
}
