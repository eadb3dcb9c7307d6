import type { Plugin, Rolldown } from "vite";

const SOURCE = "/src/early.ts";
const NAMED = ["early", "rolldown-runtime", "tools"];

/**
 * Defines the startup chunks. `src/early.ts` and its imports form one chunk that runs as soon as it
 * loads. The rest of the chat forms a second, because each extra chunk costs a round trip and
 * compresses worse.
 */
export function early(): Plugin {
  return {
    name: "kodama-early",
    apply: "build",
    config: () => ({
      build: {
        rolldownOptions: {
          output: {
            // The initial script lists every chunk, so shared chunks get no name.
            chunkFileNames: ({ isDynamicEntry, name }) =>
              isDynamicEntry || NAMED.includes(name)
                ? "assets/[name]-[hash].js"
                : "assets/[hash].js",
            codeSplitting: {
              groups: [
                {
                  name: "early",
                  test: (id) =>
                    id.endsWith(SOURCE) || /rolldown.runtime|vite.preload-helper/.test(id),
                  priority: 2,
                },
                { name: "page", tags: ["$initial"], priority: 1 },

                // Every conversation loads these three right after its messages.
                {
                  name: "tools",
                  test: /(PinBar|MessageTools|DeliveryWarnings).tsx$/,
                  priority: 0.2,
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
