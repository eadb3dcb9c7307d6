import type { BlockOption } from "@kodama/client";
import { BotText } from "../BotText";

export function OptionText({ option: { text, description } }: { readonly option: BlockOption }) {
  return (
    <span className="block min-w-0 flex-1 py-1 leading-5 wrap-anywhere">
      <BotText text={text} inline />
      {description && (
        <span className="block text-fine text-ink-soft">
          <BotText text={description} inline />
        </span>
      )}
    </span>
  );
}
