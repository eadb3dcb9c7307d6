export { draftKeyOf, parseDraftKey } from "./draftKey";
export { typedTextOf } from "./draftText";
export { useDraftCount, useDraftKeys, useHasDraft, useStoredDraft } from "./hooks";
export { draftsOf, draftsPlugin, fetchDraftsOnce } from "./plugin";
export { sanitizeText } from "./sanitize";
export { isSaved, purgeSavedDrafts } from "./savedDrafts";
