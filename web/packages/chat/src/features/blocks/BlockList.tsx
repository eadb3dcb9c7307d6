// biome-ignore-all lint/suspicious/noArrayIndexKey: only controls have an ID and state

import type { Block, BlockText } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { useId } from "react";
import { Table } from "../../markdown/richText";
import { BlockImage } from "./BlockImage";
import { BotText } from "./BotText";
import { useBlocks } from "./context";
import { controlsOf, hasValue, isControl } from "./controlsOf";
import { ElementView, Unsupported } from "./ElementView";

export function BlockList({ blocks }: { readonly blocks: readonly Block[] }) {
  let subject: BlockText | undefined;
  return (
    <div className="flex flex-col gap-2">
      {blocks.map((block, index) => {
        subject = block.text ?? block.fields?.[0] ?? subject;
        return (
          // A control keeps its focus when the bot inserts a block above it.
          <div key={controlsOf([block])[0]?.id ?? `#${index}`}>
            <BlockView block={block} subject={subject} />
            {!block.blocks && <Failure block={block} />}
          </div>
        );
      })}
    </div>
  );
}

/** `subject` is the text of this block or the nearest one above, which its controls refer to. */
function BlockView({
  block,
  subject,
}: {
  readonly block: Block;
  readonly subject: BlockText | undefined;
}) {
  const { text, fields, accessory, element } = block;
  const elements = block.elements?.map((one, index) => (
    <ElementView key={one.id ?? `#${index}`} element={one} subject={subject} />
  ));
  switch (block.type) {
    case "header":
      return (
        <h3 dir={textDirection(text?.text ?? "")} className="text-lg leading-snug font-bold">
          {text && <BotText text={text} inline />}
        </h3>
      );
    case "divider":
      return <hr className="my-0.5 border-current/15" />;
    case "section":
      return (
        <div className="flex flex-wrap items-start gap-x-3 gap-y-1.5">
          <div className="flex min-w-0 flex-[1_1_8rem] flex-col gap-2 self-center">
            {text && <BotText text={text} />}
            {fields && (
              <div className="grid grid-cols-[repeat(auto-fit,minmax(max(6rem,40%),1fr))] gap-x-4 gap-y-2">
                {fields.map((field, index) => (
                  <BotText key={index} text={field} />
                ))}
              </div>
            )}
          </div>
          {accessory && <ElementView element={accessory} subject={subject} isAccessory />}
        </div>
      );
    case "context":
      return (
        <div className="flex flex-wrap items-center gap-x-2 text-fine leading-5 text-ink-soft">
          {elements}
        </div>
      );
    case "actions":
      return <div className="flex flex-wrap items-start gap-1.5">{elements}</div>;
    case "image":
      return (
        <figure>
          {text && (
            <figcaption className="mb-1 text-fine text-ink-soft">
              <BotText text={text} />
            </figcaption>
          )}
          {element && <BlockImage image={element} size="large" />}
        </figure>
      );
    case "input":
      return <InputBlock block={block} />;
    case "table":
      return (
        <Table
          rows={(block.rows ?? []).map((row) =>
            row.map((cell, index) => <BotText key={index} text={cell} />),
          )}
        />
      );
    case "attachment":
      return (
        <div style={{ borderColor: block.color }} className="border-s-4 border-current/25 ps-3">
          <BlockList blocks={block.blocks ?? []} />
        </div>
      );
    default:
      return <Unsupported name={block.name ?? block.type} />;
  }
}

function InputBlock({ block: { label = "", hint, optional, element } }: { readonly block: Block }) {
  const t = useT();
  const id = useId();
  const { errors } = useBlocks();
  const error = isControl(element) ? errors?.[element.id] : undefined;
  const field = {
    id,
    "aria-label": label.trim() || element?.placeholder,
    "aria-describedby": `${id}-optional ${id}-note`,
    "aria-invalid": error !== undefined,
  };
  return (
    <div className="py-1">
      <p className="mb-1.5 flex flex-wrap items-baseline gap-x-1.5 text-sm">
        <label htmlFor={id} className="font-semibold">
          <BotText text={{ text: label }} inline />
        </label>
        <span id={`${id}-optional`} className="text-fine text-ink-faint">
          {optional ? t("blocks.optional") : ""}
        </span>
      </p>
      {element && <ElementView element={element} field={field} />}
      <div id={`${id}-note`} className="text-fine leading-5 text-ink-faint *:mt-1">
        {error !== undefined && <p className="text-danger">{error}</p>}
        {!!hint && <BotText text={{ text: hint }} />}
      </div>
    </div>
  );
}

/** The error of an action in this block. A changed value stays, so that it can be sent again. */
function Failure({ block }: { readonly block: Block }) {
  const t = useT();
  const { actions, values, commit } = useBlocks();
  const { failure } = actions;
  const control = failure && controlsOf([block]).find(({ id }) => id === failure.id);
  return (
    control && (
      <div className="mt-1 flex flex-wrap items-center gap-x-2">
        <p role="alert" className="text-fine leading-5 text-danger">
          {failure.text}
        </p>
        {hasValue(control) && (
          <Button size="small" onClick={() => commit(control, values[control.id] ?? [])}>
            {t("app.retry")}
          </Button>
        )}
      </div>
    )
  );
}
