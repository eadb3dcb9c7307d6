import { type AtRule, type Container, parse, type Rule } from "postcss";
import type { Plugin } from "vite";
import { optimizeSelectors } from "../../../build/selectors.ts";

const ROOT = ".kodama";
/** An application's own elements inside a component, such as a message of a custom type. */
const NOT_CUSTOM = ":where(:not(.kodama-custom *))";
const PAGE = /^(:root|:host|html|body)(?![\w-])/;
const PSEUDO_ELEMENT = /(?<!\\)(::[\w-].*|:before|:after)$|$/;
const PIXELS_PER_REM = 16;

/**
 * Makes a style sheet safe for another application's page. Its rules apply only inside the root
 * element, its global names get a prefix, and its sizes do not depend on the page's font size.
 *
 * A page's ordinary rules would override every cascade layer, so specificity replaces the layers.
 */
export function scopeStyles(css: string): string {
  const sheet = parse(css.replaceAll("--tw-", "--kodama-tw-"));
  const animations: string[] = [];
  sheet.walkAtRules("keyframes", (rule) => {
    animations.push(rule.params);
    rule.params = `kodama-${rule.params}`;
  });
  const animation = new RegExp(`(?<![\\w-])(${animations.join("|")})(?![\\w-])`, "g");
  sheet.walkDecls((declaration) => {
    const value = declaration.value.replace(
      /(\d*\.?\d+)rem\b/g,
      (_, rem) => `${rem * PIXELS_PER_REM}px`,
    );
    const isAnimation = animations.length > 0 && /^(--)?animat/.test(declaration.prop);
    declaration.value = isAnimation ? value.replace(animation, "kodama-$1") : value;
  });
  sheet.walkRules((rule) => {
    if (!enclosing(rule, "keyframes")) {
      const layer = enclosing(rule, "layer")?.params;
      rule.selectors = rule.selectors.map((selector) => scope(selector, layer));
    }
  });
  sheet.walkAtRules("layer", (layer) => void layer.replaceWith(layer.nodes ?? []));
  return sheet.toString();
}

function enclosing(rule: Rule, name: string): AtRule | undefined {
  for (let at: Container | undefined = rule.parent; at; at = at.parent as Container | undefined) {
    if (at.type === "atrule" && (at as AtRule).name === name) {
      return at as AtRule;
    }
  }
  return undefined;
}

function scope(selector: string, layer: string | undefined): string {
  if (PAGE.test(selector)) {
    // No specificity, so that the application can size the root element.
    return selector.replace(PAGE, `:where(${ROOT})`);
  }
  const at = selector.search(PSEUDO_ELEMENT);
  const [element, pseudo] = [selector.slice(0, at).replace(/(^| )$/, "$1*"), selector.slice(at)];
  switch (layer) {
    case undefined:
      return `${ROOT.repeat(4)} ${element}${NOT_CUSTOM}${pseudo}`;
    case "components":
    case "utilities":
      return `${ROOT.repeat(2)} ${element}${NOT_CUSTOM}${pseudo}`;
    default:
      return `${ROOT.repeat(2)} :where(${element})${NOT_CUSTOM}${pseudo}`;
  }
}

export function scopedStyles(): Plugin {
  return {
    name: "kodama-scoped-styles",
    apply: "build",
    enforce: "post",
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === "asset" && file.fileName.endsWith(".css")) {
          file.source = scopeStyles(optimizeSelectors(String(file.source)));
        }
      }
    },
  };
}
