import type { Chat } from "@kodama/chat";
import { click, fill, room, showInChat } from "@kodama/chat/testing";
import { act, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { KeywordSetting } from "./KeywordSetting";
import { applyLargeChannelDefault } from "./largeChannels";
import NotificationSettings from "./NotificationSettings";
import { PauseSetting } from "./PauseSetting";

const STATE = { notificationSettings: { level: "all" } } as const;
const press = (name: string) => act(async () => click(name));

const showKeywords = (keywords: string[], setNotificationKeywords: unknown) =>
  showInChat(
    <KeywordSetting keywords={keywords} />,
    { setNotificationKeywords },
    {
      notificationSettings: { level: "all", keywords },
    },
  );

afterEach(() => void vi.useRealTimers());

test("a pause can be resumed, and ends by itself", async () => {
  vi.useFakeTimers({ now: new Date(2026, 4, 4, 22) });
  const api = { pauseNotifications: vi.fn(), resumeNotifications: vi.fn() };
  showInChat(<PauseSetting />, api, STATE);

  await press("Until tomorrow");
  expect(api.pauseNotifications).toHaveBeenCalledWith(new Date(2026, 4, 5, 8).toISOString());
  await press("Resume notifications");
  expect(api.resumeNotifications).toHaveBeenCalledOnce();
  expect(screen.queryByText(/^Paused/)).toBeNull();

  await press("30 minutes");
  screen.getByText(/^Paused/);
  act(() => void vi.advanceTimersByTime(30 * 60_000));
  expect(screen.queryByText(/^Paused/)).toBeNull();
});

test("adds and removes keywords, and keeps the text after a failure", async () => {
  const save = vi.fn().mockRejectedValueOnce(new Error("offline"));
  showKeywords(["deploy"], save);

  fill("Keywords", "障害、on call, deploy,");
  await press("Add keyword");
  await press("Add keyword");
  expect(save.mock.calls).toEqual(Array(2).fill([["deploy", "障害", "on call"]]));
  expect(screen.getByLabelText("Keywords")).toHaveProperty("value", "");

  await press("Remove deploy");
  expect(save).toHaveBeenLastCalledWith(["障害", "on call"]);
});

test("requests the default for large channels once, when the user is in one", () => {
  const setLargeChannelLevel = vi.fn(async () => undefined);
  const chat = showInChat(null, { setLargeChannelLevel }, STATE);
  applyLargeChannelDefault(chat as unknown as Chat);
  const grow = (membersCount: number) =>
    chat.store.setState({ rooms: new Map([["r1", room({ roomType: "channel", membersCount })]]) });

  grow(100);
  expect(setLargeChannelLevel).not.toHaveBeenCalled();
  grow(101);
  grow(102);
  expect(setLargeChannelLevel.mock.calls).toEqual([["default"]]);
});

test("a keyword that is removed during a request does not restore the previous one", async () => {
  const response = Promise.withResolvers<void>();
  const save = vi.fn(() => response.promise);
  showKeywords(["a", "b", "c"], save);

  await press("Remove a");
  await press("Remove a");
  await press("Remove b");
  await act(async () => response.resolve());
  expect(save.mock.calls).toEqual([[["b", "c"]], [["c"]]]);
});

test("changes during a request build on each other, and a failure restores the saved ones", async () => {
  const [first, second] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const save = vi.fn().mockReturnValueOnce(first.promise).mockReturnValue(second.promise);
  const api = { setNotificationSettings: save, emailNotificationSettings: async () => ({}) };
  const { store } = showInChat(<NotificationSettings />, api, STATE);
  const choose = (element: HTMLElement | undefined) => act(async () => element?.click());
  const quietHours = () => screen.getByRole("switch", { name: "Quiet hours" });

  await choose(screen.getAllByRole("radio").at(1));
  await choose(quietHours());
  expect(quietHours()).toBeChecked();
  await act(async () => first.resolve());
  expect(save).toHaveBeenLastCalledWith({ level: "mentions", quietHours: expect.anything() });

  await act(async () => second.reject(new Error("offline")));
  expect(store.getState().notificationSettings).toEqual({ level: "mentions" });
});
