import { afterEach, expect, test, vi } from "vitest";
import { dates } from "./dates";
import { translator } from "./i18n";

afterEach(() => vi.unstubAllGlobals());

const US = ["12/26/2026", "9:05 AM", "December 26, 2026"];
const GB = ["26/12/2026", "09:05", "26 December 2026"];
const JAPAN = ["2026/12/26", "09:05", "2026年12月26日"];

test.each([
  ["en", "en-US", US],
  ["en", "en", US],
  ["en", "en-US@posix", US],
  ["en", "en-GB", GB],
  ["en", "ja-JP", GB],
  ["en", "de-DE", GB],
  ["ja", "ja-JP", JAPAN],
  ["ja", "en-US", JAPAN],
] as const)("formats dates for the app in %s and a browser in %s", (app, language, expected) => {
  vi.stubGlobal("navigator", { language });
  const format = dates(app, translator(app));
  const at = new Date(2026, 11, 26, 9, 5);

  const shown = [format.brief(at, new Date(2027, 5, 1)), format.time(at), format.date(at)];

  expect(shown.map((text) => text.replace(/\s/gu, " "))).toEqual(expected);
});
