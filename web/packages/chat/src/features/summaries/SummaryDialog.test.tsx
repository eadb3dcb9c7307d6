import type { Summary } from "@kodama/client";
import { cleanup, screen, within } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { click, showInChat } from "../../../test/show";
import { room } from "../../../test/values";
import SummaryDialog from "./SummaryDialog";

const PENDING: Summary = {
  status: "pending",
  upToSeq: 90,
  messageCount: 2000,
  truncated: true,
  percent: 40,
};
const TEXT = "See https://docs.example/plan, **now** ![x](https://docs.example/x.png) <img src=x>";
const DONE: Summary = {
  status: "done",
  upToSeq: 90,
  messageCount: 12,
  truncated: false,
  points: [
    { kind: "decision", text: "Ship on Friday", seqs: [81, 85] },
    { kind: "point", text: TEXT, seqs: [85] },
  ],
};

function show(summarizeMessages: unknown) {
  showInChat(
    <SummaryDialog room={room()} range={{ afterSeq: 78 }} onClose={vi.fn()} />,
    { summarizeMessages },
    { model: { chat: { host: "llm.example" } } },
  );
}

test("shows labelled plain text, whose only links are its citations", async () => {
  show(async () => DONE);

  await screen.findByText(TEXT);
  const dialog = screen.getByRole("dialog", { name: "Summary of unread messages" });
  expect(dialog.textContent).toContain("Made by a model, at llm.example");
  expect(dialog.textContent).toContain("Based on 12 messages.");
  expect(dialog.querySelector("img, strong")).toBeNull();
  const links = within(dialog).getAllByRole("link");
  expect(links.map((link) => link.textContent)).toEqual(["1", "2", "1"]);
});

test("repeats a pending request for the same range, and stops when it closes", async () => {
  const last = Promise.withResolvers<Summary>();
  const summarize = vi.fn().mockResolvedValueOnce(PENDING).mockReturnValue(last.promise);
  show(summarize);

  expect((await screen.findByRole("progressbar")).getAttribute("value")).toBe("40");
  screen.getByText(/Its oldest messages are not included/);
  const [, request, { signal }] = summarize.mock.calls[1] ?? [];
  expect(request).toEqual({ language: "en", afterSeq: 78, upToSeq: 90 });

  cleanup();
  last.resolve(PENDING);
  await last.promise;
  expect(signal.aborted).toBe(true);
  expect(summarize).toHaveBeenCalledTimes(2);
});

test("explains a failure, and tries again", async () => {
  show(vi.fn().mockRejectedValueOnce({ reason: "model_timeout" }).mockResolvedValue(DONE));
  expect((await screen.findByRole("alert")).textContent).toContain("did not respond in time");

  click("Try again");

  await screen.findByText("Ship on Friday");
  expect(screen.queryByRole("alert")).toBeNull();
});

test("says that a range has no messages", async () => {
  show(async () => ({ ...DONE, messageCount: 0, points: [] }));

  await screen.findByText("There are no messages to summarize.");
});
