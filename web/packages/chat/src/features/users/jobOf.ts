import type { User } from "@kodama/client";

/** Returns the job title and department in one line, or an empty string. */
export function jobOf({ jobTitle, department }: User): string {
  return [jobTitle, department].filter(Boolean).join(" · ");
}
