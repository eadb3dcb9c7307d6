import { ProblemError } from "@kodama/client";

const REASONS = [
  ["This file type is not allowed.", "file.policy.type"],
  ["The virus scanner found malware", "file.policy.infected"],
  ["This file exceeds the limits of the virus scanner.", "file.policy.limit"],
  ["The virus scanner is unavailable.", "file.policy.outage"],
] as const;

/** The key of a text that explains why the upload policy rejected a file. */
export type PolicyReason = (typeof REASONS)[number][1];

/** Recognizes a rejection by the upload policy in an error or its `detail`. */
export function policyReasonOf(error: unknown): PolicyReason | undefined {
  const detail = error instanceof ProblemError ? error.detail : String(error);
  return REASONS.find(([start]) => detail.startsWith(start))?.[1];
}

/** Returns why the virus scanner blocks a download, which a browser would fail without a reason. */
export async function checkDownload(url: string): Promise<PolicyReason | undefined> {
  if (!url.includes("&scan=")) {
    return undefined;
  }
  try {
    const response = await fetch(url, {
      headers: { Range: "bytes=0-0" },
      redirect: "manual",
      cache: "no-store",
    });
    return response.status >= 400 ? policyReasonOf((await response.json()).detail) : undefined;
  } catch {
    return undefined; // The browser reports other failures.
  }
}
