import { fireEvent, screen, within } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { showInChat } from "../../../../test/show";
import { member, message } from "../../../../test/values";
import VotersDialog from "./VotersDialog";

test("lists the voters of each option page by page", async () => {
  const ids = ["a", "b", "c", "d", "e"];
  const voters = async (_room: string, _seq: number, option: number, range: { cursor?: string }) =>
    option === 1
      ? { userIds: [] }
      : range.cursor
        ? { userIds: ids.slice(4) }
        : { userIds: ids.slice(0, 4), nextCursor: "4" };
  const options = [
    { text: "**Yes**", count: 5 },
    { text: "No", count: 0 },
  ];
  showInChat(
    <VotersDialog message={message(1, { poll: { options } })} onClose={vi.fn()} />,
    { changes: { voters } },
    { users: new Map(ids.map((id) => [id, { ...member(id), displayName: `User ${id}` }])) },
  );

  const yes = within(await screen.findByRole("region", { name: "Yes" }));
  fireEvent.click(await yes.findByRole("button", { name: "Load more" }));
  await yes.findByText("User e");
  expect(yes.getAllByRole("listitem")).toHaveLength(5);
  await within(screen.getByRole("region", { name: "No" })).findByText("No votes");
});
