import type { KodamaClient, Message } from "@kodama/client";
import { unlessRejected } from "../../chat/store/refresher";
import { draftKeyOf, parseDraftKey } from "./draftKey";
import type { Drafts, ReplacedText } from "./drafts";

/** For each draft. A further text displaces the oldest. */
const MAX_REPLACED = 20;
/** Texts are compared by their substrings of this length, which works in any script. */
const GRAM_LENGTH = 4;
/** A correction changes at most this many of those substrings, and at most a third of them. */
const MAX_CHANGED_GRAMS = 20;
const MAX_CLOCK_SKEW_MS = 300_000;
const SEARCHED_MESSAGES = 200;

/** Whether `whole` contains `text`, apart from small corrections. */
export function preserves(whole: string, text: string): boolean {
  const trimmed = text.trim();
  const count = Math.max(1, trimmed.length - GRAM_LENGTH + 1);
  let allowed = Math.min(count / 3, MAX_CHANGED_GRAMS);
  for (let at = 0; at < count && allowed >= 0; at++) {
    allowed -= Number(!whole.includes(trimmed.slice(at, at + GRAM_LENGTH)));
  }
  return allowed >= 0;
}

export function keepReplaced(drafts: Drafts, key: string, replaced: ReplacedText): void {
  const others = drafts.replaced(key).filter(({ text }) => !replaced.text.includes(text));
  drafts.setReplaced(key, [...others, replaced].slice(-MAX_REPLACED));
}

/** Discards the replaced texts that one of the user's own messages contains. */
export function discardSent(
  drafts: Drafts,
  message: Pick<Message, "roomId" | "threadSeq" | "content">,
  sentAtMs = Date.now(),
): void {
  const key = draftKeyOf(message.roomId, message.threadSeq);
  for (const { text, writtenAtMs } of drafts.replaced(key)) {
    if (sentAtMs > writtenAtMs - MAX_CLOCK_SKEW_MS && preserves(message.content, text)) {
      drafts.discardReplaced(key, text);
    }
  }
}

/** Discards the newly replaced texts that another device has sent or scheduled, and offers the rest. */
export async function checkReplaced(drafts: Drafts, { api, userId }: KodamaClient): Promise<void> {
  for (const key of drafts.storage.keys()) {
    const unchecked = () =>
      drafts.replaced(key).flatMap(({ text, isUnsent }) => (isUnsent ? [] : text));
    const texts = unchecked();
    if (texts.length === 0) {
      continue;
    }
    const { roomId, seq: threadSeq } = parseDraftKey(key);
    const range = { limit: SEARCHED_MESSAGES, ...(threadSeq && { threadSeq }) };
    const page = await api.messages(roomId, range).catch(unlessRejected);
    for (const message of page?.messages ?? []) {
      if (message.userId === userId) {
        discardSent(drafts, message, Date.parse(message.timestamp));
      }
    }
    for (const message of unchecked().length > 0 ? (await api.scheduled.list()).scheduled : []) {
      discardSent(drafts, message);
    }
    drafts.setReplaced(
      key,
      drafts
        .replaced(key)
        .map((one) => (texts.includes(one.text) ? { ...one, isUnsent: true } : one)),
    );
  }
}
