import { expect, test } from "vitest";
import { parse, plainText } from "../../../markdown/parse";
import { type Format, toggleFormat } from "./formats";

/** ‹ and › mark the selection. */
function toggle(marked: string, format: Format): string {
  const { text, from, to } = toggleFormat(
    {
      text: marked.replace(/[‹›]/g, ""),
      from: marked.indexOf("‹"),
      to: marked.indexOf("›") - 1,
    },
    format,
  );
  return `${text.slice(0, from)}‹${text.slice(from, to)}›${text.slice(to)}`;
}

test.each<[Format, string, string]>([
  ["bold", "a ‹b› c", "a **‹b›** c"],
  ["bold", "‹›", "**‹›**"],
  ["bold", "これは‹大事›です", "これは**‹大事›**です"],
  ["italic", "山田 ‹太郎›です", "山田 *‹太郎›*です"],
  ["italic", "**‹a›**", "***‹a›***"],
  ["bold", "- ‹a\n- b›", "- **‹a**\n- **b›**"],
  ["code", "run ‹ls›", "run `‹ls›`"],
  ["code", "‹›", "`‹›`"],
  ["codeBlock", "‹a\nb›", "```\n‹a\nb›\n```"],
  ["quote", "‹a\nb\n›c", "> ‹a\n> b\n›c"],
  ["numbers", "1. a\n‹b\nc›", "1. a\n2. ‹b\n3. c›"],
  ["checklist", "a\n‹›", "a\n- [ ] ‹›"],
  ["bullets", "> a‹›", "> - a‹›"],
])("%s turns %j into %j and back", (format, plain, formatted) => {
  expect(toggle(plain, format)).toBe(formatted);
  expect(toggle(formatted, format)).toBe(plain);
});

test.each<[Format, string, string]>([
  ["italic", "これは‹大事›です", "これは *‹大事›*です"],
  ["strike", "これは‹›", "これは ~~‹›~~"],
  ["bold", "‹ a, ›b", " **‹a›**, b"],
  ["bold", "**a‹›**", "**a**‹›"],
  ["bold", "**a ‹›**", "**a** ‹›"],
  ["bold", "‹**a** b›", "**‹a b›**"],
  ["strike", "‹**a** b›", "~~‹**a** b›~~"],
  ["bold", "`a ‹b› c`", "`a ‹b› c`"],
  ["code", "‹a`b›", "`` ‹a`b› ``"],
  ["code", "`a‹›`", "`a`‹›"],
  ["codeBlock", "```\n‹a›\nb", "```\n```\n‹a›\n```\nb"],
  ["codeBlock", "a‹b›c", "a\n```\n‹b›\n```\nc"],
  ["checklist", "‹- [x] a\n- b›", "‹- [x] a\n- [ ] b›"],
  ["link", "‹docs›", "[docs](‹https://›)"],
  ["link", "‹https://example.com›", "[‹›](https://example.com)"],
])("%s turns %j into %j", (format, before, after) => {
  expect(toggle(before, format)).toBe(after);
});

test.each([
  ["bold", "strong"],
  ["italic", "emphasis"],
  ["strike", "strike"],
] as const)("%s renders and can be removed for every selection of a sentence", (format, kind) => {
  const text = "明日は3時、「API」を確認。ok (重要) go";
  for (let from = 0; from < text.length; from++) {
    for (let to = from + 1; to <= text.length; to++) {
      const result = toggleFormat({ text, from, to }, format);
      expect(plainText(result.text).replace(/\s/g, "")).toBe(text.replace(/\s/g, ""));
      expect(result.text.replace(/[*_~ ]/g, "")).toBe(text.replaceAll(" ", ""));
      expect(toggleFormat(result, format).text).toBe(result.text.replace(/[*_~]/g, ""));
      if (/^[^()]*[\p{L}\d][^()]*$/u.test(text.slice(from, to))) {
        expect(JSON.stringify(parse(result.text)), result.text).toContain(kind);
      }
    }
  }
});
