import type { Plugin } from "vite";

const ASSERTION = /throw new RangeError\(.*\);$/gm;

/** Removes the messages of ProseMirror's assertions, as React does in production. They still throw. */
export function withoutEditorMessages(): Plugin {
  return {
    name: "kodama-editor-errors",
    transform: {
      filter: { id: /\/node_modules\/prosemirror-/ },
      handler: (code) => ({
        code: code.replace(ASSERTION, 'throw new RangeError("editor");'),
        map: null,
      }),
    },
  };
}
