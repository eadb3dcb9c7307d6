import { useChat } from "@kodama/chat";
import { SegmentedControl } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useStore } from "zustand";
import { searchOf } from "./plugin";
import { FILE_TYPES, type FileType, type SearchView } from "./view";

const SELECT =
  "min-h-9 min-w-0 rounded-lg border border-line-strong bg-paper px-1.5 text-fine text-ink-soft md:min-h-7.5";

/** The tabs, the sort order, and on the Files tab the file type. */
export function ViewControls() {
  const t = useT();
  const search = searchOf(useChat());
  const { tab, sort, type } = useStore(search.store);
  return (
    <div className="flex flex-wrap items-center justify-between gap-1.5 py-1">
      <SegmentedControl
        compact
        label={t("search.tab")}
        value={tab}
        options={[
          { value: "messages", label: t("search.messages") },
          { value: "files", label: t("search.files") },
        ]}
        onChange={(next) => search.setView({ tab: next, type: "all" })}
      />
      <select
        aria-label={t("search.sort")}
        value={sort}
        onChange={({ target }) => search.setView({ sort: target.value as SearchView["sort"] })}
        className={SELECT}
      >
        <option value="newest">{t("search.sort.newest")}</option>
        <option value="best">{t("search.sort.best")}</option>
      </select>
      {tab === "files" && (
        <select
          aria-label={t("search.type")}
          value={type}
          onChange={({ target }) => search.setView({ type: target.value as FileType })}
          className={`${SELECT} w-full`}
        >
          {FILE_TYPES.map((value) => (
            <option key={value} value={value}>
              {t(`search.type.${value}`)}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}
