import { ProblemError } from "@kodama/client";
import { expect, test, vi } from "vitest";
import { withLanguage } from "./withLanguage";

test.each([
  ["de", "invalid", ["de", "en"]],
  ["en", "invalid", ["en"]],
  ["de", "busy", ["de"]],
])("a request in %s that fails with %s is sent in %j", async (language, code, attempts) => {
  const error = new ProblemError(422, code, "", undefined);
  const send = vi.fn().mockRejectedValue(error);

  await expect(withLanguage(language, send)).rejects.toBe(error);
  expect(send.mock.calls.flat()).toEqual(attempts);
});
