import { fireEvent, render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { Dialog } from "./Dialog";
import { Popover } from "./Popover";

function Picker({ autoFocus = true }) {
  return (
    <Popover label="Emoji" trigger={<button type="button">Open</button>}>
      {() => (
        // biome-ignore lint/a11y/noAutofocus: as in the emoji picker
        <input type="search" autoFocus={autoFocus} />
      )}
    </Popover>
  );
}

const trigger = () => screen.getByRole("button", { name: "Open" });
const popover = () => screen.queryByRole("dialog", { name: "Emoji" });

test("the trigger toggles the popover without focusing a field", async () => {
  render(<Picker autoFocus={false} />);
  await userEvent.click(trigger());
  expect(popover()).toBeVisible();
  expect(trigger()).toHaveFocus();

  await userEvent.click(trigger());
  expect(popover()).toBeNull();
});

test("Escape ends an IME composition, then the popover, then its dialog", async () => {
  const onClose = vi.fn();
  render(
    <Dialog open title="Status" onClose={onClose}>
      <Picker />
    </Dialog>,
  );
  await userEvent.click(trigger());
  fireEvent.keyDown(screen.getByRole("searchbox"), { key: "Escape", isComposing: true });
  expect(screen.getByRole("searchbox")).toHaveFocus();

  await userEvent.keyboard("{Escape}");
  expect(popover()).toBeNull();
  expect(trigger()).toHaveFocus();
  expect(onClose).not.toHaveBeenCalled();

  await userEvent.keyboard("{Escape}");
  expect(onClose).toHaveBeenCalledOnce();
});

test.each(["pointerDown", "focusIn"] as const)("%s elsewhere closes it", async (event) => {
  const { container } = render(<Picker autoFocus={false} />);
  await userEvent.click(trigger());
  fireEvent[event](container);
  expect(popover()).toBeNull();
});

test("stays open until its trigger scrolls out of view", async () => {
  const { container: list } = render(<Picker />);
  list.getBoundingClientRect = () => new DOMRect(0, 100, 300, 400);
  const scrollTriggerTo = (top: number) => {
    trigger().getBoundingClientRect = () => new DOMRect(0, top, 30, 30);
    fireEvent.scroll(list);
  };
  await userEvent.click(trigger());

  scrollTriggerTo(200);
  expect(popover()).toBeVisible();
  scrollTriggerTo(60);
  expect(popover()).toBeNull();
});
