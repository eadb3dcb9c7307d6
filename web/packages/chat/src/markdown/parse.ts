import type { Mention, User } from "@kodama/client";
import { hasUsername } from "@kodama/ui/text";
import { useSyncExternalStore } from "react";
import { withMentions } from "./mentions";
import type { Block, Inline, ParsedText, Range } from "./tree";

type Parser = typeof import("./richText");

/** Matches any possible Markdown syntax. Most messages have none and need no parser. */
const MARKUP = /[*_~`[>|\\\u2063]|:\/\/|\b(?:mailto|tel):|^[ \t]*(?:-|\d{1,9}[.)])[ \t]/im;
const HAS_HEADING = /^#/m;

function hasMarkup(source: string, isNote: boolean): boolean {
  return MARKUP.test(source) || (isNote && HAS_HEADING.test(source));
}

const RETRY_DELAY_MS = 3_000;

let parser: Parser | undefined;
let loading: Promise<void> | undefined;
let retryTimer: ReturnType<typeof setTimeout> | undefined;
const waiting = new Set<() => void>();

/** Loads the parser, which is deferred until a text needs it. */
export function loadParser(): Promise<void> {
  loading ??= import("./richText").then(
    (loaded) => {
      parser = loaded;
      for (const listener of waiting) {
        listener();
      }
    },
    () => {
      loading = undefined; // The next text retries, or else the timer.
      clearTimeout(retryTimer);
      retryTimer = setTimeout(loadParser, RETRY_DELAY_MS);
    },
  );
  return loading;
}

/** Returns the parser, and re-renders the caller once it has loaded. */
export function useParser(): Parser | undefined {
  return useSyncExternalStore(subscribe, () => parser);
}

function subscribe(changed: () => void): () => void {
  waiting.add(changed);
  return () => waiting.delete(changed);
}

/** Whether a text is shown unformatted only because the parser has not loaded yet. */
export function needsParser(source: string, isNote = false): boolean {
  return parser === undefined && hasMarkup(source, isNote);
}

/**
 * Returns a test for whether an offset is plain text according to the tokenizer, and not code or an
 * address. For a text that needs the parser, the test returns false until the parser has loaded.
 */
export function plainTextTest(text: string, isTyping = false): (at: number) => boolean {
  let spans: readonly Range[] | undefined;
  return (at) => {
    spans ??= parser?.tokenize(text, isTyping);
    if (!spans && /[`/]/.test(text)) {
      void loadParser();
      return false;
    }
    return !spans?.some(({ from, to }) => from <= at && at < to);
  };
}

/** Parses a text. Until the parser has loaded, the text is returned unformatted. */
export function parseWithSource(typed: string, isNote = false): ParsedText {
  if (hasMarkup(typed, isNote)) {
    if (parser) {
      return parser.parseMarkdown(typed, isNote);
    }
    void loadParser();
  }
  return asTyped(typed.replace(/\r\n?/g, "\n"));
}

export function parse(source: string, isNote = false): readonly Block[] {
  return parseWithSource(source, isNote).blocks;
}

/**
 * Treats a text as unformatted. Drops leading and trailing blank lines and keeps all other
 * whitespace.
 */
function asTyped(source: string): ParsedText {
  if (source.trim() === "") {
    return { blocks: [], shown: [], marks: [], parts: [] };
  }
  const from = source.lastIndexOf("\n", source.length - source.trimStart().length - 1) + 1;
  const end = source.indexOf("\n", source.trimEnd().length);
  const to = end < 0 ? source.length : end;
  const children = source
    .slice(from, to)
    .split("\n")
    .flatMap((line): Inline[] => [
      { kind: "break" },
      ...(line === "" ? [] : [{ kind: "text", text: line } as const]),
    ]);
  return {
    blocks: [{ kind: "paragraph", children: children.slice(1) }],
    shown: [{ from, to }],
    marks: [],
    parts: [],
  };
}

/** Parses a text for a place that has no room for blocks. */
export function parseInline(
  source: string,
  mentions: readonly Mention[],
  isNote = false,
): readonly Inline[] {
  const blocks = withMentions(parse(source, isNote), source, mentions);
  return parser?.flatten(blocks) ?? (blocks[0]?.kind === "paragraph" ? blocks[0].children : []);
}

/** Returns the mentions of known users in a text for which the server lists none. */
export function mentionsByUsername(
  source: string,
  users: ReadonlyMap<unknown, User> | undefined,
): readonly Mention[] {
  return (users && parser?.findMentions(source, users.values())) ?? [];
}

/** Returns the text on one line, without formatting and with the display names of mentioned users. */
export function plainText(
  source: string,
  mentions?: readonly Mention[],
  users?: ReadonlyMap<string | null, User>,
  isNote = false,
): string {
  const textOf = (node: Inline): string => {
    const user = node.kind === "name" && users?.get(node.userId);
    if (user) {
      return `@${user.displayName}`;
    }
    if (node.kind === "name" && !hasUsername({ ...node, username: node.text.slice(1) })) {
      return "@…";
    }
    return "text" in node
      ? node.text
      : "children" in node
        ? node.children.map(textOf).join("")
        : " ";
  };
  return parseInline(source, mentions ?? mentionsByUsername(source, users), isNote)
    .map(textOf)
    .join("")
    .replace(/\s+/g, " ")
    .trim();
}
