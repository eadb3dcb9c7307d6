import { ProblemError } from "@kodama/client";
import { screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { click, fill, showInChat } from "../../../test/show";
import { message } from "../../../test/values";
import ReportDialog from "./ReportDialog";

test("a report needs 1 to 1,000 characters, and a failure keeps them", async () => {
  const report = vi.fn().mockRejectedValue(new ProblemError(503, "busy", "", undefined));
  const onClose = vi.fn();
  showInChat(<ReportDialog message={message(3)} onClose={onClose} />, { moderation: { report } });
  for (const reason of [" ", "x".repeat(1_001), "😡".repeat(1_000)]) {
    fill("Reason", reason);
    click("Report");
  }
  expect(await screen.findByRole("alert")).toHaveTextContent("The server is busy.");
  expect(report).toHaveBeenCalledExactlyOnceWith("r1", 3, "😡".repeat(1_000), {
    messageId: "1003",
  });
  expect(screen.getByLabelText("Reason")).toHaveValue("😡".repeat(1_000));
  expect(onClose).not.toHaveBeenCalled();
});
