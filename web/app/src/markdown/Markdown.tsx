import type { Mention } from "@kodama/client";
import {
  type ComponentType,
  createContext,
  Fragment,
  memo,
  type ReactNode,
  use,
  useMemo,
  useState,
} from "react";
import { useT } from "../i18n/i18n";
import { CopyButton } from "../ui/CopyButton";
import { cx } from "../ui/classes";
import { registerSource } from "./copy";
import { excerptOf } from "./excerpt";
import { withMentions } from "./mentions";
import { needsParser, parse, useParser } from "./parse";
import type { Align, Block, Inline, Item } from "./tree";

const NO_MENTIONS: readonly Mention[] = [];

/** The long texts that the user has expanded. They stay expanded while the list scrolls. */
const expanded = new Set<string>();

/**
 * Renders a message's Markdown as React elements, so text can never become HTML. A long text is
 * collapsed until the user expands it.
 */
export const Markdown = memo(function Markdown({
  source,
  mentions = NO_MENTIONS,
}: {
  readonly source: string;
  /** The positions of the mentions in the text. */
  readonly mentions?: readonly Mention[] | undefined;
}) {
  const t = useT();
  const excerpt = useMemo(() => excerptOf(source), [source]);
  const [whole, setWhole] = useState(expanded.has(source));
  if (excerpt === undefined) {
    return <Text whole={source} shown={source} mentions={mentions} />;
  }
  const fold = () => {
    expanded[whole ? "delete" : "add"](source);
    setWhole(!whole);
  };
  return (
    <figure>
      <div className={whole ? undefined : "mask-b-from-60%"}>
        <Text whole={source} shown={whole ? source : excerpt} mentions={mentions} />
      </div>
      <button
        type="button"
        data-aside
        aria-expanded={whole}
        onClick={fold}
        className="mt-1 text-fine font-semibold underline decoration-dotted underline-offset-4 hover:decoration-solid"
      >
        {whole ? t("message.fold") : t("message.unfold")}
      </button>
    </figure>
  );
});

/**
 * A changed text is remounted as a whole, because browser translation may have replaced any of its
 * nodes.
 */
function Text({
  whole,
  shown,
  mentions,
}: {
  readonly whole: string;
  readonly shown: string;
  readonly mentions: readonly Mention[];
}) {
  const reader = useParser();
  // biome-ignore lint/correctness/useExhaustiveDependencies: with the parser there, it is read anew
  const blocks = useMemo(() => {
    const parsed = parse(shown);
    return mentions.length === 0 ? parsed : withMentions(parsed, whole, mentions);
  }, [shown, whole, mentions, reader]);
  return (
    <div
      key={`${needsParser(shown) ? "?" : ""}${shown}`}
      ref={(element) => {
        if (element) {
          registerSource(element, { whole, shown });
        }
      }}
      dir="auto"
      // Font selection and line breaking depend on this, also on English pages.
      lang={/[\p{sc=Hira}\p{sc=Kana}]/u.test(shown) ? "ja" : undefined}
      data-typed
    >
      {blocks.map(renderBlock)}
    </div>
  );
}

/** Supplies the component that renders mentions. This module has no user data. */
export const MentionContext = createContext<
  ComponentType<{ readonly text: string; readonly userId: string | null }>
>(({ text }) => <strong>{text}</strong>);

/** Supplies the component that renders text with colons, which may contain custom emoji. */
export const EmojiTextContext = createContext<ComponentType<{ readonly text: string }>>(
  ({ text }) => text,
);

function EmojiText(props: { readonly text: string }) {
  const Shown = use(EmojiTextContext);
  return <Shown {...props} />;
}

function MentionNode(props: { readonly text: string; readonly userId: string | null }) {
  const Shown = use(MentionContext);
  return <Shown {...props} />;
}

function renderBlock(block: Block, index: number): ReactNode {
  switch (block.kind) {
    case "paragraph":
      return (
        <p key={index} className="typed not-first:mt-2">
          {block.children.map(renderInline)}
        </p>
      );
    case "code":
      return <CodeBlock key={index} language={block.language} text={block.text} />;
    case "quote":
      return (
        <blockquote key={index} className="border-l-3 border-current/30 pl-3 not-first:mt-2">
          {block.children.map(renderBlock)}
        </blockquote>
      );
    case "list":
      return block.ordered ? (
        <OrderedList key={index} items={block.items} />
      ) : (
        <ul
          key={index}
          className={cx(
            "typed pl-5 not-first:mt-1 [:is(ul,ol)+&]:pt-[1lh]",
            block.items[0]?.marker === "*" ? "list-disc" : "list-['-_']",
          )}
        >
          {block.items.map((item, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a message's text never changes order
            <li key={i}>{renderItem(item)}</li>
          ))}
        </ul>
      );
    case "table":
      return <Table key={index} align={block.align} rows={block.rows} />;
  }
}

