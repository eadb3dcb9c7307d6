import { CopyButton, cx } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Fragment, type ReactNode } from "react";
import { ChecklistItem } from "./ChecklistItem";
import { HighlightedCode } from "./highlight/HighlightedCode";
import { renderInline, renderParagraph } from "./inline";
import type { Align, Block, Item } from "./tree";

export function renderBlock(block: Block, index: number): ReactNode {
  return block.kind === "paragraph" ? (
    renderParagraph(block, index)
  ) : (
    <RichBlock key={index} block={block} />
  );
}

/** The page and the panel have the first two levels. */
const HEADINGS = [
  ["h3", "text-xl"],
  ["h4", "text-lg"],
  ["h5", undefined],
] as const;

/** Renders a heading, code block, quote, list or table. */
function RichBlock({ block }: { readonly block: Exclude<Block, { kind: "paragraph" }> }) {
  switch (block.kind) {
    case "heading": {
      const [Tag, size] = HEADINGS[block.level - 1] ?? HEADINGS[0];
      return (
        <Tag className={cx("typed font-bold not-first:mt-3", size)}>
          {block.children.map(renderInline)}
        </Tag>
      );
    }
    case "code":
      return <CodeBlock language={block.language} text={block.text} />;
    case "quote":
      return (
        <blockquote className="border-s-3 border-current/30 ps-3 not-first:mt-2">
          {block.children.map(renderBlock)}
        </blockquote>
      );
    case "list":
      return block.ordered ? (
        <OrderedList items={block.items} />
      ) : (
        <ul
          className={cx(
            "typed ps-5 not-first:mt-1 [:is(ul,ol)+&]:pt-[1lh]",
            block.items[0]?.marker === "*" ? "list-disc" : "list-['-_']",
          )}
        >
          {block.items.map((item, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a message's text never changes order
            <li key={i} className={item.task && "list-none *:first:-ms-5"}>
              {renderItem(item)}
            </li>
          ))}
        </ul>
      );
    case "table":
      return (
        <Table
          align={block.align}
          rows={block.rows.map((row) => row.map((cell) => cell.map(renderInline)))}
        />
      );
  }
}

/** Most list items are a single paragraph, which needs no wrapper element. */
function renderItem({ children, task }: Item): ReactNode {
  return children.map((block, index) =>
    index === 0 && block.kind === "paragraph" ? (
      <Fragment key="first">
        {task ? (
          <ChecklistItem task={task}>{block.children.map(renderInline)}</ChecklistItem>
        ) : (
          block.children.map(renderInline)
        )}
      </Fragment>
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
      className="list-decimal typed ps-6 not-first:mt-1 [:is(ul,ol)+&]:pt-[1lh]"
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
export function Table({
  align = [],
  rows: [head = [], ...body],
}: {
  readonly align?: readonly Align[];
  readonly rows: readonly (readonly ReactNode[])[];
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
                {cell}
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
                  {cell}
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
      dir="ltr"
      translate="no"
      className="group/code relative my-1.5 overflow-hidden rounded-lg border border-line bg-code text-ink first:mt-0.5 last:mb-0.5"
    >
      <figcaption
        data-aside
        className="flex h-8 items-center justify-between border-b border-line pe-1 ps-3 font-mono text-xs text-ink-faint"
      >
        <span className="truncate">{language}</span>
        <CopyButton text={text} />
      </figcaption>
      <pre
        // biome-ignore lint/a11y/noNoninteractiveTabindex: who has no mouse must be able to scroll it
        tabIndex={0}
        className="quiet-scroll overflow-x-auto px-3 py-2 font-mono text-[0.8125rem] leading-normal"
      >
        <HighlightedCode key={text} language={language} text={text} />
      </pre>
    </figure>
  );
}
