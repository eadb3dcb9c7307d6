import { ProblemError } from "@kodama/client";

const REASONS = [
  ["file_type", "file.policy.type"],
  ["malware", "file.policy.infected"],
  ["encrypted_file", "file.policy.encrypted"],
  ["scan_limit", "file.policy.limit"],
  ["scanner_unavailable", "file.policy.outage"],
] as const;

/** The key of a text that explains why the upload policy rejected a file. */
export type PolicyReason = (typeof REASONS)[number][1];

/** Recognizes a rejection by the upload policy in an error or its `reason`. */
export function policyReasonOf(error: unknown): PolicyReason | undefined {
  const reason = error instanceof ProblemError ? error.reason : error;
  return REASONS.find(([name]) => name === reason)?.[1];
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
    return response.status >= 400 ? policyReasonOf((await response.json()).reason) : undefined;
  } catch {
    return undefined; // The browser reports other failures.
  }
}
