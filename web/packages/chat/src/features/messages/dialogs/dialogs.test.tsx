import { ProblemError } from "@kodama/client";
import { act, fireEvent, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { click, fill, showInChat } from "../../../../test/show";
import { member, message, room, SELF } from "../../../../test/values";
import ForwardDialog from "./ForwardDialog";
import ReadersDialog from "./ReadersDialog";

function showForward(sendMessage = vi.fn()) {
  const rooms = [
    room({ roomId: "a", name: "sales" }),
    room({ roomId: "b", name: "old", archived: true }),
    room({ roomId: "c", name: "news", postsFrom: "admins" }),
    room({ roomId: "d", name: "board", postsFrom: "admins", role: "admin" }),
    room({ roomId: "e", name: "previewed", role: null }),
  ];
  showInChat(
    <ForwardDialog message={message(7)} onClose={vi.fn()} />,
    { sendMessage, user: async (id: string) => member(id) },
    { rooms: new Map(rooms.map((one) => [one.roomId, one])) },
  );
  fireEvent.click(screen.getByRole("radio", { name: "#sales" }));
}

test("forwarding offers the rooms that the user can post in, and needs a visible choice", () => {
  showForward();
  expect(screen.getByRole("group").textContent).toBe("#sales#board");
  fill("Find a conversation or person", "boa");
  expect(screen.getByRole<HTMLButtonElement>("button", { name: "Forward" }).disabled).toBe(true);
});

test("forwarding finds unloaded rooms and users, and creates the direct room", async () => {
  const sendMessage = vi.fn();
  const findUsers = async () => [member("mei"), member("meg"), member(SELF)];
  const chat = showInChat(
    <ForwardDialog message={message(7)} onClose={vi.fn()} />,
    { sendMessage, findUsers },
    { blocked: new Set(["meg"]) },
  );
  const find = async () =>
    chat.store.setState({ rooms: new Map([["r1", room({ name: "media" })]]) });
  const direct = vi.fn(async () => room({ roomId: "new" }));
  Object.assign(chat, { rooms: { find, direct } });
  fill("Find a conversation or person", "me");
  fireEvent.click(await screen.findByRole("radio", { name: /@mei/ }));
  expect(screen.getByRole("group").textContent).toBe("#mediamei@mei");
  expect(direct).not.toHaveBeenCalled();

  await act(async () => click("Forward"));
  expect(sendMessage).toHaveBeenCalledExactlyOnceWith("new", expect.anything());
});

test("a retried forward keeps its comment and its client ID", async () => {
  const send = vi.fn().mockRejectedValueOnce(new ProblemError(503, "busy", "", undefined));
  showForward(send);
  fill("Comment (optional)", "FYI");
  await act(async () => click("Forward"));
  screen.getByRole("alert");
  await act(async () => click("Forward"));
  expect(send.mock.calls[0]).toMatchObject([
    "a",
    { content: "FYI", forward: { roomId: "r1", seq: 7 } },
  ]);
  expect(send.mock.calls[1]).toEqual(send.mock.calls[0]);
});

test("the confirmation list opens with the missing members and loads further pages", async () => {
  const readers = async (_: string, __: number, { state = "", cursor = "1" }) => ({
    users: [member(`${state}-${cursor}`)],
    count: 60,
    nextCursor: "2",
  });
  showInChat(<ReadersDialog kind="confirmations" message={message(1)} onClose={vi.fn()} />, {
    changes: { readers },
  });
  await screen.findByText("unconfirmed-1");
  screen.getByText("60 members");
  click("Load more");
  await screen.findByText("unconfirmed-2");
  fireEvent.click(screen.getByRole("radio", { name: "Confirmed" }));
  await screen.findByText("confirmed-1");
  expect(screen.getAllByRole("listitem")).toHaveLength(1);
});
