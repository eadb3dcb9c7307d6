import { lazyComponent } from "@kodama/ui";
import { type ComponentProps, Suspense } from "react";

const PinBar = lazyComponent(() => import("./PinBar"), { lazyTexts: false });

/** A room's pinned messages. They are requested after connecting, so their code loads lazily too. */
export function Pins(props: ComponentProps<typeof PinBar>) {
  return (
    <Suspense>
      <PinBar {...props} />
    </Suspense>
  );
}
