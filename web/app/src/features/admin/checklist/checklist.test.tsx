import { member, SELF, showInChat } from "@kodama/chat/testing";
import { act, screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import { isLoopback } from "../../invitations/loopback";
import { useDismissed } from "./choices";
import { HomeChecklist } from "./HomeChecklist";

function show({ admin = true, users = 1, publicUrl = "http://127.0.0.1:8080", server = {} } = {}) {
  const api = {
    server: vi.fn(async () => server),
    admin: {
      config: { get: async () => ({ publicUrl }) },
      people: async () => ({ users: Array(users).fill(member(SELF)) }),
      audit: async () => ({ entries: [] }),
      metrics: async () => ({ processes: [{ backupAt: null }] }),
    },
  };
  showInChat(<HomeChecklist />, api, { self: { ...member(SELF), admin } });
  return api;
}

const states = async () =>
  (await screen.findAllByRole("listitem")).map((row) =>
    within(row).getByRole("img").getAttribute("aria-label"),
  );

beforeEach(() => useDismissed.setState([], true));

test("offers each step of a new server, and lets only the optional ones be skipped", async () => {
  show();
  expect(await states()).toEqual(Array(5).fill("To do"));
  expect(screen.getByRole("button", { name: "Invite" })).toBeVisible();
  expect(screen.getAllByRole("button", { name: "Skip" })).toHaveLength(3);
  await userEvent.click(screen.getByRole("button", { name: "Set up", description: /address/ }));
  expect(screen.getByDisplayValue(/KODAMA_HTTP_PUBLIC_URL/)).toBeVisible();
});

test("follows the server's state, and leaves the home page when no step is left", async () => {
  show({ users: 2, publicUrl: "https://chat.example.com", server: { email: true } });
  expect(await states()).toEqual(["Done", "Done", "To do", "Done", "To do"]);
  await userEvent.click(screen.getByRole("button", { name: "Skip", description: /Import/ }));
  await userEvent.click(screen.getByRole("button", { name: "Skip" }));
  expect(screen.queryByRole("region")).toBeNull();
  expect(show().server).not.toHaveBeenCalled();
});

test("sends no request for other users", async () => {
  const api = show({ admin: false });
  await act(() => vi.dynamicImportSettled());
  expect(api.server).not.toHaveBeenCalled();
  expect(screen.queryByRole("region")).toBeNull();
});

test("stays off the home page of a demo", async () => {
  show({ server: { demo: {} } });
  await waitFor(() => expect(useDismissed.getState()).toEqual(["home"]));
  expect(screen.queryByRole("region")).toBeNull();
});

test("recognizes addresses that other devices cannot reach", () => {
  const local = ["localhost", "chat.localhost", "127.0.0.1", "127.8.0.2", "[::1]", "0.0.0.0"];
  const others = ["192.168.0.4", "localhost.example.com", "127.0.0.1.example.com"];
  expect([...local, ...others].filter((host) => isLoopback(`http://${host}:80/`))).toEqual(local);
});
