import { fireEvent, render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it, vi } from "vitest";
import { until } from "../../../../testing/until";
import { Loading } from "./Loading";
import { LIST_ITEM, previewItem, useListNavigation } from "./listNavigation";

function Switcher({
  busy = false,
  loading = false,
  preview,
  names,
  onChoose,
}: {
  readonly busy?: boolean;
  readonly loading?: boolean;
  /** The properties of the last item. */
  readonly preview?: ReturnType<typeof previewItem>;
  readonly names: readonly string[];
  readonly onChoose: (name: string) => void;
}) {
  const choices = useListNavigation<HTMLDivElement>();
  return (
    <div ref={choices}>
      <input type="search" data-previews={preview && ""} />
      {loading && <Loading />}
      <div aria-busy={busy}>
        {names.map((name) => (
          <button
            key={name}
            type="button"
            {...((name === names.at(-1) && preview) || LIST_ITEM)}
            onClick={() => onChoose(name)}
          >
            {name}
          </button>
        ))}
      </div>
    </div>
  );
}

describe("useChoices", () => {
  it("moves between the field and the list with arrow keys", async () => {
    render(<Switcher names={["Ann", "Ben"]} onChoose={vi.fn()} />);
    const field = screen.getByRole("searchbox");
    await userEvent.click(field);
    await userEvent.keyboard("{ArrowDown}");
    expect(screen.getByRole("button", { name: "Ann" })).toHaveFocus();
    await userEvent.keyboard("{ArrowDown}{ArrowDown}");
    expect(screen.getByRole("button", { name: "Ben" })).toHaveFocus();
    await userEvent.keyboard("{ArrowUp}{ArrowUp}");
    expect(field).toHaveFocus();
  });

  it("selects the first item on Enter once text is typed", async () => {
    const onChoose = vi.fn();
    render(<Switcher names={["Ann", "Ben"]} onChoose={onChoose} />);
    const field = screen.getByRole("searchbox");
    await userEvent.type(field, "{Enter}");
    expect(onChoose).not.toHaveBeenCalled();
    await userEvent.type(field, "an{Enter}");
    expect(onChoose).toHaveBeenCalledExactlyOnceWith("Ann");
  });

  it("focuses a readable item before selecting it", async () => {
    const onChoose = vi.fn();
    render(<Switcher preview={previewItem(false)} names={["Ben", "Ann"]} onChoose={onChoose} />);
    await userEvent.type(screen.getByRole("searchbox"), "an{Enter}");
    expect(screen.getByRole("button", { name: "Ann" })).toHaveFocus();
    expect(onChoose).not.toHaveBeenCalled();
    await userEvent.keyboard("{Enter}");
    expect(onChoose).toHaveBeenCalledExactlyOnceWith("Ann");
  });

  it.each(["{Enter}", "{ArrowDown}"])(
    "opens the preview item on %s, past the items above it",
    async (key) => {
      const onChoose = vi.fn();
      render(<Switcher preview={previewItem(true)} names={["Ann", "Ben"]} onChoose={onChoose} />);
      await userEvent.type(screen.getByRole("searchbox"), `n${key}`);
      expect(screen.getByRole("button", { name: "Ben" })).toHaveFocus();
      expect(onChoose).toHaveBeenCalledExactlyOnceWith("Ben");
      await userEvent.keyboard("{ArrowUp}");
      expect(screen.getByRole("button", { name: "Ann" })).toHaveFocus();
    },
  );

  it("does not select a stale result", async () => {
    const onChoose = vi.fn();
    const view = render(<Switcher busy names={["Ann"]} onChoose={onChoose} />);
    await userEvent.type(screen.getByRole("searchbox"), "ben{Enter}");
    expect(onChoose).not.toHaveBeenCalled();
    view.rerender(<Switcher names={["Ben"]} onChoose={onChoose} />);
    await until(() => expect(onChoose).toHaveBeenCalledExactlyOnceWith("Ben"));
  });

  it("keeps Enter until a lazily loaded list appears", async () => {
    const onChoose = vi.fn();
    const view = render(<Switcher loading names={[]} onChoose={onChoose} />);
    await userEvent.type(screen.getByRole("searchbox"), "ben{Enter}");
    view.rerender(<Switcher names={["Ben"]} onChoose={onChoose} />);
    await until(() => expect(onChoose).toHaveBeenCalledExactlyOnceWith("Ben"));
  });

  it("ignores keys during IME composition", async () => {
    const onChoose = vi.fn();
    render(<Switcher names={["Ann"]} onChoose={onChoose} />);
    const field = screen.getByRole("searchbox");
    await userEvent.type(field, "あん");
    fireEvent.keyDown(field, { key: "Enter", keyCode: 229 });
    fireEvent.keyDown(field, { key: "Enter", isComposing: true });
    fireEvent.keyDown(field, { key: "ArrowDown", isComposing: true });
    expect(onChoose).not.toHaveBeenCalled();
    expect(field).toHaveFocus();
  });
});
