import type { EditorState, Transaction } from "prosemirror-state";
import { safeHref } from "../../../../markdown/links";
import type { Range } from "../../../../markdown/tree";
import { marks, schema } from "../schema";

export interface Link extends Range {
  readonly href: string;
}

/** Returns the link that contains the selection. Its ends do not count. */
export function linkAt({ selection: { $from, from, to, empty } }: EditorState): Link | undefined {
  const links: Link[] = [];
  $from.parent.forEach((node, offset) => {
    const href = marks.link.isInSet(node.marks)?.attrs["href"];
    const start = $from.start() + offset;
    const previous = links.at(-1);
    const joined = previous?.to === start && previous.href === href ? links.pop() : undefined;
    if (href) {
      links.push({ href, from: joined?.from ?? start, to: start + node.nodeSize });
    }
  });
  const margin = empty ? 1 : 0;
  return links.find((link) => link.from + margin <= from && to + margin <= link.to);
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
    : state.tr.addMark(from, to, marks.link.create({ href }));
}
