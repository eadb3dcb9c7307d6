import * as Radix from "@radix-ui/react-popover";
import { type AnchoredLayer, useAnchoredLayer } from "./useAnchoredLayer";

/** An open, non-modal popover. Its content sets the focus, because a field opens a phone's keyboard. */
export default function Floating({
  control,
  onClose,
  onEscape,
  className,
  ...rest
}: Omit<AnchoredLayer, "onLeave"> &
  Radix.PopoverContentProps & { readonly onClose: AnchoredLayer["onLeave"] }) {
  const { container, content } = useAnchoredLayer({
    control,
    onLeave: onClose,
    onEscape,
    className,
  });
  return (
    <Radix.Root open onOpenChange={onClose}>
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
