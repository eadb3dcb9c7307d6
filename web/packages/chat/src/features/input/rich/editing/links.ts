import type { Mark } from "prosemirror-model";
import type { EditorState, Transaction } from "prosemirror-state";
import { safeHref } from "../../../../markdown/links";
import type { Range } from "../../../../markdown/tree";
import { marks, schema } from "../schema";
import { rangesOf } from "../source/write";
import { formatContent } from "./formats";

export interface Link extends Range {
  readonly href: string;
}

/** Returns the link that contains the selection. Its ends do not count. */
export function linkAt({ doc, selection: { from, to, empty } }: EditorState): Link | undefined {
  const margin = empty ? 1 : 0;
  const range = rangesOf(doc, "link").find(
    (link) => link.from + margin <= from && to + margin <= link.to,
  );
  const href = range && marks.link.isInSet(doc.nodeAt(range.from)?.marks ?? [])?.attrs["href"];
  return range && href ? { ...range, href } : undefined;
}

/** Returns the URL for a typed address, or null if it cannot be linked. The scheme is optional. */
export function hrefOf(address: string): string | null {
  const text = address.trim();
  const hasScheme = /^[a-z][a-z0-9+-]*:(?!\d+(?:\/|$))|^tel:/i.test(text);
  const scheme = /^[^\s/@]+@[^\s/@]+$/.test(text) ? "mailto:" : "https://";
  return /\s/.test(text) ? null : safeHref(hasScheme ? text : scheme + text);
}

/** Links the selection or changes its link. Null removes the link. Without text, the URL is inserted. */
export function setLink(state: EditorState, href: string | null): Transaction {
  const { from, to } = linkAt(state) ?? state.selection;
  if (href === null) {
    return state.tr.removeMark(from, to, marks.link);
  }
  return from === to
    ? state.tr.replaceSelectionWith(schema.text(href))
    : formatContent(state.tr, from, to, linkTo(href));
}

/** Encodes the characters that would end the destination of a Markdown link, or start syntax in it. */
export function linkTo(url: string): Mark {
  const href = url.replace(
    /[()`|\\ ]/g,
    (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return marks.link.create({ href });
}
