import type { Plugin, Rolldown } from "vite";

const SOURCE = "/src/early.ts";
const CONVERSATION = "/timeline/Conversation.tsx";
/** Modules that both a conversation and the inbox load right after their messages. */
const TOOLS = /\/(PinBar|MessageTools|DeliveryWarnings)\.tsx$/;

/** Returns the entry points that import a module statically, directly or not. */
function entriesOf(id: string, graph: Rolldown.ChunkingContext): string[] {
  const found = new Set([id]);
  const entries = [];
  for (const next of found) {
    const { importers = [], dynamicImporters = [], isEntry } = graph.getModuleInfo(next) ?? {};
    importers.forEach((importer) => void found.add(importer));
    if (isEntry || dynamicImporters.length > 0) {
      entries.push(next);
    }
  }
  return entries;
}

/** What the conversation shares with other lazy code would otherwise become many small chunks. */
function isInMainChunk(id: string, graph: Rolldown.ChunkingContext): boolean {
  if (graph.getModuleInfo(id)?.isEntry || TOOLS.test(id)) {
    return true;
  }
  // Through its index file, every module of a library appears to be imported.
  const entries = /\/app\/src\/|@tanstack/.test(id) ? entriesOf(id, graph) : [];
  return entries.length > 1 && entries.some((entry) => entry.endsWith(CONVERSATION));
}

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
