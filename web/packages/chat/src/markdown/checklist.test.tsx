import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Markdown } from "./Markdown";
import { plainText } from "./parse";

beforeEach(() => document.body.toggleAttribute("data-prose", true));
afterEach(() => document.body.toggleAttribute("data-prose", false));

const box = () => screen.getByRole("checkbox", { name: "milk" });

test.each([
  "- [?] milk",
  "🎉 list\r\n- [x] tea\r\n- [?] **milk**",
  "> 1. [?] milk",
  "- [ ] tea\n  - [?] [milk](https://example.com)",
  "```\n- [ ] milk\n```\n* [?] milk",
  `- [?] milk${"\n- [ ] tea".repeat(30)}`,
])("toggles one item and keeps the focus in %j", async (template) => {
  const onCheck = vi.fn();
  const text = (mark: string) => template.replace("?", mark);
  const view = render(<Markdown source={text(" ")} onCheck={onCheck} />);
  await userEvent.click(box());
  view.rerender(<Markdown source={text("x")} onCheck={onCheck} />);
  expect(box()).toBeChecked();
  await userEvent.keyboard(" ");
  expect(onCheck.mock.calls).toEqual(["x", " "].map((mark) => [text(mark).replaceAll("\r", "")]));
});

test("is read-only without a callback", async () => {
  render(<Markdown source="- [X] milk" />);
  await userEvent.click(box());
  expect(box()).toBeChecked();
  expect(box()).toHaveAttribute("aria-disabled", "true");
});

test.each(["[ ] a", "- [ ]", "- [x]a", "- [y] a", "- a [ ] b"])("%j is not a checklist", (text) => {
  expect(plainText(text)).toBe(text);
});

test("shows the state in previews", () => {
  expect(plainText("- [x] tea\n- [ ] milk")).toBe("☑ tea ☐ milk");
});
