import type { Block, BlockElement, BotsApi, Message } from "@kodama/client";
import { act } from "@testing-library/react";
import { vi } from "vitest";
import { create } from "zustand";
import type { ChatState } from "../src/chat/store/store";
import MessageBlocks from "../src/features/blocks/MessageBlocks";
import { showInChat } from "./show";
import { message } from "./values";

export const options = (...values: string[]) =>
  values.map((value) => ({ value, text: { text: value } }));

/** Returns an actions block. A control's ID defaults to its type. */
export const actions = (...elements: BlockElement[]): Block => ({
  type: "actions",
  elements: elements.map((element) => ({ id: element.type, dispatch: true, ...element })),
});

/** Renders a message with blocks. `update` replaces them, or unmounts the renderer without any. */
export function showBlocks(
  blocks: readonly Block[],
  more: { api?: object; state?: Partial<ChatState>; message?: Partial<Message> } = {},
) {
  const useShown = create<readonly Block[]>(() => blocks);
  // biome-ignore lint/correctness/noComponentHookFactories: rendered once for each test
  function Row() {
    const shown = message(1, { ...more.message, blocks: useShown() });
    return (
      <article tabIndex={-1}>
        {!!shown.blocks?.length && (
          <MessageBlocks message={shown} content={shown.content} mentions={shown.mentions} />
        )}
      </article>
    );
  }
  const bots = { act: vi.fn<BotsApi["act"]>(async () => ({})), press: vi.fn(async () => ({})) };
  const chat = showInChat(<Row />, { baseUrl: "", bots, ...more.api }, more.state);
  return {
    chat,
    bots,
    sent: () => bots.act.mock.calls.map(([, , { values }]) => values),
    update: (...next: Block[]) => act(() => useShown.setState(next, true)),
  };
}
