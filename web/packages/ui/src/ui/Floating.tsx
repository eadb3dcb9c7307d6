import * as Radix from "@radix-ui/react-popover";
import { type AnchoredLayer, useAnchoredLayer } from "./useAnchoredLayer";

/** An open, non-modal popover. Its content sets the focus, because a field opens a phone's keyboard. */
export function Floating({
  control,
  onLeave,
  onEscape,
  className,
  ...rest
}: AnchoredLayer & Radix.PopoverContentProps) {
  const { container, content } = useAnchoredLayer({ control, onLeave, onEscape, className });
  return (
    <Radix.Root open onOpenChange={onLeave}>
      <Radix.Anchor virtualRef={control} />
      <Radix.Portal container={container}>
        <Radix.Content
          data-floating
          onOpenAutoFocus={(event) => event.preventDefault()}
          {...content}
          {...rest}
        />
      </Radix.Portal>
    </Radix.Root>
  );
}
