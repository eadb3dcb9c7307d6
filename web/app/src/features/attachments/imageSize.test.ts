import type { Attachment } from "@kodama/client";
import { expect, test } from "vitest";
import { heightOf, isDocument, isPicture } from "./imageSize";
import { largest, sources } from "./imageSources";

function file(contentType: string, more: Partial<Attachment> = {}): Attachment {
  return { fileId: "1", name: "x", contentType, size: 9, ...more };
}

const PHOTO = { width: 3024, height: 4032 };
const SMALLER = { preview: [360, 1280] };

test("should show a photograph of an iPhone by its smaller pictures only", () => {
  const heic = file("image/heic", { ...PHOTO, ...SMALLER });

  expect(isPicture(heic)).toBe(true);
  expect(largest(heic, "/f?key=k")).toBe("/f?key=k&preview=1280");
  expect(sources(heic, "/f?key=k").srcSet).toBe(
    "/f?key=k&preview=360 360w, /f?key=k&preview=1280 1280w",
  );
  expect(isPicture(file("image/heic", PHOTO))).toBe(false);
  expect(heightOf([file("image/heic", PHOTO)])).toBe(heightOf([file("text/plain")]));
});

test("should leave other pictures to the browser", () => {
  const avif = file("image/avif", PHOTO);

  expect(isPicture(avif)).toBe(true);
  expect(largest(avif, "/f")).toBe("/f");
  expect(sources(file("image/avif", { ...PHOTO, ...SMALLER }), "/f").srcSet).toContain("/f 3024w");
});

test("should show the beginning of a document that has a page to show", () => {
  const page = { width: 1280, height: 1810, ...SMALLER };

  expect(isDocument(file("application/pdf", page))).toBe(true);
  expect(isDocument(file("application/pdf"))).toBe(false);
  expect(heightOf([file("application/pdf", page)])).toBeLessThan(300);
});

test("should offer what no browser can show for saving", () => {
  const plan = { width: 30_000, height: 30_000 };

  expect(isPicture(file("image/png", plan))).toBe(false);
  expect(isPicture(file("image/png", { ...plan, ...SMALLER }))).toBe(true);
  expect(largest(file("image/png", { ...plan, ...SMALLER }), "/f?k=1")).toBe("/f?k=1&preview=1280");
});

test("should have several pictures take little more room than one", () => {
  const photo = file("image/jpeg", { ...PHOTO, ...SMALLER });
  const ten = Array.from({ length: 10 }, () => photo);

  expect(heightOf([photo, photo])).toBeLessThan(heightOf([photo]));
  expect(heightOf(ten)).toBeLessThan(2 * heightOf([photo]));
  expect(heightOf([...ten, file("text/plain")])).toBe(
    heightOf(ten) + heightOf([file("text/plain")]),
  );
});
