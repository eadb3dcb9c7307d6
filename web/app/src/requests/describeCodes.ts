import { ProblemError } from "@kodama/client";
import { describeError } from "@kodama/ui/requests";

/** Returns a `describeError` that uses these messages for their problem codes. */
export function describeCodes(texts: Readonly<Record<string, string>>): typeof describeError {
  return (error, t) =>
    (error instanceof ProblemError && texts[error.code]) || describeError(error, t);
}
