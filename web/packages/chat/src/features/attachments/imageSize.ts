import type { Attachment } from "@kodama/client";

/** The maximum width of an image or an image grid. */
export const MAX_WIDTH = 360;
const MAX_HEIGHT = 300;
const CARD_HEIGHT = 56;
const GAP = 8;
/** The shortest side of a thumbnail that is easy to click. */
export const MIN_SIDE = 48;

const PAGE_WIDTH = 240;
/** The maximum height of a PDF page preview. */
const PAGE_HEIGHT = 200;

/** The iPhone photo format, which few browsers display. */
const HEIC = /^image\/hei[cf]/;

/** Browsers show nothing or run out of memory for larger images. */
const MAX_PIXELS = 100_000_000;

/** Up to this many images use two columns, and more use three. */
const SMALL_GRID = 4;

export interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * Whether a file is shown as an image: its dimensions are known, and either the browser or the
 * server can decode it.
 */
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

/** Whether a file is a PDF with a first-page preview. */
export function isDocument({ contentType, preview }: Attachment): boolean {
  return contentType === "application/pdf" && preview !== undefined;
}

/** Returns the display size of a PDF preview, cropped to the top of the page. */
export function pageSize({ width = PAGE_WIDTH, height = PAGE_HEIGHT }: Attachment): Size {
  return {
    width: PAGE_WIDTH,
    height: Math.min(PAGE_HEIGHT, Math.round((PAGE_WIDTH * height) / width)),
  };
}

/** Returns the display size of an image or video, which is known before it loads. */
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

/** Returns the number of columns of an image grid. */
export function columnsFor(images: number): number {
  return images <= SMALL_GRID ? 2 : 3;
}

/**
 * Returns the height of a message's attachments: a grid of squares for several images, with the
 * other files stacked below.
 */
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
