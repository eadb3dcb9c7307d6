export { Layers } from "./Layers";
export { MessageContexts } from "./MessageContexts";
export { MESSAGE_SLOTS, plainEmojiSlot, Tools } from "./messageSlots";
export { NotePane } from "./NotePane";
export { ThreadPane } from "./ThreadPane";
