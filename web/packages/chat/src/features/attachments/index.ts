export { DropOverlay } from "./DropOverlay";
export { FileAnchor } from "./FileAnchor";
export { FileImage } from "./FileImage";
export { useFileLink } from "./fileLinks";
export { isImage } from "./imageSize";
export { queuedOf, sendQueueOf, uploadsOf, uploadsPlugin } from "./plugin";
export { useDroppedFiles } from "./useDroppedFiles";
export { useFileSource } from "./useFileSource";
export { useUploads } from "./useUploads";
