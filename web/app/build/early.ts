import type { Plugin, Rolldown } from "vite";

const SOURCE = "/src/early.ts";
/** Modules used by both the chat and the sign-in page. */
const SHARED =
  /lucide-react.dist.esm.(?!icons)|src.(ui.(Field|Link|clipboard)|requests.useAction|text.validation|i18n.Sentence)[.]tsx?$/;

/** Icons that every conversation loads. Each would otherwise be a chunk of its own. */
const ICONS =
  /icons.(bookmark-x|circle-slash|ellipsis|eye|face-[a-z-]+|pin|pin-off|trash|triangle-[a-z-]+)[.]m?js$/;

/**
 * Defines the startup chunks. `src/early.ts` and its imports form one chunk that runs as soon as it
 * loads. All other initial code forms a second, because each extra chunk costs a round trip. The
 * chat and the sign-in page get one chunk each, and `early.ts` loads the one that is needed.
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
                { name: "page", tags: ["$initial"], priority: 1 },
                { name: "shared", test: (id) => SHARED.test(id) || ICONS.test(id), priority: 0.6 },
                { name: "signin", test: /AuthPage.tsx$/, priority: 0.5 },
                { name: "chat", test: /ChatPage.tsx$/, priority: 0.4 },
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
