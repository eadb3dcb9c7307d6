import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, onTestFinished, test, vi } from "vitest";
import { useLanguage } from "../i18n/i18n";
import { Menu, MenuItem, MenuSeparator, Submenu } from "./Menu";

function show() {
  const chosen = vi.fn();
  render(
    <>
      <Menu trigger={<button type="button">More</button>}>
        <MenuItem onSelect={() => chosen("copy")}>Copy</MenuItem>
        <MenuItem onSelect={() => chosen("edit")}>Edit</MenuItem>
        <Submenu label="Move">
          <MenuItem onSelect={() => chosen("archive")}>Archive</MenuItem>
        </Submenu>
        <MenuSeparator />
        <MenuItem onSelect={() => chosen("delete")}>Delete</MenuItem>
      </Menu>
      <button type="button">Next</button>
    </>,
  );
  const button = screen.getByRole("button", { name: "More" });
  return { chosen, button, item: (name: string) => screen.getByRole("menuitem", { name }) };
}

test("the keyboard opens the menu at its first item and cycles through it", async () => {
  const { button, item } = show();
  button.focus();
  await userEvent.keyboard("{Enter}");
  expect(item("Copy")).toHaveFocus();
  expect(button).toHaveAttribute("aria-expanded", "true");

  await userEvent.keyboard("{ArrowDown}");
  expect(item("Edit")).toHaveFocus();
  await userEvent.keyboard("{End}{ArrowDown}");
  expect(item("Copy")).toHaveFocus();
  await userEvent.keyboard("{ArrowUp}");
  expect(item("Delete")).toHaveFocus();
  await userEvent.keyboard("e");
  expect(item("Edit")).toHaveFocus();
});

test("an action runs after the menu closes and its button regains focus", async () => {
  const { chosen, button, item } = show();
  chosen.mockImplementation(() => expect(button).toHaveFocus());
  await userEvent.click(button);
  await userEvent.click(item("Edit"));

  expect(chosen).toHaveBeenCalledExactlyOnceWith("edit");
  expect(screen.queryByRole("menu")).toBeNull();
});

test.each(["{Escape}", "{Tab}"])("%s leaves it", async (key) => {
  const { button } = show();
  await userEvent.click(button);
  expect(screen.getByRole("menu", { name: "More" })).toHaveFocus();
  await userEvent.keyboard(key);

  expect(screen.queryByRole("menu")).toBeNull();
  expect(key === "{Tab}" ? screen.getByRole("button", { name: "Next" }) : button).toHaveFocus();
});

test.each(["{ArrowLeft}", "{Escape}", "{Home}{Enter}"])(
  "%s returns from a submenu",
  async (keys) => {
    const { chosen, button, item } = show();
    await userEvent.click(button);
    await userEvent.keyboard("m{ArrowRight}");
    expect(screen.getByRole("menu", { name: "Move" })).toHaveTextContent(/^MoveArchive$/);
    expect(item("Archive")).toHaveFocus();

    await userEvent.keyboard(keys);
    expect(item("Move")).toHaveFocus();
    await userEvent.keyboard("{Enter}{Enter}");
    expect(chosen).toHaveBeenCalledExactlyOnceWith("archive");
    expect(button).toHaveFocus();
  },
);

test("← opens a submenu and → returns in a right-to-left language", async () => {
  const { language } = useLanguage.getState();
  useLanguage.setState({ language: "ar" });
  onTestFinished(() => useLanguage.setState({ language }));
  const { button, item } = show();
  await userEvent.click(button);
  await userEvent.keyboard("m{ArrowLeft}");
  expect(item("Archive")).toHaveFocus();
  await userEvent.keyboard("{ArrowRight}");
  expect(item("Move")).toHaveFocus();
});

test("a click outside closes the menu", async () => {
  const { button } = show();
  await userEvent.click(button);
  await userEvent.click(screen.getByRole("button", { name: "Next" }));

  expect(screen.queryByRole("menu")).toBeNull();
});
