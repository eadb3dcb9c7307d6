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
  ["zh-Hans", "zh-CN", JAPAN],
  ["zh-Hant", "zh-TW", ["2026/12/26", "上午9:05", "2026年12月26日"]],
  ["ko", "ko-KR", ["2026. 12. 26.", expect.stringMatching(/^(오전|AM) 9:05$/), "2026년 12월 26일"]],
  ["vi", "vi", ["26/12/2026", "09:05", "26 tháng 12, 2026"]],
  ["es", "es-ES", ["26/12/2026", "9:05", "26 de diciembre de 2026"]],
  ["fr", "en-US", ["26/12/2026", "09:05", "26 décembre 2026"]],
  ["fr", "fr-CA", ["2026-12-26", "09 h 05", "26 décembre 2026"]],
  ["de", "en-US", ["26.12.2026", "09:05", "26. Dezember 2026"]],
  ["pt-BR", "pt-BR", ["26/12/2026", "09:05", "26 de dezembro de 2026"]],
  ["pl", "pl", ["26.12.2026", "09:05", "26 grudnia 2026"]],
  ["ar", "ar-SA", ["26\u200f/12\u200f/2026", "9:05 ص", "26 ديسمبر 2026"]],
] as const)("formats dates for the app in %s and a browser in %s", (app, language, expected) => {
  vi.stubGlobal("navigator", { language });
  const format = dates(app, translator(app));
  const at = new Date(2026, 11, 26, 9, 5);

  const shown = [format.brief(at, new Date(2027, 5, 1)), format.time(at), format.date(at)];

  expect(shown.map((text) => text.replace(/\s/gu, " "))).toEqual(expected);
});
