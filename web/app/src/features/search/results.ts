import { routeOf } from "@kodama/chat/messages";
import type { Attachment, SearchResult } from "@kodama/client";
import type { Item } from "../listdetail/selection";
import { fileTypeOf } from "./fileType";
import type { FileType } from "./view";

/** A row of the results: a message, or on the Files tab one of its files. */
export interface Hit extends Item {
  readonly message: SearchResult;
  readonly file?: Attachment;
  /** The nearby message that has the words of the query, unless its group shows that already. */
  readonly context?: SearchResult | undefined;
}

/** The hits in one thread, or a single hit. */
export interface HitGroup {
  readonly key: string;
  /** The thread's first message, unless it is one of the hits or is unavailable. */
  readonly root?: SearchResult | undefined;
  readonly hits: readonly Hit[];
}

function contextOf({ roomId, contextSeq }: SearchResult, nearby: readonly SearchResult[]) {
  return nearby.find((other) => other.roomId === roomId && other.seq === contextSeq);
}

/** Groups messages by thread. A group has the position of its first hit, and starts with its first message. */
export function groupByThread(
  messages: readonly SearchResult[],
  roots: readonly SearchResult[],
  nearby: readonly SearchResult[],
): readonly HitGroup[] {
  const keyOf = ({ roomId, seq, threadSeq = seq }: SearchResult) => `${roomId}/${threadSeq}`;
  const groups = new Map<string, Hit[]>();
  for (const message of messages) {
    const hits = groups.get(keyOf(message)) ?? [];
    const context =
      message.contextSeq === message.threadSeq ? undefined : contextOf(message, nearby);
    const hit = { key: message.messageId, to: routeOf(message), message, context };
    groups.set(keyOf(message), message.threadSeq === undefined ? [hit, ...hits] : [...hits, hit]);
  }
  const rootOf = new Map(roots.map((root) => [keyOf(root), root]));
  return [...groups].map(([key, hits]) => ({
    key,
    root: hits[0]?.message.threadSeq === undefined ? undefined : rootOf.get(key),
    hits,
  }));
}

/** Lists the files of one type. If only some files of a message match, it omits the others. */
export function listFiles(
  messages: readonly SearchResult[],
  type: FileType,
  matchesName: (name: string) => boolean,
  nearby: readonly SearchResult[],
): readonly HitGroup[] {
  return messages.flatMap((message) => {
    const files = [...(message.files ?? []), ...(message.forwarded?.files ?? [])];
    const matching = files.filter(
      ({ fileId, name }) =>
        message.fileMatches?.some((match) => match.fileId === fileId) || matchesName(name),
    );
    return (matching.length > 0 ? matching : files)
      .filter((file) => type === "all" || fileTypeOf(file) === type)
      .map((file) => {
        const key = `${message.messageId}-${file.fileId}`;
        const context = contextOf(message, nearby);
        return { key, hits: [{ key, to: routeOf(message), message, file, context }] };
      });
  });
}
