export { Layers } from "./Layers";
export { MessageContexts } from "./MessageContexts";
export { INLINE_SLOTS, MESSAGE_SLOTS, plainEmojiSlot, Tools } from "./messageSlots";
export { NotePane } from "./NotePane";
export { ThreadPane } from "./ThreadPane";
