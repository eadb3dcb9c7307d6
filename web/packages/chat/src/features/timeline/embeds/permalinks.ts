import type { MessageRef } from "@kodama/client";
import { host, parseRoute } from "@kodama/ui/browser";
import { parse } from "../../../markdown/parse";
import type { Block, Inline } from "../../../markdown/tree";

/** The same limit as for link previews. */
const MAX_PERMALINKS = 3;

/** Returns the message that a URL of this server points to, or undefined for any other URL. */
export function parsePermalink(url: string): MessageRef | undefined {
  if (!url.startsWith(`${host.origin}${host.base}/r/`)) {
    return undefined;
  }
  const route = parseRoute(new URL(url).pathname);
  if (route.page !== "room") {
    return undefined;
  }
  const seq = route.seq ?? route.root;
  return seq === undefined ? undefined : { roomId: route.roomId, seq };
}

/** Returns the first distinct messages that a text links to. A URL in code is not a link. */
export function permalinksIn(content: string): readonly MessageRef[] {
  const all = parse(content)
    .flatMap(urlsIn)
    .flatMap((url) => parsePermalink(url) ?? []);
  const distinct = new Map(all.map((link) => [`${link.roomId}/${link.seq}`, link]));
  return [...distinct.values()].slice(0, MAX_PERMALINKS);
}

function urlsIn(node: Block | Inline): readonly string[] {
  switch (node.kind) {
    case "link":
      return [node.href];
    case "list":
      return node.items.flatMap(({ children }) => children.flatMap(urlsIn));
    case "table":
      return node.rows.flat(2).flatMap(urlsIn);
    default:
      return "children" in node ? node.children.flatMap(urlsIn) : [];
  }
}
