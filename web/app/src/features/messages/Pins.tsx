import { type ComponentProps, Suspense } from "react";
import { lazyComponent } from "../../ui/lazy";

const PinBar = lazyComponent(() => import("./PinBar"), { lazyTexts: false });

/** A room's pinned messages. They are requested after connecting, so their code loads lazily too. */
export function Pins(props: ComponentProps<typeof PinBar>) {
  return (
    <Suspense>
      <PinBar {...props} />
    </Suspense>
  );
}
