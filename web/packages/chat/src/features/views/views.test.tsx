import { type BotHome, type BotView, ProblemError, type Room, type ViewsApi } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { reportReconnect } from "@kodama/ui/requests";
import { act, cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { beforeEach, expect, test, vi } from "vitest";
import { click, fill } from "../../../test/show";
import { member, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import BotTabs from "./BotTabs";
import Modals from "./Modals";

const form: BotView = {
  viewId: "1",
  rootViewId: "1",
  userId: "bot",
  version: 1,
  title: "Form",
  submit: "Send",
  blocks: [{ type: "input", label: "Name", element: { type: "text_input", id: "c1" } }],
};
const views = {
  list: vi.fn<ViewsApi["list"]>(),
  submit: vi.fn<ViewsApi["submit"]>(),
  close: vi.fn<ViewsApi["close"]>(),
  home: vi.fn<ViewsApi["home"]>(),
  openTab: vi.fn<ViewsApi["openTab"]>(),
};
const listeners = new Map<string, (event: object) => void>();

/** Renders with a new chat, as after a reload. */
async function show(children: ReactNode = <Modals tabId="tab" />) {
  cleanup();
  const store = createChatStore(member(SELF));
  store.setState({ users: new Map([["bot", { ...member("bot"), displayName: "Ops" }]]) });
  const on = (name: string, listener: () => void) => void listeners.set(name, listener);
  const chat = { client: { api: { views }, userId: SELF, on }, store, users: { request: vi.fn() } };
  await act(async () =>
    render(<ChatProvider value={chat as unknown as Chat}>{children}</ChatProvider>),
  );
}

async function serve(open: readonly BotView[], event = "state") {
  views.list.mockResolvedValue(open);
  await act(async () => listeners.get(event)?.({ changed: "views" }));
}

const field = () => screen.getByLabelText("Name");

beforeEach(() => {
  vi.resetAllMocks();
  sessionStorage.clear();
  useLanguage.setState({ language: "en" });
  views.list.mockResolvedValue([form]);
  views.close.mockResolvedValue();
});

test("input survives an update, a reload, Escape in a pushed view, and going back", async () => {
  await show();
  expect(screen.getByRole("dialog", { name: "Form" })).toHaveAccessibleDescription("Ops (bot)");
  fill("Name", "Ann");
  await serve([{ ...form, version: 2, title: "Updated" }], "welcome");
  expect(screen.getByRole("dialog")).toHaveAccessibleName("Updated");
  await serve([form, { ...form, viewId: "2" }]);
  await show();
  expect(field()).toHaveValue("");

  fireEvent.keyDown(field(), { key: "Escape" });
  click("Keep editing");
  click("Back");

  expect(field()).toHaveValue("Ann");
  expect(views.close).toHaveBeenCalledExactlyOnceWith("2", { state: { c1: [] } });
  await serve([]);
  expect(sessionStorage).toHaveLength(0);
});

test("a form is checked, sent once, and kept after each kind of error", async () => {
  await show();
  await act(async () => click("Send"));
  expect(field()).toHaveFocus();
  expect(views.submit).not.toHaveBeenCalled();

  fill("Name", "Ann");
  views.submit.mockRejectedValueOnce(new ProblemError(502, "bot_failed", "", undefined));
  click("Send");
  click("Send");
  await screen.findByText(/did not respond/);
  expect(views.submit).toHaveBeenCalledExactlyOnceWith("1", { version: 1, state: { c1: ["Ann"] } });

  views.submit.mockResolvedValue({
    errors: [{ controlId: "c1", message: "Taken" }, { message: "Too late" }],
  });
  click("Send");
  await screen.findByText("Too late");
  expect(field()).toHaveAccessibleDescription(/Taken/);
  expect(field()).toHaveValue("Ann");
});

test("a modal closes while offline, and on the server after the reconnect", async () => {
  await show();
  views.close.mockRejectedValueOnce(new Error("offline"));
  await act(async () => click("Close"));
  await serve([form]);
  expect(screen.queryByRole("dialog")).toBeNull();

  reportReconnect();

  expect(views.close).toHaveBeenCalledTimes(2);
});

test.each<
  [string, Partial<BotHome>, Partial<Room>, number | undefined, string, string | undefined]
>([
  ["a Home tab", {}, {}, undefined, "home", "all"],
  ["unread messages", {}, { unread: 1 }, undefined, "messages", undefined],
  ["a link to a message", {}, {}, 1, "messages", undefined],
  ["no Home tab", { homeTab: false }, {}, undefined, "messages", undefined],
  [
    "messages in a hidden tab",
    { messagesTabHidden: true },
    { unread: 1 },
    undefined,
    "messages",
    "composer",
  ],
])("the first tab of a bot with %s", async (_, home, fields, seq, tab, hidden) => {
  views.home.mockResolvedValue({
    homeTab: true,
    messagesTabHidden: false,
    messagesTabReadOnly: false,
    ...home,
  });
  const onHide = vi.fn();
  await show(
    <BotTabs
      room={{ unread: 0, lastSeq: 1, ...fields } as Room}
      botId="bot"
      seq={seq}
      onHide={onHide}
    />,
  );

  await waitFor(() => expect(views.openTab).toHaveBeenCalledExactlyOnceWith("bot", tab));
  expect(onHide).toHaveBeenLastCalledWith(hidden);
});
