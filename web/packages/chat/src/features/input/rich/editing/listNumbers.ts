import type { Node } from "prosemirror-model";
import { Plugin } from "prosemirror-state";
import { Decoration, DecorationSet } from "prosemirror-view";
import { markersOf, nodes } from "../schema";

/** Shows list numbers as they were typed, where the browser would count differently. */
export const listNumbers = new Plugin({ props: { decorations: ({ doc }) => decorationsOf(doc) } });

function decorationsOf(doc: Node): DecorationSet {
  const found: Decoration[] = [];
  doc.descendants((node, pos) => {
    const markers = node.type === nodes.ordered_list ? markersOf(node) : [];
    const first = Number.parseInt(node.attrs["marker"], 10);
    let from = pos + 1;
    for (const [index, marker] of markers.entries()) {
      const to = from + node.child(index).nodeSize;
      if (marker !== `${first + index}.`) {
        found.push(Decoration.node(from, to, { style: `list-style-type: "${marker} "` }));
      }
      from = to;
    }
    return !node.isTextblock;
  });
  return DecorationSet.create(doc, found);
}
