import { lazyComponent } from "@kodama/ui";

/** A shared note with its header. Its parent must have `data-part="panel"`. */
export const NotePane = lazyComponent(() => import("../features/notes/NotePanel"));
