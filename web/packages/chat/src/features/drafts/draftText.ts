import type { Drafts } from "./drafts";

/** All that the user has typed into a draft, including its poll. */
export function typedTextOf(drafts: Drafts, draftKey: string): string {
  const { poll } = drafts.details(draftKey);
  const options = poll?.options.filter(Boolean).map((option) => `- ${option}`) ?? [];
  return [drafts.get(draftKey), poll?.question, ...options].filter(Boolean).join("\n");
}
