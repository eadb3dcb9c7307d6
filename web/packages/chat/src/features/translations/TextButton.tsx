import type { ComponentProps } from "react";

/** A button within a line of small text. Its touch target is higher than the line. */
export function TextButton(props: Pick<ComponentProps<"button">, "onClick" | "children">) {
  return (
    <button
      type="button"
      className="-my-1 shrink-0 rounded-md py-1 font-semibold text-accent-text select-none hover:underline"
      {...props}
    />
  );
}
