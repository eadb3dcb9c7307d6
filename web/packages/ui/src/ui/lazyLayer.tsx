import { type ComponentType, Suspense, useState } from "react";
import { lazyComponent } from "./lazy";

/**
 * Returns a menu or popover that loads when it first opens, and a function that preloads it. Unlike
 * a `lazyComponent`, a preloaded layer renders without suspending, so it misses no key press.
 */
export function lazyLayer<P extends { readonly onClose: () => void }>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
): readonly [Layer: ComponentType<P>, preload: () => Promise<void>] {
  let loaded: ComponentType<P> | undefined;
  const loadAndKeep = async () => {
    const module = await load();
    loaded = module.default;
    return module;
  };
  const Lazy: ComponentType<P> = lazyComponent(loadAndKeep, { lazyTexts: false });
  // biome-ignore lint/correctness/noComponentHookFactories: made once for each layer, as `lazy` does
  function Layer(props: P) {
    const [Content] = useState(() => loaded ?? Lazy);
    return (
      <Suspense>
        <Content {...props} />
      </Suspense>
    );
  }
  const preload = async () => {
    // Some bundlers cache a failed download until the page is reloaded.
    if (navigator.onLine) {
      await loadAndKeep().catch(() => undefined); // The layer reports a failure when it opens.
    }
  };
  return [Layer, preload];
}
