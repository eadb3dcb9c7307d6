import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { PLURAL_SUFFIX, placeholdersOf, readCatalog, TAGS } from "./catalogs.ts";

const FILE = join(import.meta.dirname, "../../packages/ui/generated/keys.ts");

/** Writes the language tags, the keys and their placeholders as types. */
export function writeKeyTypes(): void {
  const union = (names: string[]) => names.map((name) => `"${name}"`).join(" | ") || "never";
  const members = Object.entries(readCatalog("en"))
    .filter(([entry]) => !entry.endsWith("_one") && !entry.startsWith("server."))
    .map(([entry, text]) => {
      const key = entry.replace(PLURAL_SUFFIX, "");
      return `  "${key}": ${union(placeholdersOf(key === entry ? text : `{{count}}${text}`))};\n`;
    });
  const source = `// Generated from locales/ by build/texts/key-types.ts.
export type Language = ${union(TAGS)};
export interface Placeholders {\n${members.join("")}}\n`;
  // The type checker may be reading the file.
  if (!existsSync(FILE) || readFileSync(FILE, "utf8") !== source) {
    mkdirSync(dirname(FILE), { recursive: true });
    writeFileSync(FILE, source);
  }
}