/** Most list items are a single paragraph, which needs no wrapper element. */
function renderItem({ children }: Item): ReactNode {
  return children.map((block, index) =>
    index === 0 && block.kind === "paragraph" ? (
      <Fragment key="first">{block.children.map(renderInline)}</Fragment>
    ) : (
      renderBlock(block, index)
    ),
  );
}

/**
 * An ordered list that keeps the typed numbers. The browser's numbering is overridden where it
 * differs.
 */
function OrderedList({ items }: { readonly items: readonly Item[] }) {
  const start = Number.parseInt(items[0]?.marker ?? "1", 10);
  const widest = Math.max(...items.map(({ marker }) => marker.length));
  return (
    <ol
      start={start}
      // A collapsed text clips overflowing markers.
      style={widest > 2 ? { paddingInlineStart: `${widest + 0.5}ch` } : undefined}
      className="list-decimal typed pl-6 not-first:mt-1 [:is(ul,ol)+&]:pt-[1lh]"
    >
      {items.map((item, i) => (
        <li
          // biome-ignore lint/suspicious/noArrayIndexKey: a message's text never changes order
          key={i}
          style={
            item.marker === `${start + i}.` ? undefined : { listStyleType: `"${item.marker} "` }
          }
        >
          {renderItem(item)}
        </li>
      ))}
    </ol>
  );
}

const ALIGN = {
  left: "text-left",
  right: "text-right",
  center: "text-center",
  none: "text-start",
} as const satisfies Record<Align, string>;

/** A table that scrolls horizontally if it is wider than its message. */
function Table({
  align,
  rows: [head = [], ...body],
}: {
  readonly align: readonly Align[];
  readonly rows: readonly (readonly (readonly Inline[])[])[];
}) {
  const t = useT();
  const classOf = (column: number) =>
    cx("max-w-80 px-2.5 py-1 typed align-top", ALIGN[align[column] ?? "none"]);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a group of a table, not of fields
    <div
      role="group"
      aria-label={t("message.table")}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: who has no mouse must be able to scroll it
      tabIndex={0}
      className="quiet-scroll my-1.5 max-w-full overflow-x-auto rounded-lg border border-current/20 first:mt-0.5 last:mb-0.5"
    >
      <table className="tabular w-max min-w-full border-collapse text-[0.875rem]">
        <thead>
          <tr className="bg-current/5">
            {head.map((cell, column) => (
              <th
                // biome-ignore lint/suspicious/noArrayIndexKey: a message's text never changes order
                key={column}
                scope="col"
                className={cx(classOf(column), "font-semibold")}
              >
                {cell.map(renderInline)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {body.map((row, i) => (
            <tr
              // biome-ignore lint/suspicious/noArrayIndexKey: a message's text never changes order
              key={i}
              className="border-t border-current/15"
            >
              {row.map((cell, column) => (
                <td
                  // biome-ignore lint/suspicious/noArrayIndexKey: a message's text never changes order
                  key={column}
                  className={classOf(column)}
                >
                  {cell.map(renderInline)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function CodeBlock({ language, text }: { readonly language: string; readonly text: string }) {
  return (
    <figure
      translate="no"
      className="group/code relative my-1.5 overflow-hidden rounded-lg border border-line bg-code text-ink first:mt-0.5 last:mb-0.5"
    >
      <figcaption
        data-aside
        className="flex h-8 items-center justify-between border-b border-line pr-1 pl-3 font-mono text-xs text-ink-faint"
      >
        <span className="truncate">{language}</span>
        <CopyButton text={text} />
      </figcaption>
      <pre
        // biome-ignore lint/a11y/noNoninteractiveTabindex: who has no mouse must be able to scroll it
        tabIndex={0}
        className="quiet-scroll overflow-x-auto px-3 py-2 font-mono text-[0.8125rem] leading-normal"
      >
        <code>{text}</code>
      </pre>
    </figure>
  );
}

function renderInline(node: Inline, index: number): ReactNode {
  switch (node.kind) {
    case "text":
      return node.text.includes(":") ? <EmojiText key={index} text={node.text} /> : node.text;
    case "break":
      return <br key={index} />;
    case "name":
      return <MentionNode key={index} text={node.text} userId={node.userId} />;
    case "code":
      return (
        <code
          key={index}
          translate="no"
          className="rounded border border-current/15 bg-current/8 px-1 py-px font-mono text-[0.85em] break-words"
        >
          {node.text}
        </code>
      );
    case "strong":
      return <strong key={index}>{node.children.map(renderInline)}</strong>;
    case "emphasis":
      return <em key={index}>{node.children.map(renderInline)}</em>;
    case "strike":
      return <s key={index}>{node.children.map(renderInline)}</s>;
    case "link":
      return (
        <a
          key={index}
          href={node.href}
          title={node.href}
          target="_blank"
          rel="noopener noreferrer nofollow"
          className="break-words underline decoration-current/40 underline-offset-2 hover:decoration-current"
        >
          {node.children.map(renderInline)}
        </a>
      );
  }
}
