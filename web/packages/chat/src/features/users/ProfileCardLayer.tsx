import { lazyComponent } from "@kodama/ui";
import { host, ROOT_CLASS, useNavigation } from "@kodama/ui/browser";
import { Suspense, useDeferredValue, useEffect, useState } from "react";

const ProfileCard = lazyComponent(() => import("./ProfileCard"));

interface Target {
  readonly userId: string;
  readonly anchor: HTMLElement;
}

function targetOf({ target }: Event): Target | undefined {
  const trigger = target instanceof Element && target.closest<HTMLElement>("[data-profile]");
  if (!trigger || trigger.closest("a") || (host.isEmbedded && !trigger.closest(`.${ROOT_CLASS}`))) {
    return undefined;
  }
  // A popover closes when the card takes the focus, so the card replaces it at its button.
  const opener =
    trigger.closest("[data-floating]") &&
    document.querySelector<HTMLElement>("[aria-haspopup=dialog][aria-expanded=true]");
  return { userId: trigger.dataset["profile"] ?? "", anchor: opener ?? trigger };
}

/** Shows the one profile card, for any element that has the properties of `opensProfile`. */
export function ProfileCardLayer() {
  const [target, setTarget] = useState<Target>();
  // Deferred, because React delays lazy content by 300 ms after it has shown a fallback.
  const isReady = useDeferredValue(target !== undefined);
  useEffect(() => {
    const toggle = (event: Event) => {
      const next = targetOf(event);
      if (next) {
        event.preventDefault();
        setTarget((open) =>
          open?.anchor === next.anchor && open.userId === next.userId ? undefined : next,
        );
      }
    };
    // A mention is no `button` element, because it must wrap and be selected like other text.
    const onKeyDown = (event: KeyboardEvent) => {
      const isMention = event.target instanceof HTMLSpanElement;
      if (isMention && (event.key === "Enter" || event.key === " ")) {
        toggle(event);
      }
    };
    addEventListener("click", toggle, true);
    addEventListener("keydown", onKeyDown, true);
    return () => {
      removeEventListener("click", toggle, true);
      removeEventListener("keydown", onKeyDown, true);
    };
  }, []);
  const { pathOf, currentRoute, onChange } = useNavigation();
  useEffect(() => {
    const path = pathOf(currentRoute());
    return target && onChange(() => pathOf(currentRoute()) !== path && setTarget(undefined));
  }, [target, pathOf, currentRoute, onChange]);
  return (
    <Suspense>
      {isReady && target && (
        <ProfileCard key={target.userId} {...target} onClose={() => setTarget(undefined)} />
      )}
    </Suspense>
  );
}
