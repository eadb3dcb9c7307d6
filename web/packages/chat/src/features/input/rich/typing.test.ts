import { describe, expect, test } from "vitest";
import { TestEditor } from "../../../../test/editor";
import { type Format, toggleFormat } from "./editing/formats";
import { hrefOf } from "./editing/links";

const list = (tag: string, ...items: string[]) =>
  `<${tag}>${items.map((item) => `<li><p>${item}</p></li>`).join("")}</${tag}>`;

describe("typed Markdown", () => {
  test.each([
    ["a **b** c", "<p>a <strong>b</strong> c</p>"],
    ["_a_ ~~b~~ `c`.", "<p><em>a</em> <s>b</s> <code>c</code>.</p>"],
    ["***a*** b", "<p><em><strong>a</strong></em> b</p>"],
    ["これは**大事**です", "<p>これは<strong>大事</strong>です</p>"],
    ["[a](https://example.com/) b", "<p><a>a</a> b</p>"],
    ["see https://example.com/a_b_ now", "<p>see <a>https://example.com/a_b_</a> now</p>"],
    ["> a", "<blockquote><p>a</p></blockquote>"],
    ["hi @ann and @anna!", "<p>hi {@Ann Lee} and {@Anna Berg}!</p>"],
    ["@ann", "<p>@ann</p>"],
    ["`@ann `", "<p><code>@ann </code></p>"],
    ["- a", "<p>- a</p>"],
    ["- a\nb", list("ul", "a", "b"), "- a\n- b"],
    ["- a\n- b\n\nc", `${list("ul", "a", "b")}<p>c</p>`, "- a\n- b\nc"],
    ["9) a\nb", list("ol", "a", "b"), "9) a\n10) b"],
    ["1. a\n⇥b\nc", `<ol><li><p>a</p>${list("ol", "b", "c")}</li></ol>`, "1. a\n   1. b\n   2. c"],
    ["> a\n> b\n\nc", "<blockquote><p>a</p><p>b</p></blockquote><p>c</p>", "> a\n> b\nc"],
    [
      "```js\n**a**\n\nb\n```c",
      "<pre><code>**a**\n\nb</code></pre><p>c</p>",
      "```js\n**a**\n\nb\n```\nc",
    ],
    ["```\na\n\n\nb", "<pre><code>a</code></pre><p>b</p>", "```\na\n```\nb"],
    [
      "| a | b |\n| --- | --: |\n| 1 | 2 |",
      "<table><tr><td><p>a</p></td><td><p>b</p></td></tr><tr><td><p>1</p></td><td><p>2</p></td></tr></table>",
    ],
  ])("%j", (keys, html, text = keys) => {
    const typed = new TestEditor().type(keys);
    expect([typed.html, typed.text]).toEqual([html, text]);
  });

  test("continues a checklist", () => {
    expect(new TestEditor().type("- [x] a\nb").text).toBe("- [x] a\n- [ ] b");
  });

  test.each([
    ["**a**⌫ b", "<p>**a** b</p>", "\\*\\*a\\*\\* b"],
    ["*a* `b`⌫", "<p><em>a</em> `b`</p>", "*a* \\`b\\`"],
    ["[a](https://example.com/a-b)⌫", "<p>[a](<a>https://example.com/a-b</a>)</p>", undefined],
    ["> a⌫b", "<p>&gt; ab</p>", "\\> ab"],
    ["- a\n⌫b", "<p>- a</p><p>b</p>", "- a\nb"],
    ["```js\n⌫", "<p>```js</p>", "```js"],
    ["@ann ⌫e", "<p>@anne</p>", "@anne"],
    ["\\*a\\*⌫", "<p>\\*a\\</p>", "\\*a\\"],
    ["**a** b⌫⌫⌫", "<p></p>", ""],
  ])("Backspace reverts only a conversion: %j", (keys, html, text) => {
    const typed = new TestEditor().type(keys);
    expect(typed.html).toBe(html);
    expect(typed.text).toBe(text ?? typed.text);
    expect(new TestEditor(typed.text).html).toBe(html);
  });

  test.each([
    ["hello", false],
    ["12. Dezember", false],
    ["> a", false],
    ["use ``` for code", false],
    ["```\na\n```", false],
    ["- a", true],
    ["1. a\nb", true],
    ["```js", true],
    ["```\na", true],
    ["```a(", true],
  ])("after %j, Enter continues the block: %s", (keys, continues) => {
    expect(new TestEditor().type(keys).editor.usesKey("Enter")).toBe(continues);
  });

  test("Enter and Tab move through a table, and an empty row ends it", () => {
    const typed = new TestEditor("a | b\n-|-").type("\n1⇥2\n\nend");
    expect(typed.text).toBe("| a | b |\n| --- | --- |\n| 1 | 2 |\n\nend");
  });
});

test.each<[Format, string, string, string]>([
  ["bold", "a b c", "b", "a **b** c"],
  ["bold", "これは大事です", "大事", "これは**大事**です"],
  ["italic", "これは大事です", "大事", "これは *大事*です"],
  ["italic", "unbelievable", "believ", "un *believ* able"],
  ["italic", "a 1 b", "1", "a _1_ b"],
  ["bold", "a, b", "a, ", "**a,** b"],
  ["bold", "**a b**", "b", "**a** b"],
  ["code", "it is", "t", "i``t`` is"],
  ["code", "a`b", "a`b", "``a`b``"],
  ["codeBlock", "a\nb", "b", "a\n```\nb\n```"],
  ["codeBlock", "- a\n- b\n- c", "c", "- a\n- b\n```\nc\n```"],
  ["codeBlock", "```\n*a*\n```", "a", "\\*a\\*"],
  ["quote", "- a\n- b", "a", "> - a\n> - b"],
  ["quote", "> a", "a", "a"],
  ["numbers", "- a\n- b", "a", "1. a\n2. b"],
  ["checklist", "a", "a", "- [ ] a"],
  ["bullets", "a", "a", "- a"],
  ["bullets", "- a\n- b\n- c", "c", "- a\n- b\nc"],
])("%s in %j on %j gives %j", (format, text, selected, expected) => {
  const typed = new TestEditor(text).select(selected);
  typed.editor.run(toggleFormat(format));
  expect(typed.text).toBe(expected);
});

test("emphasis continues after a comma, and the text after it is plain", () => {
  const typed = new TestEditor();
  typed.editor.run(toggleFormat("italic"));
  typed.type("well, yes ").editor.run(toggleFormat("italic"));
  expect(typed.type("ok").text).toBe("*well, yes* ok");
});

test.each([
  ["example.com/a", "https://example.com/a"],
  ["wiki:8080/a", "https://wiki:8080/a"],
  ["ann@example.com", "mailto:ann@example.com"],
  ["javascript:alert(1)", null],
  ["two words", null],
  ["", null],
])("the link address %j is %j", (address, href) => {
  expect(hrefOf(address)).toBe(href);
});
