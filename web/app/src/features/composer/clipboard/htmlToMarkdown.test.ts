import { expect, test } from "vitest";
import { htmlToMarkdown } from "./htmlToMarkdown";

const docsText = (text: string, style = "") =>
  `<span style="font-size:11pt;font-family:Arial,sans-serif;font-weight:400;font-style:normal;text-decoration:none;white-space:pre;white-space:pre-wrap;${style}">${text}</span>`;
const docsLine = (html: string) =>
  `<p dir="ltr" style="line-height:1.38;margin-top:0pt;margin-bottom:0pt;">${html}</p>`;
const docsItem = (text: string) =>
  `<li dir="ltr" style="list-style-type:disc;white-space:pre;">${docsLine(docsText(text))}</li>`;
const docs = (...parts: string[]) =>
  `<meta charset="utf-8"><b style="font-weight:normal;" id="docs-internal-guid-1">${parts.join("")}</b><br class="Apple-interchange-newline">`;
const wordItem = (level: number, marker: string, text: string) =>
  `<p class=MsoListParagraph style='text-indent:-.25in;mso-list:\r\nl0 level${level} lfo1'><![if !supportLists]><span\r\nstyle='font-family:"Courier New"'><span style='mso-list:Ignore'>${marker}<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;\r\n</span></span></span><![endif]>${text}<o:p></o:p></p>\r\n\r\n`;

test("converts Google Docs", () => {
  const html = docs(
    docsLine(
      `${docsText("Read ", "font-weight:700")}<a href="https://example.com/p">${docsText("the ")}${docsText("plan")}</a>`,
    ),
    "<br />",
    `<ul>${docsItem("rake")}<ul>${docsItem("wide")}</ul>${docsItem("hoe")}</ul>`,
  );
  expect(htmlToMarkdown(html)).toBe(
    "**Read** [the plan](https://example.com/p)\n\n- rake\n    - wide\n- hoe",
  );
});

test("converts Word", () => {
  const html = `<html><head><style><!-- p.MsoNormal {margin:0} --></style></head><body><!--StartFragment-->
    <p class=MsoNormal>Due\r\non <b>Fri</b><b>day</b><o:p></o:p></p><p class=MsoNormal><o:p>&nbsp;</o:p></p>
    ${wordItem(1, "1.", "Dig")}${wordItem(2, "o", "deep")}${wordItem(1, "2.", "Sow")}<!--EndFragment--></body></html>`;
  expect(htmlToMarkdown(html)).toBe("Due on **Friday**\n\n1. Dig\n    - deep\n2. Sow");
});

test.each([
  [
    "<h2>Plan</h2><p>a_b 2*3</p><p><i>new</i> <s>old</s> <b><i>both</i></b></p>",
    "**Plan**\na_b 2*3\n\n*new* ~~old~~ ***both***",
  ],
  ["締切は<b>金曜日</b>です", "締切は**金曜日**です"],
  ["un<i>believ</i>able", "unbelievable"],
  [
    '<b><a href="https://example.com/A_(b)">A [1] ]</a></b>',
    "**[A [1] )](https://example.com/A_%28b%29)**",
  ],
  [
    'Run <code>a`b</code><pre><code class="language-js">if (a)\n  b()</code></pre>',
    "Run `` a`b ``\n```js\nif (a)\n  b()\n```",
  ],
  ["<blockquote>a<br>b</blockquote><script>c</script>", "> a\n> b"],
  [
    '<ol start="3"><li>a<ul><li><input type="checkbox" checked> b</ul><li>c</ol>',
    "3. a\n    - [x] b\n4. c",
  ],
  ["<table><tr><th>a<th>b<tr><td>c|d<td>e</table>", "| a | b |\n| --- | --- |\n| c\\|d | e |"],
])("converts %s", (html, markdown) => {
  expect(htmlToMarkdown(html)).toBe(markdown);
});

test.each([
  ["unformatted text", docs(docsLine(docsText("a")), docsLine(docsText("b")))],
  ["a copied message", "<div data-as-typed>Hello <b>@Mei Sato</b></div>"],
  ["words from a heading", '<span style="font-weight: 700;">Plan</span>'],
  [
    "VS Code",
    `<div style="font-family: Consolas, 'Courier New', monospace;white-space: pre;"><div><span style="font-style: italic;">if</span> a</div></div>`,
  ],
  [
    "IntelliJ",
    `<div><pre style="font-family:'JetBrains Mono',monospace;"><span style="font-weight:bold;">if</span>&#32;a<br></pre></div>`,
  ],
  ["a link that shows its URL", 'See <a href="https://example.com/">https://example.com</a>'],
  ["unsafe and relative links", '<a href="javascript:void 0">a</a> <a href="/b">b</a>'],
])("leaves %s as plain text", (_, html) => {
  expect(htmlToMarkdown(html)).toBeUndefined();
});
