import type { Block, BlockElement } from "@kodama/client";

export type Control = BlockElement & { readonly id: string };

const INPUT_TYPES = [
  "checkboxes",
  "radio_buttons",
  "select",
  "date",
  "time",
  "datetime",
  "text_input",
];

/** Whether a control holds a value. The others are pressed. */
export function hasValue({ type }: BlockElement): boolean {
  return INPUT_TYPES.includes(type);
}

export function isControl(element: BlockElement | undefined): element is Control {
  return element?.id !== undefined;
}

/** Replaces each attachment with its blocks. */
export function flatBlocks(blocks: readonly Block[]): readonly Block[] {
  return blocks.flatMap((block) => (block.blocks ? flatBlocks(block.blocks) : block));
}

/** Returns the controls of blocks, in display order. */
export function controlsOf(blocks: readonly Block[]): readonly Control[] {
  return flatBlocks(blocks)
    .flatMap(({ accessory, element, elements = [] }) => [accessory, element, ...elements])
    .filter(isControl);
}
