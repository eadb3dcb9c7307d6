import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { dates, daysBetween } from "./dates";
import { en as first } from "./en";
import { enAdmin } from "./enAdmin";
import { enLazy } from "./enLazy";
import { browserLanguage, translator } from "./i18n";
import { ja as firstInJapanese } from "./ja";
import { jaAdmin } from "./jaAdmin";
import { jaLazy } from "./jaLazy";

const en = { ...first, ...enLazy, ...enAdmin };
const ja = { ...firstInJapanese, ...jaLazy, ...jaAdmin };

type Entry = string | { readonly one?: string; readonly other: string };

const marks = (entry: Entry): string[] =>
  [...new Set((typeof entry === "string" ? entry : entry.other).match(/\{\w+\}/g))].sort();

describe("the dictionaries", () => {
  it("have the same keys", () => {
    expect(Object.keys(firstInJapanese).sort()).toEqual(Object.keys(first).sort());
    expect(Object.keys(jaLazy).sort()).toEqual(Object.keys(enLazy).sort());
    expect(Object.keys(first).filter((key) => key in enLazy)).toEqual([]);
  });

  it("include each feature's texts, and no key twice", () => {
    const modules = import.meta.glob<object>("../**/texts/en*.ts", {
      eager: true,
      import: "texts",
    });
    const keys = Object.values(modules).flatMap((texts) => Object.keys(texts));
    expect(keys.sort()).toEqual(Object.keys(en).sort());
  });

  it("keep the administration texts out of other features, which do not load them", () => {
    const root = join(import.meta.dirname, "..");
    const used = readdirSync(root, { recursive: true, encoding: "utf8" })
      .filter(
        (file) =>
          /(?<!\.test)\.tsx?$/.test(file) &&
          !/texts.(en|ja)Admin|^features.(admin|importexport|compliance.LegalHold|integrations.bots.(Bots|BotDialog|BotFields|ManifestDialog|botSecrets))/.test(
            file,
          ),
      )
      .flatMap((file) => readFileSync(join(root, file), "utf8").match(/(?<=")[\w.]+(?=")/g) ?? []);
    expect(used).toContain("app.name");
    expect(used.filter((key) => Object.hasOwn(enAdmin, key))).toEqual([]);
  });

  it("use the same placeholders", () => {
    for (const [key, entry] of Object.entries(en)) {
      expect(marks(ja[key as keyof typeof ja]), key).toEqual(marks(entry));
    }
  });

  it("have no empty text", () => {
    for (const entry of [...Object.values(en), ...Object.values(ja)] as Entry[]) {
      const forms = typeof entry === "string" ? [entry] : Object.values(entry);
      expect(forms.every((form) => form.trim() !== "")).toBe(true);
    }
  });

  it("are fully translated into Japanese", () => {
    const sameInBoth = new Set(["app.name", "ops.cpu"]);
    for (const [key, entry] of Object.entries(ja)) {
      const text = typeof entry === "string" ? entry : entry.other;
      expect(sameInBoth.has(key) || /[ぁ-んァ-ヶ一-龠、：]/.test(text), key).toBe(true);
    }
  });
});

describe("translator", () => {
  it("selects the plural form", () => {
    expect(translator("en")("room.members", { count: 1 })).toBe("1 member");
    expect(translator("en")("room.members", { count: 1234 })).toBe("1,234 members");
    expect(translator("ja")("room.members", { count: 1 })).toBe("メンバー1人");
  });

  it("does not interpret interpolated values", () => {
    expect(translator("en")("typing.one", { name: "{name} $& $1" })).toBe("{name} $& $1 is typing");
  });
});

describe("browserLanguage", () => {
  it("picks the first supported language", () => {
    expect(browserLanguage(["fr-FR", "ja-JP", "en"])).toBe("ja");
    expect(browserLanguage(["en-US", "ja"])).toBe("en");
    expect(browserLanguage(["de"])).toBe("en");
  });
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
