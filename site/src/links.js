// Translates the links between the repository's files into links within the site.
import { statSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { pageUrl, ROOT, resolveLink, SOURCES, sitePath } from "./pages.js";

const ABSOLUTE_URL = /^([a-z]+:|\/\/)/i;

/** The URL below which a website shows the repository's files. Packages have none. */
const SOURCE_URL = process.env.MANUAL_SOURCE_URL;

/** The files of `docs/` that pages link to and that are not pages, such as `openapi.yaml`. */
export const downloads = new Set();

/** A markdown-it plugin. */
export function links(md) {
  md.core.ruler.push("repository_links", ({ tokens, env }) => {
    const source = SOURCES.find((path) => sitePath(path) === env.relativePath);
    for (const { children } of source ? tokens : []) {
      children?.forEach((token, index) => {
        if (token.type === "link_open") {
          const close = children.slice(index).find(({ type }) => type === "link_close");
          rewriteLink(source, token, close);
        } else if (token.type === "image") {
          rewriteImage(source, token, env.path);
        }
      });
    }
  });
}

function rewriteLink(source, open, close) {
  const href = open.attrGet("href");
  if (ABSOLUTE_URL.test(href) || href.startsWith("#")) {
    return;
  }
  const [, path, anchor] = /^([^#]*)(.*)/.exec(href);
  const target = resolveLink(source, decodeURI(path));
  const page = [target, join(target, "README.md")].find((name) => SOURCES.includes(name));
  if (page) {
    open.attrSet("href", `/${pageUrl(page)}${anchor}`);
  } else if (target.startsWith("docs/") && statSync(join(ROOT, target)).isFile()) {
    downloads.add(target);
    open.attrSet("href", `/${sitePath(target)}`);
  } else if (SOURCE_URL) {
    open.attrSet("href", `${SOURCE_URL}/${target}${anchor}`);
  } else {
    Object.assign(open, { type: "span_open", tag: "span", attrs: [["title", target]] });
    Object.assign(close, { type: "span_close", tag: "span" });
  }
}

/** Vite bundles local images. An image on another host is replaced with its description. */
function rewriteImage(source, image, stagedFile) {
  const src = image.attrGet("src");
  if (ABSOLUTE_URL.test(src)) {
    image.type = "text";
  } else {
    image.attrSet("src", relative(dirname(stagedFile), join(ROOT, resolveLink(source, src))));
  }
}
