import { createEvent, fireEvent, render, screen } from "@testing-library/react";
import { useState } from "react";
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

function Form({ type, error }: { readonly type: string; readonly error: string }) {
  const [name, setName] = useState("stored");
  return (
    <form onSubmit={(event) => event.preventDefault()}>
      <input
        aria-label="Name"
        type={type}
        value={name}
        onChange={({ target }) => setName(target.value)}
      />
      <p role="alert">{error}</p>
    </form>
  );
}

it.each([
  { when: "new text", asks: true },
  { when: "restored text", last: "stored", asks: false },
  { when: "a search", type: "search", asks: false },
  { when: "saved text", submit: true, asks: false },
  { when: "a failed save", submit: true, error: "Failed", asks: true },
])(
  "asks before Escape closes it with $when: $asks",
  ({ last = "new", type = "text", error = "", submit, asks }) => {
    const onClose = vi.fn();
    render(
      <Dialog open onClose={onClose} title="Rename">
        <Form type={type} error={error} />
      </Dialog>,
    );
    const field = screen.getByLabelText("Name");
    for (const value of ["n", last]) {
      fireEvent.change(field, { target: { value } });
    }
    if (submit) {
      fireEvent.submit(field);
    }
    fireEvent.keyDown(field, { key: "Escape" });
    if (asks) {
      expect(onClose).not.toHaveBeenCalled();
      fireEvent.click(screen.getByRole("button", { name: "Discard" }));
    }
    expect(onClose).toHaveBeenCalledOnce();
  },
);

it.each([
  ["Escape", () => fireEvent.keyDown(screen.getByRole("dialog"), { key: "Escape" })],
  ["its corner button", () => fireEvent.click(screen.getByRole("button", { name: "Close" }))],
])("asks before %s discards a secret", (_, dismiss) => {
  const onClose = vi.fn();
  render(
    <Dialog open keepsInput onClose={onClose} title="Token">
      <span data-shown-once />
    </Dialog>,
  );
  dismiss();
  expect(screen.getByRole("alert")).toHaveTextContent("shown only once");
  expect(onClose).not.toHaveBeenCalled();
  fireEvent.click(screen.getByRole("button", { name: "Close anyway" }));
  expect(onClose).toHaveBeenCalledOnce();
});
