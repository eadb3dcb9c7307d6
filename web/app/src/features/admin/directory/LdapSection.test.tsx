import { click, showInChat } from "@kodama/chat/testing";
import type { LdapSyncReport } from "@kodama/client";
import { act, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { LdapSection } from "./LdapSection";

const STOPPED: LdapSyncReport = {
  state: "stopped",
  finishedAt: "2026-01-01T00:00:00.000Z",
  users: { created: 0, updated: 0, deactivated: 40, reactivated: 0 },
  groups: { created: 0, updated: 0, deleted: 0 },
  changes: [],
  problems: [{ dn: "uid=<b>ken</b>", detail: "Duplicate email address." }],
  problemsCount: 3,
};

afterEach(() => vi.useRealTimers());

test("polls only while a sync runs, also after a failed request", async () => {
  vi.useFakeTimers();
  const status = vi
    .fn()
    .mockResolvedValueOnce({ configured: true, running: true })
    .mockRejectedValueOnce(new Error("offline"))
    .mockResolvedValue({ configured: true, lastSync: STOPPED });
  await act(async () => showInChat(<LdapSection />, { admin: { ldap: { status } } }));
  expect(screen.getByRole("button", { name: "Sync now" })).toHaveAttribute("aria-disabled", "true");
  expect(screen.queryByRole("button", { name: "Force sync" })).toBeNull();
  for (let round = 0; round < 4; round++) {
    await act(() => vi.advanceTimersByTimeAsync(60_000));
  }
  expect(status).toHaveBeenCalledTimes(3);
  expect(screen.getByText("uid=<b>ken</b>")).toBeInTheDocument();
  expect(screen.getByText("and 2 more")).toBeInTheDocument();
  click("Force sync");
  expect(screen.getByRole("dialog")).toHaveTextContent("40 users to deactivate");
});
