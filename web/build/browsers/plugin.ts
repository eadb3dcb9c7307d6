import { join, relative } from "node:path";
import type { Plugin } from "vite";
import { hasFallback } from "./fallbacks.ts";
import { checkDependency, checkSources } from "./scripts.ts";
import { checkStyles } from "./styles.ts";

/** Fails the build if it uses an API or a CSS feature that a supported browser lacks. */
export function checkBrowserSupport(tsconfig = "tsconfig.json"): Plugin {
  let root = "";
  return {
    name: "kodama-browser-support",
    apply: "build",
    enforce: "post",
    configResolved(config) {
      root = config.root;
    },
    generateBundle(_options, bundle) {
      const files = Object.values(bundle);
      const modules = files.flatMap((file) =>
        file.type === "chunk" ? Object.entries(file.modules) : [],
      );
      const isSource = (id: string) => /\.tsx?$/.test(id) && !id.includes("/node_modules/");
      const problems = [
        ...checkSources(join(root, tsconfig), modules.map(([id]) => id).filter(isSource)),
        ...modules.flatMap(([id, { code }]) =>
          isSource(id) ? [] : checkDependency(id, code ?? ""),
        ),
        ...files.flatMap((file) => {
          if (file.type !== "asset" || !/\.(css|js)$/.test(file.fileName)) {
            return [];
          }
          // The only scripts among the assets are web workers.
          const check = file.fileName.endsWith(".css") ? checkStyles : checkDependency;
          return check(file.fileName, String(file.source));
        }),
      ]
        .filter(({ feature, file }) => !hasFallback(feature, file))
        .map(
          ({ feature, file, browsers }) =>
            `${relative(root, file)}: ${feature} is missing in ${browsers.join(", ")}`,
        );
      if (problems.length > 0) {
        this.error(
          [
            ...new Set(problems),
            "Use an older feature, or add a fallback and list it in web/build/browsers/fallbacks.ts.",
          ].join("\n"),
        );
      }
    },
  };
}
