import { render, screen } from "@testing-library/react";
import { expect, test } from "vitest";

test("a cached style follows changes of the element and its ancestors", () => {
  const { container } = render(<p>Text</p>);
  const text = screen.getByText("Text");
  expect(getComputedStyle(text)).toBe(window.getComputedStyle(text));
  expect(getComputedStyle(text)).toMatchObject({ display: "block", visibility: "visible" });

  container.style.visibility = "hidden";
  expect(getComputedStyle(text).visibility).toBe("hidden");
  text.style.display = "none";
  expect(getComputedStyle(text).display).toBe("none");
});
