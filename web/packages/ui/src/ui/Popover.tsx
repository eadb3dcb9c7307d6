import {
  type ComponentProps,
  cloneElement,
  type ReactElement,
  type ReactNode,
  useRef,
  useState,
} from "react";
import { lazyLayer } from "./lazyLayer";

const [Floating, loadPopovers] = lazyLayer(() => import("./Floating"));

export { loadPopovers };

/** A popover anchored to its trigger button. */
export function Popover({
  trigger,
  label,
  side = "bottom",
  className,
  children,
}: {
  readonly trigger: ReactElement<ComponentProps<"button">>;
  readonly label: string;
  readonly side?: "top" | "bottom";
  readonly className?: string;
  /** `close` also returns focus to the button. */
  readonly children: (close: () => void) => ReactNode;
}) {
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const close = () => {
    setOpen(false);
    button.current?.focus();
  };
  const buttonSlot = cloneElement(trigger, {
    "aria-haspopup": "dialog",
    "aria-expanded": isOpen,
    onPointerEnter: loadPopovers,
    onFocus: loadPopovers,
    onClick: ({ currentTarget }) => {
      button.current = currentTarget;
      setOpen(!isOpen);
    },
  });
  const contentSlot = isOpen && (
    <Floating
      control={button}
      side={side}
      align="end"
      onClose={() => setOpen(false)}
      onEscape={close}
      aria-label={label}
      className={className}
    >
      {children(close)}
    </Floating>
  );
  return (
    <>
      {buttonSlot}
      {contentSlot}
    </>
  );
}
