import { createEvent, fireEvent, render, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { Dialog } from "./Dialog";

it.each([
  ["a conversion, as Chrome and Firefox tell it", { isComposing: true }, 0],
  ["a conversion, as Safari tells it", { keyCode: 229 }, 0],
  ["the person", {}, 1],
])("handles Escape from %s", (_, press, closed) => {
  const onClose = vi.fn();
  render(
    <Dialog open onClose={onClose} title="New group">
      <input aria-label="Name" />
    </Dialog>,
  );
  const field = screen.getByRole("textbox");
  fireEvent(field, createEvent.keyDown(field, { key: "Escape", ...press }));
  expect(onClose).toHaveBeenCalledTimes(closed);
});
