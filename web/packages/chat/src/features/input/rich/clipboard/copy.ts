import { DOMSerializer, type Fragment } from "prosemirror-model";
import type { EditorProps } from "prosemirror-view";
import { withoutMarkers } from "../../../../markdown/markers";
import { nodes, schema, TAGS } from "../schema";
import { write } from "../source/write";

const formatted = new DOMSerializer(
  DOMSerializer.nodesFromSchema(schema),
  Object.fromEntries(
    Object.entries(TAGS).map(([name, tag]) => [name, ({ attrs }) => [tag, attrs, 0]]),
  ),
);

const markdownOf = (lines: Fragment) => write(nodes.doc.create(null, lines)).text;

/** Copies the Markdown. The HTML carries it with its invisible markers, for a paste in Kodama. */
export const COPYING: EditorProps = {
  clipboardTextSerializer: ({ content }) => withoutMarkers(markdownOf(content)),
  clipboardSerializer: {
    serializeFragment(lines) {
      const holder = document.createElement("div");
      holder.setAttribute("data-as-typed", markdownOf(lines));
      return formatted.serializeFragment(lines, {}, holder);
    },
  } as DOMSerializer,
};
