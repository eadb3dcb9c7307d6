import { useChat } from "@kodama/chat";
import { Button, IconButton, LIST_ITEM } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { History, X } from "lucide-react";
import { useStore } from "zustand";
import { searchOf } from "./plugin";

/** The user's recent searches, shown while the search field is empty. */
export function RecentSearches({ onChoose }: { readonly onChoose: (text: string) => void }) {
  const t = useT();
  const { recent } = searchOf(useChat());
  const texts = useStore(recent.store);
  return (
    <>
      {texts.length > 0 && (
        <section aria-label={t("search.recent")} className="pb-4">
          <div className="flex items-center justify-between gap-2 pt-1">
            <h2 className="text-sm font-semibold">{t("search.recent")}</h2>
            <Button kind="quiet" size="small" onClick={() => recent.clear()}>
              {t("search.recent.clear")}
            </Button>
          </div>
          <ul className="-mx-2">
            {texts.map((text) => (
              <li key={text} className="flex items-center rounded-lg hover:bg-wash">
                <button
                  {...LIST_ITEM}
                  type="button"
                  onClick={() => onChoose(text)}
                  className="flex min-h-11 min-w-0 flex-1 items-center gap-3 rounded-lg px-2 text-start text-sm outline-offset-[-2px] md:min-h-9"
                >
                  <History size={17} aria-hidden="true" className="shrink-0 text-ink-faint" />
                  <bdi translate="no" className="truncate">
                    {text}
                  </bdi>
                </button>
                <IconButton
                  label={t("search.recent.remove", { query: text })}
                  onClick={() => recent.remove(text)}
                >
                  <X size={16} aria-hidden="true" />
                </IconButton>
              </li>
            ))}
          </ul>
          <p className="pt-1 text-xs text-ink-faint">{t("search.recent.hint")}</p>
        </section>
      )}
      <p className="phrases text-fine text-ink-faint">{t("search.hint")}</p>
    </>
  );
}
