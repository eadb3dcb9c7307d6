import { join } from "node:path";
import type { Plugin, Rolldown } from "vite";
import { isInMainChunk, lazyChunkOf } from "./chunks.ts";

export const APP_ENTRY = join(import.meta.dirname, "../src/main");
const SOURCE = "/src/early.ts";

/**
 * Defines the startup chunks. `src/early.ts` and its imports form one chunk that runs as soon as it
 * loads. The rest of the chat forms a second, because each extra chunk costs a round trip and
 * compresses worse. Only the code that is specific to the conversation or the inbox is separate.
 */
export function early(): Plugin {
  return {
    name: "kodama-early",
    apply: "build",
    config: () => ({
      build: {
        rolldownOptions: {
          output: {
            codeSplitting: {
              groups: [
                {
                  name: "early",
                  test: (id) =>
                    id.endsWith(SOURCE) || /rolldown.runtime|vite.preload-helper/.test(id),
                  priority: 2,
                },
                {
                  debugName: "index",
                  name: (id, graph) => (isInMainChunk(id, graph) ? "index" : null),
                  priority: 1,
                },
                { debugName: "lazy", name: lazyChunkOf, includeDependenciesRecursively: false },
              ],
            },
          },
        },
      },
    }),
    transformIndexHtml: {
      order: "post",
      handler: (html, { bundle = {} }) => {
        const chunk = Object.values(bundle).find(
          (file): file is Rolldown.OutputChunk => file.type === "chunk" && file.name === "early",
        );
        const src = `/${chunk?.fileName}`;
        const preload = `<link rel="modulepreload" crossorigin href="${src}">`;
        if (!html.includes(preload)) {
          throw new Error("the page does not use the early script");
        }
        return html.replace(
          preload,
          `<script type="module" async fetchpriority="high" crossorigin src="${src}"></script>`,
        );
      },
    },
  };
}
