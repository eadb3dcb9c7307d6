import type { Plugin, Rolldown } from "vite";

const SOURCE = "/src/early.ts";
/** What both the chat and the way in use. */
const SHARED =
  /lucide-react.dist.esm.(?!icons)|src.(ui.(Field|Link)|requests.useAction|text.validation|i18n.Sentence)[.]tsx?$/;

/**
 * Makes a chunk of its own of `src/early.ts` and what that uses, which the browser runs as soon as it is
 * there, and one of all else that the page begins with: each further one would cost it a trip. The chat and
 * the way in are one each, of which `early.ts` asks for that which is wanted.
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
                { name: "shared", test: SHARED, priority: 0.6 },
                { name: "signin", test: /AuthPage.tsx$/, priority: 0.5 },
                { name: "chat", test: /ChatPage.tsx$/, priority: 0.4 },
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
