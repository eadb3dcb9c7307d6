import { showInChat } from "@kodama/chat/testing";
import { screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import UsagePage from "./UsagePage";

it("summarizes the chosen period and lists its days in a table", async () => {
  const days = [
    { date: "2027-02-28", activeUsers: 2, messages: 1000 },
    { date: "2027-03-01", activeUsers: 2, messages: 5, fileBytes: 2e6, databaseBytes: 9e6 },
  ];
  const usage = vi.fn(async () => ({ days, activeUsers: 3, complete: false }));
  showInChat(<UsagePage />, { admin: { usage } });
  await userEvent.click(screen.getByRole("radio", { name: "90 days" }));
  await userEvent.click(await screen.findByText("Show as a table"));

  expect(usage).toHaveBeenLastCalledWith(90, expect.anything());
  expect(screen.getByRole("figure", { name: "Messages" })).toHaveTextContent("1,005in this period");
  expect(screen.getByRole("figure", { name: "Active users" })).toHaveTextContent("3in this period");
  expect(screen.getByRole("row", { name: "2027-02-28 2 1,000 – –" })).toBeVisible();
  expect(screen.getByRole("status")).toHaveTextContent("not been counted yet");
});
