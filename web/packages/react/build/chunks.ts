import type { Rolldown } from "vite";

/**
 * Each chunk has the modules that match, and those of their imports that no earlier chunk has.
 * Otherwise the shared code would form dozens of small chunks, which compress much worse.
 */
const CHUNKS = {
  entry: /\/react\/src\/index\.ts$/,
  // Next.js downloads a chunk twice if two views that load at the same time share it, so the room
  // list is part of the runtime.
  runtime: /\/(embedded\/runtime|RoomListView|drafts\/merge)\.tsx?$/,
  conversation:
    /\/(ConversationView|DeliveryWarnings|markdown\/richText|UnreadReplies|Quote|ThreadSummary|icons\/eye)\.\w+$/,
  editor: /\/RichField\.tsx$/,
  // These load on first use. The icon above is all that the first two share.
  files: /\/Attachments\.tsx$/,
  tools: /\/MessageTools\.tsx$/,
  popups: /\/(MenuPopup|Floating|ui\/Dialog)\.tsx$/,
};

export const CHUNK_GROUPS: Rolldown.CodeSplittingGroup[] = Object.entries(CHUNKS).map(
  ([name, test]) => ({ name, test }),
);
