import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import languages from "../../../locales/languages.json";
import {
  CATALOG_DIRECTORY,
  compile,
  PLURAL_SUFFIX,
  placeholdersOf,
  pseudo,
  readCatalog,
  textsOf,
} from "../../build/texts/catalogs.ts";
import { findUsage } from "../../build/texts/usage.ts";
import { APP_ENTRY } from "../build/early.ts";

const tags = languages.map(({ tag }) => tag);
const english = readCatalog("en");
const sourceOf = (entry: string) => english[entry.replace(PLURAL_SUFFIX, "_other")];

test("each language has a canonical BCP 47 tag and a catalog", () => {
  expect(Intl.getCanonicalLocales(tags)).toEqual(tags);
  expect(readdirSync(CATALOG_DIRECTORY).sort()).toEqual(tags.map((tag) => `${tag}.json`).sort());
});

describe.each(tags)("the catalog %s", (tag) => {
  const catalog = readCatalog(tag);
  const entries = Object.entries(catalog).filter(([, text]) => text !== "");
  const rules = new Intl.PluralRules(tag);

  test("has only keys that English has", () => {
    expect(entries.filter(([entry]) => !sourceOf(entry))).toEqual([]);
  });

  test("has the placeholders of English, and no other braces", () => {
    for (const [entry, text] of entries) {
      // A form such as Arabic's dual can express the number in words.
      const implied = /_(zero|one|two)$/.test(entry) ? "{{count}}" : "";
      expect(placeholdersOf(implied + text), entry).toEqual(
        placeholdersOf(implied + sourceOf(entry)),
      );
      expect(text.replace(/\{\{\w+\}\}/g, ""), entry).not.toMatch(/[{}]/);
    }
  });

  test("has the CLDR plural forms for each text with a count", () => {
    const plurals = entries
      .filter(([entry, text]) => PLURAL_SUFFIX.test(entry) || text.includes("{{count}}"))
      .map(([entry]) => entry);
    const withForms = (forms: readonly string[]) =>
      plurals.flatMap((entry) =>
        forms.map((form) => `${entry.replace(PLURAL_SUFFIX, "")}_${form}`),
      );
    const ofIntegers = new Set(Array.from({ length: 200 }, (_, count) => rules.select(count)));
    const allowed = new Set(withForms(rules.resolvedOptions().pluralCategories));
    expect(
      withForms([...ofIntegers]).filter((entry) => !catalog[entry]),
      "missing",
    ).toEqual([]);
    expect(
      plurals.filter((entry) => !allowed.has(entry)),
      "unknown",
    ).toEqual([]);
  });

  test("keeps the commands and setting names of English", () => {
    const code = (text = "") => (text.match(/`[^`]+`/g) ?? []).sort();
    for (const [entry, text] of entries) {
      expect(code(text), entry).toEqual(code(sourceOf(entry)));
    }
  });
});

test("English and Japanese are complete", () => {
  expect(Object.entries(english).filter(([, text]) => text.trim() === "")).toEqual([]);
  const withoutJapanese = Object.entries(textsOf("ja"))
    .filter(([, text]) => !/[ぁ-んァ-ヶ一-龠、：]/.test(JSON.stringify(text)))
    .map(([key]) => key);
  expect(withoutJapanese).toEqual([
    "app.name",
    "ops.cpu",
    "server.missed.subject.request",
    "server.push.quote",
  ]);
});

test("the app uses each of its keys, and loads it with the code that needs it", () => {
  const keys = Object.keys(textsOf("en")).filter((key) => !/^(server|serviceWorker)\./.test(key));
  const usage = findUsage(APP_ENTRY, keys);
  const embedded = findUsage(join(import.meta.dirname, "../../packages/react/src/index"), keys);

  expect(keys.filter((key) => !usage.has(key) && !embedded.has(key))).toEqual([]);
  expect(usage.get("connection.offline")).toBe("initial");
  expect(usage.get("error.rate_limited")).toBe("initial");
  expect(usage.get("profile.language")).toBe("lazy");
  expect(usage.get("audit.none")).toBe("admin");
});

test("a missing or empty text falls back to English", () => {
  const source = { a: "A", b: "B", c: "C", n_one: "one", n_other: "{{count}} more" };
  expect(compile({ a: "Ą", b: "", n_few: "kilka" }, source, false)).toEqual({
    a: "Ą",
    b: "B",
    c: "C",
    n: { one: "one", other: "{count} more" },
  });
});

test("a Polish plural text needs no form for fractions, as Weblate writes it", () => {
  expect(compile({ n_one: "1", n_few: "2", n_many: "5" }, { n_other: "n" }, false)).toEqual({
    n: { one: "1", few: "2", other: "5" },
  });
});

test("a right-to-left text isolates names, but not links", () => {
  expect(compile({}, { a: "@{{handle}} {{url}}" }, true)).toEqual({
    a: "\u2068@{handle}\u2069 {url}",
  });
});

test("the pseudo-locale is 40% longer and keeps placeholders", () => {
  expect(pseudo("Mark it as read")).toHaveLength(21);
  expect(placeholdersOf(pseudo("{{name}} left {{room}}"))).toEqual(["name", "room"]);
});
