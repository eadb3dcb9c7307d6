import { act, render, screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { Button } from "../ui/Button";
import { FormDialog } from "./FormDialog";
import { useAction } from "./useAction";

function Form({ onSubmit }: { readonly onSubmit: () => Promise<void> }) {
  const { run, busy } = useAction();
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void run(onSubmit);
      }}
    >
      <input aria-label="Name" />
      <Button type="submit" busy={busy}>
        Save
      </Button>
    </form>
  );
}

test("a busy button keeps the focus, and ignores clicks and Enter", async () => {
  const response = Promise.withResolvers<void>();
  const onSubmit = vi.fn(() => response.promise);
  render(<Form onSubmit={onSubmit} />);
  const button = screen.getByRole("button");

  await userEvent.dblClick(button);
  expect(button).toHaveAttribute("aria-disabled", "true");
  expect(button).toBeEnabled();
  expect(button).toHaveFocus();
  await userEvent.keyboard("{Enter}");
  await userEvent.type(screen.getByLabelText("Name"), "{Enter}{Enter}");
  await act(async () => response.resolve());
  expect(onSubmit).toHaveBeenCalledOnce();

  await userEvent.click(button);
  expect(onSubmit).toHaveBeenCalledTimes(2);
});

test("a dialog is submitted once, also by a field that bypasses its button", async () => {
  const response = Promise.withResolvers<void>();
  const onSubmit = vi.fn(() => response.promise);
  render(
    <FormDialog title="Forward" action="Send" isValid onSubmit={onSubmit} onClose={vi.fn()}>
      <input aria-label="Comment" />
    </FormDialog>,
  );
  const { form } = screen.getByLabelText<HTMLInputElement>("Comment");

  act(() => form?.requestSubmit());
  act(() => form?.requestSubmit());
  await act(async () => response.resolve());
  expect(onSubmit).toHaveBeenCalledOnce();
});
