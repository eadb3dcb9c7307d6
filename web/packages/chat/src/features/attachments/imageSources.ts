import type { Attachment } from "@kodama/client";
import { isBrowserDecodable, MAX_WIDTH } from "./imageSize";

/** Returns the URL of the largest version of an image that a browser can show. */
export function largestImageUrl(file: Attachment, url: string): string {
  const widest = isBrowserDecodable(file) ? undefined : file.preview?.at(-1);
  return widest === undefined ? url : `${url}&preview=${widest}`;
}

/** Lets the browser choose a thumbnail. A GIF has none, because thumbnails are not animated. */
export function thumbnailSources(
  file: Attachment,
  url: string,
): { srcSet?: string; sizes?: string } {
  const { contentType, preview, width = 0 } = file;
  if (!preview || contentType === "image/gif") {
    return {};
  }
  const all = preview.map((wide) => `${url}&preview=${wide} ${wide}w`);
  if (isBrowserDecodable(file)) {
    all.push(`${url} ${width}w`);
  }
  return { srcSet: all.join(", "), sizes: `${MAX_WIDTH}px` };
}
