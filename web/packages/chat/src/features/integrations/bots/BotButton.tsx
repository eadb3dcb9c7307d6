import { buttonClass, cx } from "@kodama/ui";
import type { ComponentProps } from "react";
import type { BotActions } from "./botActions";

/** Returns the classes of a bot's button or link button with this style. */
export function botButtonClass(style: string | undefined): string {
  return cx(
    buttonClass(
      style === "danger" ? "quietDanger" : style === "primary" ? style : "plain",
      "small",
    ),
    "max-w-full *:whitespace-normal aria-busy:animate-pulse aria-disabled:cursor-default aria-disabled:opacity-50 max-md:min-h-10 max-md:px-4",
    style === "danger" && "border border-current bg-surface",
  );
}

/** A button that calls a bot. It is inactive while a press in the same message is in flight. */
export function BotButton({
  button: { id, style },
  actions,
  ...rest
}: ComponentProps<"button"> & {
  readonly button: { readonly id?: string; readonly style?: string };
  readonly actions: BotActions;
}) {
  return (
    <button
      type="button"
      {...rest}
      // A disabled button would lose focus.
      aria-disabled={actions.isPressing}
      aria-busy={actions.isPending(id)}
      className={botButtonClass(style)}
    />
  );
}
