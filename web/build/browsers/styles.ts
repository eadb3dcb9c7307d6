import type { Identifier } from "@mdn/browser-compat-data";
import { browsersWithout, compatData, type Violation } from "./support.ts";

/** Finds unsupported properties, keywords, functions, selectors and at-rules in minified CSS. */
export function checkStyles(file: string, source: string): Violation[] {
  const { properties, selectors, types, "at-rules": atRules } = compatData().css;
  // Escapes in class names, strings and feature queries are not uses. Tailwind's `open:` variant
  // is a selector list in which browsers skip what they do not know.
  const css = source.replace(/\\.|"[^"]*"|@supports[^{]*|:is\(\[open\][^)]*\)/g, "_");
  const found = new Map<string, Violation>();
  const check = (feature: string, name: string, data: Identifier | undefined) => {
    const browsers = browsersWithout(data, (prefix) => css.includes(prefix + name));
    if (browsers.length > 0) {
      found.set(feature, { feature, file, browsers });
    }
  };
  for (const [, name = "", value = ""] of css.matchAll(/(?<=[{;])([\w-]+):([^;{}]*)(?=[;}])/g)) {
    // Other engines ignore a property with a vendor prefix.
    const property = name.startsWith("-") ? undefined : properties?.[name];
    check(name, name, property);
    for (const [, word = "", call] of value.matchAll(/([\w-]+)(\()?/g)) {
      if (call) {
        check(`${word}()`, word, types?.[word] ?? types?.["color"]?.[word]);
      } else if (!found.has(name)) {
        check(`${name}: ${word}`, word, property?.[word]);
      }
    }
  }
  for (const [prelude] of css.matchAll(/(?<=^|[{};])[^{};]+(?=\{)/g)) {
    for (const [feature, sign, name = ""] of prelude.matchAll(/(@|::?)([a-z][\w-]*)/g)) {
      check(feature, name, (sign === "@" ? atRules : selectors)?.[name]);
    }
  }
  return [...found.values()];
}
