import { afterEach, describe, expect, it } from "vitest";
import { dates, daysBetween } from "./dates";
import { createTranslator } from "./format";
import { chooseLanguage, translator, useLanguage } from "./i18n";
import { LANGUAGE_KEY, matchLanguage } from "./languages";

afterEach(() => chooseLanguage(null));

it("keeps the last chosen language if an earlier one loads later", async () => {
  await Promise.all([chooseLanguage("vi"), chooseLanguage("ja")]);

  expect(useLanguage.getState().language).toBe("ja");
  expect(localStorage.getItem(LANGUAGE_KEY)).toBe("ja");
});

describe("translator", () => {
  it.each([
    ["pl", "many one few few many few many"],
    ["ar", "zero one two few many many other"],
    ["fr", "one one other other other other other"],
  ] as const)("follows the CLDR plural rules of %s", (language, expected) => {
    const forms = Object.fromEntries(
      ["zero", "one", "two", "few", "many", "other"].map((form) => [form, form]),
    );
    const t = createTranslator(language, { "room.members": forms });
    expect([0, 1, 2, 3, 12, 22, 100].map((count) => t("room.members", { count })).join(" ")).toBe(
      expected,
    );
  });

  it("selects the plural form", () => {
    expect(translator("en")("room.members", { count: 1 })).toBe("1 member");
    expect(translator("en")("room.members", { count: 1234 })).toBe("1,234 members");
    expect(translator("ja")("room.members", { count: 1 })).toBe("メンバー1人");
  });

  it("does not interpret interpolated values", () => {
    expect(translator("en")("typing.one", { name: "{name} $& $1" })).toBe("{name} $& $1 is typing");
  });
});

it.each([
  ["tlh ja-JP en", "ja"],
  ["en-US ja", "en"],
  ["tlh", "en"],
  ["DE-at", "de"],
  ["zh", "zh-Hans"],
  ["zh-CN", "zh-Hans"],
  ["zh-HK", "zh-Hant"],
  ["zh-Hans-HK", "zh-Hans"],
  ["zh-Hant-CN", "zh-Hant"],
  ["pt-PT", "pt-BR"],
  ["kok", "en"],
  ["constructor - ko", "ko"],
])("matches the tags %s to %s", (tags, expected) => {
  expect(matchLanguage(...tags.split(" "))).toBe(expected);
});

describe("dates", () => {
  const now = new Date(2026, 2, 10, 12, 0);

  it("counts local calendar days", () => {
    expect(daysBetween(new Date(2026, 2, 9, 23, 59), now)).toBe(1);
    expect(daysBetween(new Date(2026, 2, 10, 0, 0), now)).toBe(0);
  });

  it("formats day labels for each language", () => {
    const inEnglish = dates("en", translator("en"));
    expect(inEnglish.day(now, now)).toBe("Today");
    expect(inEnglish.separator(now, now)).toBe("Today, Tuesday 10 March");
    expect(inEnglish.separator(new Date(2026, 2, 9), now)).toBe("Yesterday");
    expect(inEnglish.brief(new Date(2026, 2, 9), now)).toBe("Yesterday");
    expect(inEnglish.brief(new Date(2026, 2, 10, 9, 5), now)).toBe("09:05");
    const inJapanese = dates("ja", translator("ja"));
    expect(inJapanese.separator(now, now)).toBe("今日 3月10日(火)");
    expect(inJapanese.day(new Date(2025, 11, 31), now)).toBe("2025年12月31日(水)");
  });
});
