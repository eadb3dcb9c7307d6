import { fireEvent, render, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { focusComposer, hasKeyboard, isWorkingInList } from "./focus";

/** Stubs `matchMedia` for a device with this pointer type. */
function device(pointer: "fine" | "coarse" | "none"): void {
  vi.stubGlobal("matchMedia", (query: string) => ({ matches: query.includes(pointer) }));
}

it("treats a computer without a mouse as a desktop", () => {
  for (const pointer of ["fine", "none", "coarse"] as const) {
    device(pointer);
    expect(hasKeyboard(), pointer).toBe(pointer !== "coarse");
  }
});

it("focuses the composer of the conversation in which a message was edited", () => {
  device("fine");
  render(
    <>
      <main id="main">
        <div role="log">
          <textarea data-message-input aria-label="Edit in the room" />
        </div>
        <textarea data-message-input aria-label="Room" />
      </main>
      <aside>
        <div role="log">
          <textarea data-message-input aria-label="Edit in the thread" />
        </div>
        <textarea data-message-input aria-label="Thread" />
      </aside>
    </>,
  );
  const field = (name: string) => screen.getByRole("textbox", { name });

  focusComposer(field("Edit in the room"));
  expect(document.activeElement).toBe(field("Room"));
  focusComposer(field("Edit in the thread"));
  expect(document.activeElement).toBe(field("Thread"));
});

it("leaves the focus in a list's field, unless the user has tapped a row", () => {
  render(
    <div data-part="rows">
      <input type="search" />
      <a href="/r/1" data-row>
        Garden
      </a>
    </div>,
  );
  screen.getByRole("searchbox").focus();
  expect(isWorkingInList()).toBe(true);
  fireEvent.pointerDown(screen.getByRole("link"));
  expect(isWorkingInList()).toBe(false);
});
