import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { member, room, SELF } from "@kodama/chat/testing";
import { useLanguage } from "@kodama/ui/i18n";
import { render, screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import { UserPicker } from "../../users/UserPicker";
import { Members } from "./Members";

const BEN = member("ben", {
  sources: [{ type: "group", groupId: "8", handle: "sales" }, { type: "sso" }],
});
const GONE = member("gone", { deactivated: true });
const BUILDS = member("builds", { bot: true });

const setDirect = vi.fn();
const loadPages = vi.fn();

function show(children: React.ReactNode, members = [BUILDS, BEN, GONE]) {
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const byId = new Map(members.map((member) => [member.userId, member]));
  store.setState({
    members: new Map([["r1", { status: "ready", byId, complete: true }]]),
    users: byId,
  });
  const users = { find: async () => [BUILDS, BEN, GONE] };
  const chat = {
    store,
    users,
    rooms: { loadOne: vi.fn() },
    members: { setDirect, loadPages },
  } as unknown as Chat;
  render(<ChatProvider value={chat}>{children}</ChatProvider>);
}

beforeEach(() => useLanguage.setState({ language: "en" }));
// jsdom has no layout.
beforeEach(() => {
  vi.spyOn(HTMLElement.prototype, "offsetHeight", "get").mockReturnValue(52);
  vi.spyOn(Element.prototype, "clientHeight", "get").mockReturnValue(520);
  return () => vi.restoreAllMocks();
});

test("bots are listed separately and are not offered direct messages or roles", async () => {
  show(<Members room={room({ role: "owner" })} onChoose={vi.fn()} />);
  const [users, , bots] = screen.getAllByRole("listitem") as [
    HTMLElement,
    HTMLElement,
    HTMLElement,
  ];
  expect(within(bots).getByRole("heading", { name: "Bots" })).toBeVisible();
  expect(within(users).getByText("@ben")).toBeVisible();
  expect(within(users).queryByText("Bot")).toBeNull();
  expect(within(bots).getByText("@builds")).toBeVisible();
  expect(within(bots).getByText("Bot")).toBeVisible();
  await userEvent.click(within(bots).getByRole("button", { name: "Actions for builds" }));
  expect(screen.getAllByRole("menuitem").map((item) => item.textContent)).toEqual([
    "Remove from the conversation",
  ]);
});

test.each([
  [false, ["builds", "ben"]],
  [true, ["ben"]],
])("lists the selectable users with single selection %s", async (single, names) => {
  show(<UserPicker single={single} chosen={[]} onChange={vi.fn()} />);
  await screen.findByText("@ben");
  const shown = screen.getAllByText(/^@/).map((name) => name.textContent);
  expect(shown).toEqual(names.map((name) => `@${name}`));
});

test("a deactivated member is marked", () => {
  show(<Members room={room()} onChoose={vi.fn()} />);
  expect(screen.getByText("Deactivated").closest("li")).toHaveTextContent("@gone");
});

test("chosen users with the same name are shown with their usernames", async () => {
  const namesake = member("ben2", { displayName: "ben" });
  show(<UserPicker chosen={[BEN, namesake]} onChange={vi.fn()} />);
  await screen.findByText("@ben");
  expect(screen.getByText("ben (@ben)")).toBeVisible();
  expect(screen.getByText("ben (@ben2)")).toBeVisible();
});

test("a room admin sees the sources of a membership and makes it direct", async () => {
  show(<Members room={room({ role: "admin" })} onChoose={vi.fn()} />);
  expect(screen.getByText("Via @sales · Via single sign-on")).toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: "Actions for ben" }));
  await userEvent.click(screen.getByRole("menuitem", { name: "Make a direct member" }));
  expect(setDirect).toHaveBeenCalledWith("r1", BEN.userId, true);
});

test("renders a few of 2,000 members, and finds the others", async () => {
  show(
    <Members room={room()} onChoose={vi.fn()} />,
    Array.from({ length: 2_000 }, (_, i) => member(`user${i}`)),
  );
  expect(screen.getAllByRole("listitem").length).toBeLessThan(20);
  await userEvent.type(screen.getByRole("searchbox"), "1999");
  expect(screen.getByRole("listitem")).toHaveTextContent("@user1999");
});

test("reports a failed load although some members are known", async () => {
  loadPages.mockRejectedValueOnce(new Error("offline"));
  show(<Members room={room()} onChoose={vi.fn()} />);
  await userEvent.click(await screen.findByRole("button", { name: "Try again" }));
  expect(screen.queryByRole("alert")).toBeNull();
});
