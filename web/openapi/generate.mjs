// Writes the files that are generated from docs/openapi. Run it with `npm run generate`.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { outputs, ROOT, readSources } from "./outputs.mjs";

for (const [path, text] of Object.entries(outputs(readSources()))) {
  writeFileSync(join(ROOT, path), text);
}
