import type { ComponentProps, MouseEvent, ReactNode } from "react";
import { cx } from "./classes";

type Kind = "primary" | "plain" | "quiet" | "danger" | "quietDanger";

const VARIANTS: { readonly [K in Kind]: string } = {
  primary: "bg-accent text-accent-ink hover:bg-accent-hover",
  plain: "border border-line-strong bg-surface text-ink hover:bg-hover",
  quiet: "text-ink-soft hover:bg-hover hover:text-ink",
  danger: "bg-danger text-danger-ink hover:opacity-90",
  quietDanger: "text-danger hover:bg-danger-soft",
};

const SIZES = {
  medium: "min-h-10 px-4 text-sm md:min-h-9 md:px-3.5",
  /** For inline use, but still an adequate touch target on phones. */
  small: "min-h-9 px-2.5 text-fine md:min-h-7.5",
} as const;

/** Returns the classes of a text button, which a link can also use. */
export function buttonClass(kind: Kind, size: keyof typeof SIZES): string {
  return cx(
    "inline-flex items-center justify-center gap-2 rounded-lg font-semibold whitespace-nowrap transition-colors disabled:cursor-not-allowed disabled:opacity-50",
    VARIANTS[kind],
    SIZES[size],
  );
}

/** Also cancels the form submission that a click on the button or Enter in a field would cause. */
function ignoreClick(event: MouseEvent): void {
  event.preventDefault();
  event.stopPropagation();
}

const BUSY = { "aria-busy": true, "aria-disabled": true, onClick: ignoreClick } as const;

/** A text button. While `busy`, it is dimmed and ignores clicks, but keeps the focus. */
export function Button({
  kind = "plain",
  size = "medium",
  busy = false,
  className,
  children,
  ...rest
}: ComponentProps<"button"> & {
  readonly kind?: Kind;
  readonly size?: keyof typeof SIZES;
  readonly busy?: boolean;
}) {
  return (
    <button
      type="button"
      {...rest}
      {...(busy && BUSY)}
      className={cx(buttonClass(kind, size), busy && "cursor-not-allowed opacity-50", className)}
    >
      {children}
    </button>
  );
}

/** An icon-only button. The label is its accessible name and tooltip. */
export function IconButton({
  label,
  className,
  children,
  ...rest
}: Omit<ComponentProps<"button">, "aria-label" | "title"> & {
  readonly label: string;
  readonly children: ReactNode;
}) {
  return (
    <button
      type="button"
      {...rest}
      aria-label={label}
      title={label}
      className={cx(
        "inline-flex size-10 shrink-0 items-center justify-center rounded-lg text-ink-soft transition-colors hover:bg-hover hover:text-ink disabled:cursor-not-allowed disabled:opacity-40 md:size-9",
        className,
      )}
    >
      {children}
    </button>
  );
}
