import { render, screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { safeHref } from "./links";
import { Markdown } from "./Markdown";
import { parse, plainText } from "./parse";

function html(source: string): string {
  const { container } = render(<Markdown source={source} />);
  return (container.firstElementChild?.innerHTML ?? "").replace(/ (class|translate)="[^"]*"/g, "");
}

// Message text may be a bare text node next to elements, so exempt it from the test setup's check
// for those.
beforeEach(() => document.body.toggleAttribute("data-prose", true));
afterEach(() => document.body.toggleAttribute("data-prose", false));

describe("safety", () => {
  it("renders HTML as text", () => {
    const { container } = render(
      <Markdown source={'<img src=x onerror="alert(1)"> <script>alert(1)</script> &lt;'} />,
    );
    expect(container.querySelector("img, script")).toBeNull();
    expect(container.textContent).toBe(
      '<img src=x onerror="alert(1)"> <script>alert(1)</script> &lt;',
    );
  });

  it.each([
    "[x](javascript:alert(1))",
    "[x](JaVaScRiPt:alert(1))",
    "[x](java\tscript:alert(1))",
    "[x](data:text/html,<script>alert(1)</script>)",
    "[x](vbscript:msgbox)",
    "[x](file:///etc/passwd)",
    "[x](//evil.example/)",
    "[x](blob:abc)",
    "javascript:alert(1)",
  ])("does not link %s", (source) => {
    render(<Markdown source={source} />);
    expect(screen.queryByRole("link")).toBeNull();
  });

  it("accepts only known URL schemes", () => {
    expect(safeHref("https://example.com/")).toBe("https://example.com/");
    expect(safeHref("mailto:a@example.com")).toBe("mailto:a@example.com");
    expect(safeHref("ftp://example.com")).toBeNull();
    expect(safeHref("java\nscript:alert(1)")).toBeNull();
  });

  it("sends no referrer to linked pages", () => {
    render(<Markdown source="[docs](https://example.com/a)" />);
    const link = screen.getByRole("link", { name: "docs" });
    expect(link).toHaveAttribute("rel", expect.stringContaining("noopener"));
    expect(link).toHaveAttribute("rel", expect.stringContaining("noreferrer"));
    expect(link).toHaveAttribute("target", "_blank");
    expect(link).toHaveAttribute("title", "https://example.com/a");
  });

  it.each([
    ..."*|**|_|`|[|[a](|> |~~|***|*a |*a_ |- |- a\n|\\|\\*|\t|\n|>|```\n|`a|``a`|https://a.b/(".split(
      "|",
    ),
    "a|b\n-|-\n",
  ])("parses 4000 repetitions of %j quickly", { tags: "long" }, (piece) => {
    const source = piece.repeat(4000);
    const start = performance.now();
    parse(source);
    expect(performance.now() - start).toBeLessThan(500);
  });
});

describe("supported syntax", () => {
  it.each([
    ["**bold** and *italic*", "<p><strong>bold</strong> and <em>italic</em></p>"],
    ["これは**大事**です", "<p>これは<strong>大事</strong>です</p>"],
    ["**「確認」**をお願いします", "<p><strong>「確認」</strong>をお願いします</p>"],
    ["明日は**10:00**からです", "<p>明日は<strong>10:00</strong>からです</p>"],
    ["이것은 **중요**합니다", "<p>이것은 <strong>중요</strong>합니다</p>"],
    ["هذا **مهم** جدا", "<p>هذا <strong>مهم</strong> جدا</p>"],
    ["~~old~~ new", "<p><s>old</s> new</p>"],
    ["a `b * c *` d", "<p>a <code>b * c *</code> d</p>"],
    ["snake_case_name", "<p>snake_case_name</p>"],
    ["2 * 3 * 4", "<p>2 * 3 * 4</p>"],
    ["**not closed", "<p>**not closed</p>"],
    ["one\ntwo", "<p>one<br>two</p>"],
    ["> quoted\n> more", "<blockquote><p>quoted<br>more</p></blockquote>"],
    ["- a\n- b", "<ul><li>a</li><li>b</li></ul>"],
    ["3. a\n4. b", '<ol start="3"><li>a</li><li>b</li></ol>'],
    ["\\*plain\\*", "<p>*plain*</p>"],
    [
      "**bold with `code` and *more***",
      "<p><strong>bold with <code>code</code> and <em>more</em></strong></p>",
    ],
    ["# no heading", "<p># no heading</p>"],
  ])("%j", (source, expected) => {
    expect(html(source)).toBe(expected);
  });

  it("keeps code verbatim", () => {
    const [block] = parse("```java\nint a = b * c;\n  **no**\n```");
    expect(block).toEqual({ kind: "code", language: "java", text: "int a = b * c;\n  **no**" });
  });

  it("treats an unclosed fence as text", () => {
    expect(parse("```\nabc")[0]?.kind).toBe("paragraph");
  });

  it.each([
    ["see https://example.com/a.", "https://example.com/a"],
    ["(https://example.com/a_(b))", "https://example.com/a_(b)"],
    ["https://example.com/日本語。次の文", "https://example.com/日本語"],
    ["詳細はhttps://example.com/x、または", "https://example.com/x"],
    ["「https://example.com/」です", "https://example.com/"],
    ["**https://example.com/**", "https://example.com/"],
    ["https://example.comです", "https://example.com"],
    ["https://日本語.jpです", "https://日本語.jp"],
    ["https://example.com:8080で動きます", "https://example.com:8080"],
    ["https://example.com/aを見て", "https://example.com/a"],
    ["https://example.com/a見てください", "https://example.com/a"],
    ["https://example.com/?q=東京タワー&x=1です", "https://example.com/?q=東京タワー&x=1"],
    ["https://example.com/wiki/日本語を参照", "https://example.com/wiki/日本語"],
    ["https://example.com/wiki/ひらがな", "https://example.com/wiki/ひらがな"],
    ["https://example.com/wiki/桜_(植物)", "https://example.com/wiki/桜_(植物)"],
    ["(https://example.com/資料)です", "https://example.com/資料"],
    ["https://example.com/2026年度資料.pdfを開く", "https://example.com/2026年度資料.pdf"],
    ["https://example.com에서 봐요", "https://example.com"],
    ["看https://example.com/a吧", "https://example.com/a"],
    ["https://example.com/it's", "https://example.com/it's"],
    ["'https://example.com/a'", "https://example.com/a"],
    ["<https://example.com/a>", "https://example.com/a"],
  ])("finds the link in %j", (source, address) => {
    render(<Markdown source={source} />);
    const link = screen.getByRole("link");
    expect(link.textContent).toBe(address);
    expect(link).toHaveAttribute("href", new URL(address).href);
  });
});

describe("plainText", () => {
  it("returns one line without Markdown syntax", () => {
    expect(plainText("**a** [b](https://example.com)\n> c\n```\nd\n```")).toBe("a b c d");
  });
});
