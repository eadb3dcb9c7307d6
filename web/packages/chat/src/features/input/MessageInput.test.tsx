import { usePreferences } from "@kodama/ui/browser";
import { act, createEvent, fireEvent, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { useRef, useState } from "react";
import { describe, expect, test, vi } from "vitest";
import { addLayoutStubs } from "../../../test/editor";
import { click, showInChat } from "../../../test/show";
import { room } from "../../../test/values";
import type { Field } from "./field";
import { MessageInput } from "./MessageInput";
import { loadEditor } from "./mode";

const ANN = { userId: "u7", username: "ann", displayName: "Ann Lee" };
const CHANNEL = `[#general](${location.origin}/r/7)`;

function Input({
  initial,
  ...handlers
}: {
  initial: string;
  onAttach: () => void;
  onSubmit: () => void;
}) {
  const [text, setText] = useState(initial);
  const field = useRef<Field>(null);
  return (
    <>
      <MessageInput room={room()} field={field} text={text} onChange={setText} {...handlers} />
      <input type="hidden" data-testid="stored" value={JSON.stringify(text)} />
      <button type="button" onClick={() => setText(`remote\n${text}`)}>
        Receive a draft
      </button>
    </>
  );
}

function show(text = "") {
  const handlers = { onAttach: vi.fn(), onSubmit: vi.fn() };
  const { store } = showInChat(<Input initial={text} {...handlers} />);
  act(() => store.setState({ users: new Map([[ANN.userId, ANN]]) }));
  const box = screen.getByRole<HTMLTextAreaElement>("textbox");
  box.focus();
  box.setSelectionRange?.(box.value.length, box.value.length);
  const paste = (plain: string, html = "", files: File[] = []) =>
    fireEvent.paste(box, {
      clipboardData: { files, getData: (type: string) => (type === "text/html" ? html : plain) },
    });
  const stored = () => JSON.parse(screen.getByTestId<HTMLInputElement>("stored").value);
  return { box, paste, stored, ...handlers };
}

async function showWith(richText: boolean, text: string) {
  addLayoutStubs();
  await loadEditor();
  usePreferences.setState({ richText });
  return show(text);
}

describe("the text area", () => {
  test.each([
    ["- rake", "- rake\n- "],
    ["  9) rake", "  9) rake\n  10) "],
    ["> - [x] rake", "> - [x] rake\n> - [ ] "],
    ["- rake\n- ", "- rake\n"],
    ["```\n- rake", "```\n- rake\n"],
    ["-1 degree", "-1 degree\n"],
  ])("a new line after %j gives %j", async (text, expected) => {
    const { box } = show(text);
    await userEvent.keyboard("{Shift>}{Enter}{/Shift}");
    expect(box).toHaveValue(expected);
  });

  test("Enter continues an open code block, and sends after its end", async () => {
    const { stored, onSubmit } = show();
    await userEvent.keyboard("```sh{Enter}ls{Enter}```");
    expect([stored(), onSubmit.mock.calls]).toEqual(["```sh\nls\n```", []]);
    await userEvent.keyboard("{Enter}");
    expect(onSubmit).toHaveBeenCalledOnce();
  });

  test("shows names, and stores usernames and links", async () => {
    const { box, stored } = show(`@ann see ${CHANNEL} and \`@ann\``);
    expect(box).toHaveValue("@Ann Lee see #general and `@ann`");
    await userEvent.keyboard(" @Ann Leeds");
    expect(stored()).toBe(`@ann see ${CHANNEL} and \`@ann\` @Ann Leeds`);
  });

  test("shows the source if a name is ambiguous", () => {
    expect(show(`#general is ${CHANNEL}`).box).toHaveValue(`#general is ${CHANNEL}`);
  });

  test("shows a draft that arrives during a composition only afterwards", () => {
    const { box, stored } = show();
    const compose = (value: string) =>
      fireEvent.input(box, { target: { value }, isComposing: true });
    compose("にほんご");
    click("Receive a draft");
    expect(box).toHaveValue("にほんご");
    compose("日本語");
    expect([box.value, stored()]).toEqual(["日本語", "remote\n日本語"]);
    fireEvent.compositionEnd(box);
    expect(box).toHaveValue("remote\n日本語");
  });

  test("keeps its text and focus when the editor replaces it", async () => {
    addLayoutStubs();
    const { stored } = show("a **b**");
    await act(loadEditor);
    act(() => usePreferences.setState({ richText: true }));
    const editor = screen.getByRole("textbox");
    expect([editor.querySelector("strong")?.textContent, stored()]).toEqual(["b", "a **b**"]);
    expect(editor).toHaveFocus();
  });
});

describe("a key that arrives before the selectionchange event", () => {
  async function pressAfterSelecting(text: string, key: KeyboardEventInit) {
    const input = await showWith(true, text);
    const firstLine = input.box.querySelector("p")?.lastChild as Text;
    getSelection()?.setBaseAndExtent(firstLine, 0, firstLine, firstLine.length);
    fireEvent.keyDown(input.box, key);
    return input;
  }

  test("formats the new selection", async () => {
    const { stored } = await pressAfterSelecting("ls", { key: "e", code: "KeyE", ctrlKey: true });
    expect(stored()).toBe("`ls`");
  });

  test("links the new selection", async () => {
    await pressAfterSelecting("docs", { key: "k", code: "KeyK", ctrlKey: true });
    expect(screen.getAllByRole("textbox")).toHaveLength(2);
  });

  test("does not send from a list", async () => {
    const { onSubmit } = await pressAfterSelecting("- a\n- b\n\nc", { key: "Enter" });
    expect(onSubmit).not.toHaveBeenCalled();
  });
});

describe.each([
  ["text area", false],
  ["editor", true],
])("the %s", (_, richText) => {
  const open = (text = "") => showWith(richText, text);

  test.each([
    ["https://example.com/a", "<img src=a>", 1],
    ["file:///My Photos/b.png\r\n", "", 1],
    ["a.png", "", 1],
    ["A sentence", "", 0],
    ["https://example.com/a", "<table><td>https://example.com/a", 0],
  ])("an image with the text %j and the HTML %j attaches %i files", async (text, html, count) => {
    const { paste, onAttach } = await open();
    paste(text, html, [new File([], "a.png", { type: "image/png" })]);
    expect(onAttach).toHaveBeenCalledTimes(count);
  });

  test("an Enter with an old timestamp sends after a composition", async () => {
    const { box, onSubmit } = await open("한");
    fireEvent.keyDown(box, { key: "Process", code: "Space", keyCode: 229, isComposing: true });
    fireEvent.compositionEnd(box);
    const enter = createEvent.keyDown(box, { key: "Enter", code: "Enter", keyCode: 13 });
    fireEvent(box, Object.defineProperty(enter, "timeStamp", { value: 1 }));
    expect(onSubmit).toHaveBeenCalledOnce();
  });

  test("refuses a 5 MB paste, and offers to attach it", async () => {
    const { paste, stored, onAttach } = await open("typed");
    paste("line\n".repeat(1_000_000));
    expect(screen.getByRole("status")).toHaveTextContent("too long for a message");
    click("Attach it as a file");
    expect([stored(), onAttach.mock.lastCall?.[0][0].size]).toEqual(["typed", 5_000_000]);
  });
});
