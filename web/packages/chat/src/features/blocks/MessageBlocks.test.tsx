import { type Block, ProblemError } from "@kodama/client";
import { onShortcuts } from "@kodama/ui";
import { tabId } from "@kodama/ui/browser";
import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, onTestFinished, test, vi } from "vitest";
import { actions, options, showBlocks } from "../../../test/blocks";
import { click, fill } from "../../../test/show";
import { member, room } from "../../../test/values";

const section = (text: string): Block => ({ type: "section", text: { text, markdown: true } });
const note: Block = {
  type: "input",
  label: "Note",
  element: { type: "text_input", id: "note", multiline: true },
};
const save = { type: "button", label: "Save" };

test("equal buttons are named after their sections, and a double click sends one action", () => {
  const { bots } = showBlocks(
    ["Pizza", "Soba"].map((id) => ({
      ...section(`**${id}**`),
      accessory: { type: "button", id, label: "Vote", dispatch: true },
    })),
  );
  click("Vote: Soba");
  click("Vote: Soba");
  expect(bots.act).toHaveBeenCalledExactlyOnceWith(
    "r1",
    1,
    {
      controlId: "Soba",
      values: [],
      state: {},
      tabId: tabId(),
    },
    { messageId: "1001" },
  );
});

test("typed text survives an update, a failure, unmounting and a reload", async () => {
  const { bots, update } = showBlocks([note, actions(save)]);
  await userEvent.type(screen.getByLabelText("Note"), "hi");
  update(section("New"), note, actions(save));
  expect(screen.getByLabelText("Note")).toHaveFocus();

  bots.act.mockRejectedValueOnce(new ProblemError(502, "bot_failed", "timeout", undefined));
  click("Save");
  expect(bots.act.mock.lastCall?.[2].state).toEqual({ note: ["hi"] });
  update();
  expect(screen.getByRole("article")).toHaveFocus();
  update(note, actions(save));
  expect(await screen.findByRole("alert")).toHaveTextContent("The bot did not respond.");
  expect(screen.getByLabelText("Note")).toHaveValue("hi");

  cleanup();
  showBlocks([note]);
  expect(screen.getByLabelText("Note")).toHaveValue("hi");
});

test("single-key shortcuts do not fire in controls", async () => {
  const shortcut = vi.fn();
  onTestFinished(onShortcuts({ clearRow: shortcut }, "inList"));
  onTestFinished(onShortcuts({ editLast: shortcut }, "whileEmpty"));
  showBlocks([note, actions(save)]);
  await userEvent.keyboard("e{Tab}{ArrowUp}{Tab}e");
  expect(shortcut).toHaveBeenCalledOnce();
});

test.each([{ archived: true }, { role: null }] as const)(
  "only links work in a room with %o",
  (change) => {
    const link = { type: "button", id: "link", label: "Docs", url: "https://example.com/" };
    const { sent } = showBlocks([note, actions(save, link)], {
      state: { rooms: new Map([["r1", room(change)]]) },
    });
    expect(screen.getByLabelText("Note")).toBeDisabled();
    expect(screen.getByRole("button")).toBeDisabled();
    expect(screen.getByRole("link")).toHaveAttribute("href", link.url);
    fireEvent.click(screen.getByRole("link"));
    expect(sent()).toEqual([]);
  },
);

test("a webhook's button uses the button route, and its other controls are disabled", () => {
  const { bots } = showBlocks([
    actions(
      { ...save, buttonId: "take" },
      { type: "select", options: options("a"), disabled: true },
    ),
  ]);
  click("Save");
  expect(bots.press).toHaveBeenCalledExactlyOnceWith("r1", 1, "take", { messageId: "1001" });
  expect(screen.getByRole("combobox")).toBeDisabled();
});

test("literal text, unsafe links and unknown types are inert", () => {
  showBlocks([
    { type: "header", text: { text: "<b>**a**</b>" } },
    { type: "hologram" },
    actions({ type: "constructor", id: "new" }, { ...save, url: "javascript:alert(1)" }),
  ]);
  expect(screen.getByRole("heading")).toHaveTextContent("<b>**a**</b>");
  expect(screen.getAllByText(/^Unsupported content \((hologram|constructor)\)/)).toHaveLength(2);
  expect(screen.queryByRole("link")).toBeNull();
});

test("images load only from the server, renew their key, and fall back to their text", async () => {
  const urls = ["/api/v1/image", "https://example.com/a", "//example.com/a", "/\\example.com/a"];
  const image = (url: string): Block => ({
    type: "image",
    element: { type: "image", url, alt: "Chart" },
  });
  const message = async () => ({ blocks: [image("/api/v1/image?key=new")] });
  showBlocks(urls.map(image), { api: { changes: { message } } });

  fireEvent.error(screen.getByAltText("Chart"));
  await waitFor(() =>
    expect(screen.getByAltText("Chart")).toHaveAttribute("src", "/api/v1/image?key=new"),
  );

  fireEvent.error(screen.getByAltText("Chart"));
  await waitFor(() => expect(screen.getAllByText("Chart (image unavailable)")).toHaveLength(4));
});

test("only mentions that the message does not list cause a search", async () => {
  const findUsers = vi.fn(async (username: string) => [member("2", { username })]);
  showBlocks([section("Ask @ken, @ann or @all")], {
    api: { findUsers, users: async () => [] },
    message: {
      content: "@ann @all",
      mentions: [
        { from: 0, to: 4, userId: "1" },
        { from: 5, to: 9 },
      ],
    },
  });
  await screen.findByText("@ken");
  expect(screen.getAllByText(/^@(ann|all)$/)).toHaveLength(2);
  expect(findUsers.mock.calls.map(([name]) => name)).toEqual(["ken"]);
});

test("a value that the bot did not receive can be sent again", async () => {
  const { bots, sent } = showBlocks([actions({ type: "time" })]);
  bots.act.mockRejectedValueOnce(new Error("offline"));
  fill("Time", "09:30");
  click("Send");
  fireEvent.click(await screen.findByText("Try again"));
  expect(sent()).toEqual([["09:30"], ["09:30"]]);
});

test("channel names become links, except in code and link labels", async () => {
  const channels = vi.fn(async () => [{ roomId: "9", name: "ops-2" }]);
  showBlocks([section("#opsで #ops-2 #12 `#ops` [see #ops](https://example.com/page)")], {
    api: { channels },
    state: { rooms: new Map([["8", room({ roomId: "8", name: "ops" })]]) },
  });
  await screen.findByText("#ops-2");
  const paths = screen.getAllByRole<HTMLAnchorElement>("link").map(({ pathname }) => pathname);
  expect(paths).toEqual(["/r/8", "/r/9", "/page"]);
  expect(channels).toHaveBeenCalledExactlyOnceWith("ops-2");
});
