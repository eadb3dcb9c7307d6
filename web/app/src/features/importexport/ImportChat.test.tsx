import { type Chat, ChatProvider } from "@kodama/chat";
import { render, screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import ImportChat from "./ImportChat";

it("previews and imports a rejected file with the chosen encoding", async () => {
  const beginImport = vi.fn(async (_: File, { encoding }: { encoding?: string }) =>
    encoding === "cp932"
      ? { state: "done", told: "", report: { counted: {} } }
      : { state: "failed", told: "line 2 is not valid UTF-8 text", report: {} },
  );
  const chat = { client: { api: { admin: { beginImport } } } } as unknown as Chat;
  const { container } = render(
    <ChatProvider value={chat}>
      <ImportChat />
    </ChatProvider>,
  );
  const file = new File(["x"], "staff.csv");
  await userEvent.upload(container.querySelector("input") as HTMLInputElement, file);
  expect(await screen.findByText("line 2 is not valid UTF-8 text")).toBeVisible();

  await userEvent.selectOptions(screen.getByLabelText(/encoding/), "Shift_JIS (CP932)");
  await userEvent.click(await screen.findByRole("button", { name: "Import now" }));

  expect(beginImport).toHaveBeenLastCalledWith(file, { dryRun: false, encoding: "cp932" });
});
