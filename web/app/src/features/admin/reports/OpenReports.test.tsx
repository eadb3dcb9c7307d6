import { member, SELF, showInChat } from "@kodama/chat/testing";
import { act, screen } from "@testing-library/react";
import { expect, onTestFinished, test, vi } from "vitest";
import { OpenReports } from "./OpenReports";

test.each([true, false])("announces a new report only to an administrator: %s", async (admin) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const list = vi.fn(async () => ({ reports: [] as object[] }));
  const self = { ...member(SELF), admin };
  await act(async () => showInChat(<OpenReports />, { admin: { reports: { list } } }, { self }));
  expect(screen.queryByRole("link")).toBeNull();

  list.mockResolvedValue({ reports: [{}] });
  await act(() => vi.advanceTimersByTimeAsync(30_000));
  expect(screen.queryAllByRole("link", { name: "1 report to review" })).toHaveLength(admin ? 1 : 0);
  expect(list).toHaveBeenCalledTimes(admin ? 2 : 0);
});
