import type { Plugin } from "vite";
import { findUsage } from "../../../build/texts/usage.ts";

const KEY_IN_CALL = /(?<=\bt\(\s*")[\w.-]+(?=")/g;
const KEY_IN_CATALOG = /(?<=[{,]")[\w.-]+(?=":)/g;

/** Numbers the keys that occur only as in `t("key")`, in both the code and the catalogs. */
export function shortTextKeys(entry: string, keys: readonly string[]): Plugin {
  const usedOtherwise = findUsage(entry, keys, KEY_IN_CALL);
  const numbers = new Map(
    keys
      .filter((key) => !usedOtherwise.has(key))
      .sort()
      .map((key, index) => [key, `${index}`]),
  );
  return {
    name: "kodama-short-text-keys",
    enforce: "pre",
    transform: {
      filter: { id: /\.tsx?$|virtual:texts\// },
      handler(code, id) {
        const pattern = id.includes("virtual:texts/") ? KEY_IN_CATALOG : KEY_IN_CALL;
        return { code: code.replace(pattern, (key) => numbers.get(key) ?? key), map: null };
      },
    },
  };
}
