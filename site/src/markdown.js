// Makes VitePress read the pages as GitHub does, and not as Vue templates.
import { slug } from "github-slugger";
import { links } from "./links.js";

const BREAK_OR_COMMENT = /^(<br ?\/?>|<!--.*?-->)/s;

export const markdown = {
  html: false,
  attrs: { disable: true },
  anchor: { slugify: (heading) => slug(heading) },
  languageAlias: { haproxy: "ini", ldif: "ini", squid: "ini" },
  config: (md) => md.use(links).use(breaksAndComments).use(literalBraces).use(pageLanguage),
};

/** Accepts the only HTML that the pages use: `<br>` in tables, and comments. */
function breaksAndComments(md) {
  md.inline.ruler.push("break_or_comment", (state, silent) => {
    const [html] = BREAK_OR_COMMENT.exec(state.src.slice(state.pos)) ?? [];
    if (html?.startsWith("<br") && !silent) {
      state.push("hardbreak", "br", 0);
    }
    state.pos += html?.length ?? 0;
    return html !== undefined;
  });
}

/** Keeps Vue from evaluating `{{ }}`. VitePress does that only for code blocks. */
function literalBraces(md) {
  for (const type of ["text", "code_inline", "code_block"]) {
    const render = md.renderer.rules[type];
    md.renderer.rules[type] = (...args) => render(...args).replaceAll("{", "&#123;");
  }
}

/** Marks Japanese pages, so that browsers choose Japanese fonts and voices. */
function pageLanguage(md) {
  const render = md.renderer.render.bind(md.renderer);
  md.renderer.render = (tokens, options, env) => {
    const html = render(tokens, options, env);
    return /^ja\/|\.ja\.md$/.test(env.relativePath) ? `<div lang="ja">${html}</div>` : html;
  };
}
