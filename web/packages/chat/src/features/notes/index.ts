export { noteRoute } from "./openNote";
export { useNoteTitle } from "./useNote";
