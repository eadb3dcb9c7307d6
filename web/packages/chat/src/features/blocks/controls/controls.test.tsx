import { Dialog } from "@kodama/ui";
import { translator } from "@kodama/ui/i18n";
import { act, fireEvent, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, onTestFinished, test, vi } from "vitest";
import { actions, options, showBlocks } from "../../../../test/blocks";
import { click, fill, showInChat } from "../../../../test/show";
import { member, room } from "../../../../test/values";
import { Blocks } from "../Blocks";
import { validateBlocks } from "../validation";

const abc = options("a", "b", "c");
const choose = (label: string) => fireEvent.click(screen.getByText(label));

test("quick changes are sent in order, and then follow the bot's updates", async () => {
  const list = (...initial: string[]) => actions({ type: "checkboxes", options: abc, initial });
  const checked = () => screen.queryAllByRole("checkbox", { checked: true }).length;
  const { sent, update } = showBlocks([list()]);
  ["a", "b", "c"].forEach(choose);
  expect(sent()).toEqual([["a"]]);
  await expect.poll(sent).toEqual([["a"], ["a", "b", "c"]]);

  update(list("a"));
  expect(checked()).toBe(3);
  update(list("a", "b", "c"));
  update(list());
  expect(checked()).toBe(0);
});

test.each([
  ["radio_buttons", "{Tab}{ArrowDown}{ArrowDown}"],
  ["select", "{Tab}{ArrowDown>4/}"],
  ["overflow", "{Tab}{ArrowDown>3/}"],
])("arrow keys send nothing in %s", async (type, keys) => {
  const { sent } = showBlocks([actions({ type, options: abc })]);
  await userEvent.keyboard(keys);
  expect(sent()).toEqual([]);
  await userEvent.keyboard(" ");
  expect(sent()).toEqual([["c"]]);
});

test("a choice takes effect only after its confirmation", async () => {
  const confirm = { title: "", text: { text: "" }, confirm: "", deny: "No" };
  const { sent } = showBlocks([actions({ type: "radio_buttons", options: abc, confirm })]);
  choose("a");
  fireEvent.click(await screen.findByText("No"));
  expect(screen.getByLabelText("a")).not.toBeChecked();
  choose("b");
  choose("Continue");
  expect(sent()).toEqual([["b"]]);
});

test("a multiple selection is limited, and sent when its list closes", async () => {
  const { sent } = showBlocks([
    actions({ type: "select", options: abc, multiple: true, maxSelected: 2 }),
  ]);
  await userEvent.keyboard("{Tab}{Enter}c{Enter}a{Enter}");
  choose("b");
  expect(sent()).toEqual([]);
  click("Done");
  expect(sent()).toEqual([["c", "a"]]);
});

test("Enter waits for the server's search of users", async () => {
  const findUsers = async (query: string) => [member(query ? "20000" : "1")];
  const { sent } = showBlocks([actions({ type: "select", source: "users" })], {
    api: { findUsers },
  });
  await userEvent.keyboard("{Tab}{Enter}z{Enter}");
  await expect.poll(sent).toEqual([["20000"]]);
});

test("a room picker lists a bounded number of rooms, and finds the others by name and type", async () => {
  const rooms = Array.from({ length: 300 }, (_, i) =>
    room({ roomId: `r${i}`, name: `team${i}`, roomType: i === 298 ? "group" : "channel" }),
  );
  const { chat } = showBlocks(
    [actions({ type: "select", source: "rooms", roomTypes: ["channel"] })],
    {
      api: { channels: async () => [{ roomId: "public", name: "98-unjoined" }] },
      state: { rooms: new Map(rooms.map((one) => [one.roomId, one])) },
    },
  );
  Object.assign(chat, { rooms: { find: async () => [] } });
  const listed = () =>
    [...document.querySelectorAll("[role=option]")].map((one) => one.textContent);
  choose("Select");
  await expect.poll(listed).toHaveLength(100);
  fill("Search", "98");
  await expect.poll(() => listed().sort()).toEqual(["#98-unjoined", "#team198", "#team98"]);
});

test.each(["select", "overflow"])("Escape closes an open %s before its dialog", async (type) => {
  const onClose = vi.fn();
  const blocks = [actions({ type, options: abc, placeholder: "Open" })];
  showInChat(
    <Dialog open title="Form" onClose={onClose}>
      <Blocks blocks={blocks} values={{}} onChange={vi.fn()} onAction={vi.fn()} />
    </Dialog>,
  );
  await userEvent.click(screen.getByLabelText("Open"));
  await userEvent.keyboard("{Escape}");
  expect(onClose).not.toHaveBeenCalled();
  await userEvent.keyboard("{Escape}");
  expect(onClose).toHaveBeenCalledOnce();
});

test("only a complete date is sent, and only on request", () => {
  const { sent } = showBlocks([actions({ type: "datetime", placeholder: "Due" })]);
  const enter = () => fireEvent.keyDown(screen.getByLabelText("Due"), { key: "Enter" });
  fill("Due", "0020-01-31T09:30");
  enter();
  expect(screen.getByLabelText("Due")).toHaveValue("0020-01-31T09:30");
  fill("Due", "2027-01-31T09:30");
  expect(sent()).toEqual([]);
  enter();
  expect(sent()).toEqual([[String(new Date(2027, 0, 31, 9, 30).getTime() / 1000)]]);
});

test("Enter sends a valid text, unless it belongs to an IME", () => {
  const { sent } = showBlocks([actions({ type: "text_input", format: "integer", max: 20 })]);
  const enter = (keyCode = 13) =>
    fireEvent.keyDown(screen.getByLabelText("Text"), { key: "Enter", keyCode });
  fill("Text", "21");
  enter();
  expect(screen.getByRole("alert")).toHaveTextContent("Enter 20 or less.");
  fill("Text", "１２");
  enter(229);
  expect(sent()).toEqual([]);
  enter();
  expect(sent()).toEqual([["12"]]);
});

test("a text that dispatches on input is sent after a pause", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { sent } = showBlocks([actions({ type: "text_input", dispatchOn: ["input"] })]);
  fill("Text", "a");
  fill("Text", "ab");
  await act(() => vi.runOnlyPendingTimersAsync());
  expect(sent()).toEqual([["ab"]]);
});

test.each([
  [{}, " ", "x"],
  [{ minLength: 2 }, "😀", "ab"],
  [{ maxLength: 1 }, "ab", "😀"],
  [{ format: "email" }, "ann", "ann@example.com"],
  [{ format: "url" }, "example", "https://example.com"],
  [{ format: "integer" }, "1.5", "-1"],
  [{ format: "decimal", min: 0.5 }, "0.4", ".5"],
])("a required input with %o rejects %j and accepts %j", (rules, invalid, valid) => {
  const blocks = [{ type: "input", element: { type: "text_input", id: "x", ...rules } }];
  expect(validateBlocks(blocks, { x: [invalid] }, translator("en"))).toHaveProperty("x");
  expect(validateBlocks(blocks, { x: [valid] }, translator("en"))).toEqual({});
});
