import type { Attachment } from "@kodama/client";

/** How wide a picture is at most, and several together are. */
export const MAX_WIDTH = 360;
const MAX_HEIGHT = 300;
const CARD_HEIGHT = 56;
const GAP = 8;
/** The shortest side of a thumbnail that is easy to click. */
export const MIN_SIDE = 48;

const PAGE_WIDTH = 240;
/** More than this of a page is read in the document itself. */
const PAGE_HEIGHT = 200;

/** Photographs of iPhones, which hardly a browser shows. */
const HEIC = /^image\/hei[cf]/;

/** More than this and a browser shows nothing, or fails for lack of memory. */
const MAX_PIXELS = 100_000_000;

/** Several pictures stand in rows, as wide together as one alone. */
const SMALL_GRID = 4;

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Whether it is shown as a picture: its size is known, and the browser or the server can read it. */
export function isImage(file: Attachment): boolean {
  const { contentType, width, preview } = file;
  return (
    contentType.startsWith("image/") &&
    width !== undefined &&
    (preview !== undefined || isBrowserDecodable(file))
  );
}

export function isBrowserDecodable({ contentType, width = 0, height = 0 }: Attachment): boolean {
  return !HEIC.test(contentType) && width * height <= MAX_PIXELS;
}

/** Whether its first page is there to be shown. */
export function isDocument({ contentType, preview }: Attachment): boolean {
  return contentType === "application/pdf" && preview !== undefined;
}

/** The upper part of a document's first page. */
export function pageSize({ width = PAGE_WIDTH, height = PAGE_HEIGHT }: Attachment): Size {
  return {
    width: PAGE_WIDTH,
    height: Math.min(PAGE_HEIGHT, Math.round((PAGE_WIDTH * height) / width)),
  };
}

/** How large a picture or film stands in the talk, known before any of it is there. */
export function displaySize({ width, height }: Attachment): Size | null {
  if (width === undefined || height === undefined) {
    return null;
  }
  const scale = Math.min(1, MAX_WIDTH / width, MAX_HEIGHT / height);
  return {
    width: Math.max(MIN_SIDE, Math.round(width * scale)),
    height: Math.max(MIN_SIDE, Math.round(height * scale)),
  };
}

/** How many of several pictures stand beside each other. */
export function columnsFor(images: number): number {
  return images <= SMALL_GRID ? 2 : 3;
}

/** How much room files take: several pictures in rows of squares, the rest below each other. */
export function attachmentsHeight(files: readonly Attachment[]): number {
  const images = files.filter(isImage).length;
  if (images < 2) {
    return files.reduce((sum, file) => sum + GAP + heightOfOne(file), 0);
  }
  const columns = columnsFor(images);
  const rows = Math.ceil(images / columns);
  const others = files.filter((file) => !isImage(file));
  return Math.round((rows * (MAX_WIDTH + GAP)) / columns) + attachmentsHeight(others);
}

function heightOfOne(file: Attachment): number {
  if (isDocument(file)) {
    return pageSize(file).height + CARD_HEIGHT;
  }
  if (/^(video|audio)/.test(file.contentType)) {
    return (displaySize(file)?.height ?? CARD_HEIGHT) + CARD_HEIGHT;
  }
  return (isImage(file) && displaySize(file)?.height) || CARD_HEIGHT;
}
