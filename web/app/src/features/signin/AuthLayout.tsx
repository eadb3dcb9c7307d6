import { chooseLanguage, useLanguage, useT } from "@kodama/ui/i18n";
import { Languages } from "lucide-react";
import type { ReactNode } from "react";
import { BASE } from "../../browser/base";
import { setPageTitle } from "../../browser/title";
import { ProxySessionBanner } from "../../requests/ProxySessionBanner";
import { LanguageSelect } from "../../ui/LanguageSelect";

/** The layout of the signed-out pages: a card with further links below it. */
export function AuthLayout({
  belowSlot,
  children,
}: {
  readonly belowSlot?: ReactNode;
  readonly children: ReactNode;
}) {
  const t = useT();
  return (
    <main className="quiet-scroll flex h-full flex-col items-center overflow-y-auto px-4">
      <ProxySessionBanner />
      <div className="my-auto w-full max-w-sm py-6">
        <header className="mb-5 flex flex-wrap items-center justify-center gap-x-2.5 text-center">
          <img src={`${BASE}/icons/kodama.svg`} alt="" width={40} height={40} className="size-10" />
          <p translate="no" className="text-2xl font-bold tracking-tight">
            <span>{"Kodama "}</span>
            <span lang="ja" className="ms-1 text-lg font-normal text-ink-soft">
              木霊
            </span>
          </p>
          <p className="mt-1 w-full text-sm text-ink-soft">{t("app.tagline")}</p>
        </header>
        <div
          ref={followHeading}
          className="rounded-2xl border border-line bg-surface p-6 shadow-sm [&_h1]:outline-none"
        >
          {children}
        </div>
        {belowSlot}
        <LanguageSwitch />
      </div>
    </main>
  );
}

function LanguageSwitch() {
  const { language } = useLanguage();
  return (
    <div className="mt-6 flex justify-center gap-2 text-sm text-ink-soft">
      <Languages size={16} aria-hidden="true" className="h-10 md:h-9" />
      <LanguageSelect value={language} onChange={chooseLanguage} />
    </div>
  );
}

/**
 * Keeps the document title equal to the card's heading, which changes with each step of a form. Focuses
 * the heading of a step that has not taken the focus.
 */
function followHeading(card: HTMLElement | null): (() => void) | undefined {
  if (!card) {
    return;
  }
  let title = card.querySelector("h1")?.textContent;
  let reset = setPageTitle(title ?? "");
  const observer = new MutationObserver(() => {
    const heading = card.querySelector("h1");
    if (heading && heading.textContent !== title) {
      title = heading.textContent;
      reset = setPageTitle(title);
      if (document.activeElement === document.body) {
        heading.tabIndex = -1;
        heading.focus({ preventScroll: true });
      }
    }
  });
  observer.observe(card, { subtree: true, childList: true, characterData: true });
  return () => {
    observer.disconnect();
    reset();
  };
}
