import type { Message } from "@kodama/client";
import { render, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { ReportedParts } from "./ReportedParts";

test("shows what a reported message has besides its text", () => {
  const parts: Partial<Message> = {
    forwarded: {
      timestamp: "2026-05-01T12:00:00Z",
      content: "An insult",
      files: [{ fileId: "1", name: "a.txt", contentType: "text/plain", size: 9 }],
    },
    buttons: [{ id: "buy", label: "Buy" }],
    links: [{ url: "https://spam.example", title: "Jackpot" }],
  };
  render(<ReportedParts message={parts as Message} />);

  expect(screen.getAllByRole("definition").map((part) => part.textContent)).toEqual([
    "An insult",
    "a.txt",
    "Buy",
    "Jackpot\nhttps://spam.example",
  ]);
  expect(screen.queryByRole("link")).toBeNull();
});
