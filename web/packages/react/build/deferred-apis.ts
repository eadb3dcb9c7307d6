import { join } from "node:path";
import type { Plugin } from "vite";

const DEFERRED_API = JSON.stringify(join(import.meta.dirname, "../src/embedded/deferredApi.ts"));
/** The groups of `KodamaApi` that no component calls. */
const GROUPS = ["AdminApi", "AccessApi"];

/** Loads the administration and sign-in APIs only if the host calls them through `useClient`. */
export function deferredApis(): Plugin {
  return {
    name: "kodama-deferred-apis",
    transform: {
      filter: { id: /\/api\/kodama-api\.ts$/ },
      handler(source) {
        const code = GROUPS.reduce((code, name) => {
          const [statement = "", path] =
            new RegExp(`import { ${name} } from (".+");`).exec(code) ?? [];
          const load = `async () => new (await import(${path})).${name}(http)`;
          return code.replace(statement, "").replace(`new ${name}(http)`, `deferredApi(${load})`);
        }, source);
        return { code: `import { deferredApi } from ${DEFERRED_API};${code}`, map: null };
      },
    },
  };
}
