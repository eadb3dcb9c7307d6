import { act, fireEvent, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { useRef, useState } from "react";
import { expect, test, vi } from "vitest";
import { click, showInChat } from "../../../test/show";
import { room } from "../../../test/values";
import { contentOf, type Draft } from "./content";
import { MessageInput } from "./MessageInput";

const LINK = '<a href="https://example.com/p">plan</a>';

function Input({ text, onPasteFiles }: { text: string; onPasteFiles: () => void }) {
  const [draft, setDraft] = useState<Draft>({ text, blocks: [] });
  const area = useRef<HTMLTextAreaElement>(null);
  return (
    <MessageInput
      room={room()}
      area={area}
      draft={draft}
      title={contentOf(draft)}
      onChange={setDraft}
      onSubmit={vi.fn()}
      onKeyDown={vi.fn()}
      onPasteFiles={onPasteFiles}
    />
  );
}

function show(text = "") {
  const onPasteFiles = vi.fn();
  showInChat(<Input text={text} onPasteFiles={onPasteFiles} />);
  const box = screen.getByRole<HTMLTextAreaElement>("textbox");
  box.focus();
  box.setSelectionRange(text.length, text.length);
  const paste = async (plain: string, html: string, files: File[] = []) => {
    fireEvent.paste(box, {
      clipboardData: { files, getData: (type: string) => (type === "text/html" ? html : plain) },
    });
    await act(() => vi.dynamicImportSettled());
  };
  return { box, paste, onPasteFiles };
}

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

test("rich text becomes Markdown, which can be undone after more typing", async () => {
  const { box, paste } = show("See ");
  await paste("plan", LINK);
  await screen.findByText("Pasted with formatting.");
  expect(box).toHaveValue("See [plan](https://example.com/p)");
  fireEvent.change(box, { target: { value: `${box.value} now` } });
  click("Paste as text instead");
  expect(box).toHaveValue("See plan now");
});

test("rich text stays plain inside code", async () => {
  const { box, paste } = show("```\n");
  await paste("plan", LINK);
  expect(box).toHaveValue("```\nplan");
});

test("a long text keeps its links in its tile", async () => {
  const { box, paste } = show();
  await paste("plan\r\n".repeat(30), `${LINK}<br>`.repeat(30));
  await screen.findByTitle(/example\.com/);
  fireEvent.click(await screen.findByText("Paste as text instead"));
  expect(box).toHaveValue("plan\n".repeat(30));
});

test.each([
  ["https://example.com/a", "<img src=a>", 1],
  ["file:///My Photos/b.png\r\n", "", 1],
  ["a.png", "", 1],
  ["A sentence", "", 0],
  ["https://example.com/a", "<table><td>https://example.com/a", 0],
])("an image with the text %j and the HTML %j attaches %i files", async (text, html, count) => {
  const { paste, onPasteFiles } = show();
  await paste(text, html, [new File([], "a.png", { type: "image/png" })]);
  expect(onPasteFiles).toHaveBeenCalledTimes(count);
});
