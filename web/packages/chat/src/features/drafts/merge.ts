import type { DraftPoll } from "@kodama/client";
import type { DraftDetails } from "./drafts";
import { sanitizeText } from "./sanitize";

export interface DraftValue extends DraftDetails {
  readonly content: string;
}

export const EMPTY: DraftValue = { content: "" };

/** Returns a draft in the one form in which it is compared and saved. */
export function normalize(draft: DraftValue): DraftValue {
  const { content, quoteSeq, inRoom, confirm, poll, files } = draft;
  return {
    content: sanitizeText(content),
    quoteSeq,
    inRoom: inRoom || undefined,
    confirm: confirm || undefined,
    poll: poll && {
      question: poll.question && sanitizeText(poll.question),
      options: poll.options.map(sanitizeText),
      multiple: poll.multiple,
      anonymous: poll.anonymous,
    },
    files: files?.length ? files : undefined,
  };
}

/** Compares normalized drafts or their fields. Files are compared by ID. */
export function isSame<T>(a: T, b: T): boolean {
  const text = (value: T) => JSON.stringify(value, (_, field) => field?.fileId ?? field);
  return text(a) === text(b);
}

/** A three-way merge. If both sides have changed a text, the result has both versions. */
export function merge(base: DraftValue, local: DraftValue, remote: DraftValue): DraftValue {
  const field = <K extends keyof DraftValue>(
    name: K,
    both = (ours: DraftValue[K], theirs: DraftValue[K]) => ours ?? theirs,
  ): DraftValue[K] => {
    const ours = local[name];
    const theirs = remote[name];
    if (isSame(ours, base[name])) {
      return theirs;
    }
    return isSame(theirs, base[name]) || isSame(theirs, ours) ? ours : both(ours, theirs);
  };
  const has = ({ files }: DraftValue, id: string) => files?.some(({ fileId }) => fileId === id);
  return normalize({
    content: field("content", joinTexts),
    quoteSeq: field("quoteSeq"),
    inRoom: field("inRoom"),
    confirm: field("confirm"),
    poll: field("poll", (ours, theirs) =>
      ours && theirs ? joinPolls(ours, theirs) : (ours ?? theirs),
    ),
    files: field("files", (ours = [], theirs = []) => [
      ...theirs.filter(({ fileId }) => has(local, fileId) || !has(base, fileId)),
      ...ours.filter(({ fileId }) => !has(remote, fileId) && !has(base, fileId)),
    ]),
  });
}

/** Lines that start or end both texts appear once. The local text comes last, where the user types. */
function joinTexts(local: string, remote: string): string {
  const covers = (whole: string, part: string) => `\n${whole}`.includes(`\n${part}`);
  if (covers(local, remote) || covers(remote, local)) {
    return local.length > remote.length ? local : remote;
  }
  const [ours, theirs] = [local.split("\n"), remote.split("\n")];
  const start = ours.findIndex((line, index) => line !== theirs[index]);
  let end = 0;
  while (
    start + end < Math.min(ours.length, theirs.length) &&
    ours.at(-1 - end) === theirs.at(-1 - end)
  ) {
    end++;
  }
  return [...theirs.slice(0, theirs.length - end), ...ours.slice(start)].join("\n");
}

function joinPolls(local: DraftPoll, remote: DraftPoll): DraftPoll {
  const added = remote.options.filter((option) => option && !local.options.includes(option));
  return {
    question: joinTexts(local.question ?? "", remote.question ?? "") || undefined,
    options: [...local.options, ...added],
    multiple: local.multiple || remote.multiple,
    anonymous: local.anonymous || remote.anonymous,
  };
}
