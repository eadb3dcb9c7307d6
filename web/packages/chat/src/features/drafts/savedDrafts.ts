import { storageKeys } from "@kodama/ui/browser";
import type { SyncState } from "./draftSync";
import { Drafts } from "./drafts";
import type { DraftValue } from "./merge";
import { sanitizeText } from "./sanitize";

/** Whether the server has a draft's text, poll and files. Works without the code that synchronizes. */
export function isSaved(drafts: Drafts, key: string): boolean {
  const fingerprint = ({ content, poll, files }: DraftValue) =>
    JSON.stringify([
      sanitizeText(content),
      poll?.question,
      poll?.options,
      files?.map(({ fileId }) => fileId),
    ]);
  const { base = { content: "" }, attempt } = drafts.storage.readJson<SyncState>("draftSync", key);
  const local = fingerprint({ ...drafts.details(key), content: drafts.get(key) });
  return local === fingerprint(base) && local === fingerprint(attempt?.value ?? base);
}

/**
 * Deletes the local copies of saved drafts, except those of the signed-in user. A draft that the
 * server lacks stays until its author signs in again.
 */
export function purgeSavedDrafts(signedInUserId: string | undefined): void {
  for (const name of storageKeys("kodama.draftSync.")) {
    const [, , userId = "", key] = name.split(".");
    const drafts = new Drafts(userId);
    if (key && userId !== signedInUserId && isSaved(drafts, key)) {
      drafts.storage.write("draftSync", key, ""); // First, because without its text it means a deletion.
      drafts.replace(key, "", {});
    }
  }
}
