import { expect, test } from "vitest";
import { manualPages } from "../build/manual";

test("every link of the published user guide leads to one of its pages and headings", () => {
  const pages = manualPages();
  const broken = [...pages].flatMap(([name, html]) =>
    [...html.matchAll(/<a href="(?!https?:)([^"#]*)#?([^"]*)"/g)]
      .filter(
        ([, page, anchor]) => !pages.get(page || name)?.includes(anchor ? `id="${anchor}"` : "<h1"),
      )
      .map(([link]) => `${name}: ${link}`),
  );
  expect(pages.get("getting-started.html")).toContain("<table>");
  expect(broken).toEqual([]);
});
