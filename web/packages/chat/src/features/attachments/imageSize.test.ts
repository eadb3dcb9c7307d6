import type { Attachment } from "@kodama/client";
import { expect, test } from "vitest";
import { attachmentsHeight, isDocument, isImage } from "./imageSize";
import { largestImageUrl, thumbnailSources } from "./imageSources";

function file(contentType: string, more: Partial<Attachment> = {}): Attachment {
  return { fileId: "1", name: "x", contentType, size: 9, ...more };
}

const PHOTO = { width: 3024, height: 4032 };
const SMALLER = { preview: [360, 1280] };

test("shows a HEIC photo through its thumbnails only", () => {
  const heic = file("image/heic", { ...PHOTO, ...SMALLER });

  expect(isImage(heic)).toBe(true);
  expect(largestImageUrl(heic, "/f?key=k")).toBe("/f?key=k&preview=1280");
  expect(thumbnailSources(heic, "/f?key=k").srcSet).toBe(
    "/f?key=k&preview=360 360w, /f?key=k&preview=1280 1280w",
  );
  expect(isImage(file("image/heic", PHOTO))).toBe(false);
  expect(attachmentsHeight([file("image/heic", PHOTO)])).toBe(
    attachmentsHeight([file("text/plain")]),
  );
});

test("uses the original for formats that browsers support", () => {
  const avif = file("image/avif", PHOTO);

  expect(isImage(avif)).toBe(true);
  expect(largestImageUrl(avif, "/f")).toBe("/f");
  expect(thumbnailSources(file("image/avif", { ...PHOTO, ...SMALLER }), "/f").srcSet).toContain(
    "/f 3024w",
  );
});

test("previews the first page of a PDF that has a thumbnail", () => {
  const page = { width: 1280, height: 1810, ...SMALLER };

  expect(isDocument(file("application/pdf", page))).toBe(true);
  expect(isDocument(file("application/pdf"))).toBe(false);
  expect(attachmentsHeight([file("application/pdf", page)])).toBeLessThan(300);
});

test("offers an oversized image without thumbnails as a download", () => {
  const plan = { width: 30_000, height: 30_000 };

  expect(isImage(file("image/png", plan))).toBe(false);
  expect(isImage(file("image/png", { ...plan, ...SMALLER }))).toBe(true);
  expect(largestImageUrl(file("image/png", { ...plan, ...SMALLER }), "/f?k=1")).toBe(
    "/f?k=1&preview=1280",
  );
});

test("lays out several images in little more space than one", () => {
  const photo = file("image/jpeg", { ...PHOTO, ...SMALLER });
  const ten = Array.from({ length: 10 }, () => photo);

  expect(attachmentsHeight([photo, photo])).toBeLessThan(attachmentsHeight([photo]));
  expect(attachmentsHeight(ten)).toBeLessThan(2 * attachmentsHeight([photo]));
  expect(attachmentsHeight([...ten, file("text/plain")])).toBe(
    attachmentsHeight(ten) + attachmentsHeight([file("text/plain")]),
  );
});
