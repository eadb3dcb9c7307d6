import { createRequire } from "node:module";
import type {
  BrowserName,
  CompatData,
  Identifier,
  SimpleSupportStatement,
} from "@mdn/browser-compat-data";
import { MINIMUM_VERSIONS } from "./versions.ts";

const VERSION_ORDER = new Intl.Collator("en", { numeric: true });

/** A use of a feature that a supported browser lacks. */
export interface Violation {
  readonly feature: string;
  readonly file: string;
  readonly browsers: readonly string[];
}

/** Returns MDN's browser compatibility data. It has 20 MB, so it is loaded on first use. */
export function compatData(): CompatData {
  return createRequire(import.meta.url)("@mdn/browser-compat-data");
}

/** Returns the supported browsers that lack a feature. `hasPrefix` accepts a vendor prefix. */
export function browsersWithout(
  feature: Identifier | undefined,
  hasPrefix: (prefix: string) => boolean = () => false,
): string[] {
  return Object.entries(MINIMUM_VERSIONS).flatMap(([browser, version]) => {
    const statements = feature?.__compat?.support[browser as BrowserName];
    const isSupported =
      !statements ||
      [statements]
        .flat()
        .some((one) => covers(one, version) && (!one.prefix || hasPrefix(one.prefix)));
    return isSupported ? [] : `${browser} ${version}`;
  });
}

function covers(statement: SimpleSupportStatement, version: string): boolean {
  const isReached = (other: string | false | undefined) =>
    !!other && VERSION_ORDER.compare(other.replace("≤", ""), version) <= 0;
  return (
    isReached(statement.version_added) &&
    !isReached(statement.version_removed) &&
    !statement.flags &&
    !statement.alternative_name
  );
}
