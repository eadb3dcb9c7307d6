import { join } from "node:path";
import type { Plugin } from "vite";

/**
 * Moves the client's `api.admin` out of the initial scripts. All its methods return promises, so a
 * proxy can load them at the first call.
 */
export function lazyAdminApi(): Plugin {
  let proxy = "";
  return {
    name: "kodama-lazy-admin-api",
    apply: "build",
    enforce: "pre",
    configResolved({ root }) {
      proxy = join(root, "build/admin-api-proxy.ts");
    },
    resolveId: {
      filter: { id: /\/admin-api\.js$/ },
      handler: (_id, importer) => (importer?.endsWith("/kodama-api.ts") ? proxy : null),
    },
  };
}
