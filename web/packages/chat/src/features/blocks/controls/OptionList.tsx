import type { BlockOption } from "@kodama/client";
import { Avatar, hasKeyboard, LIST_ITEM, useListNavigation } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus } from "@kodama/ui/requests";
import { Check } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import type { Control } from "../controlsOf";
import { OptionText } from "./OptionText";
import { useOptionSearch } from "./selectOptions";

/** The search field and the options of an open select. */
export function OptionList({
  control,
  selected,
  onSelect,
}: {
  readonly control: Control;
  readonly selected: readonly BlockOption[];
  readonly onSelect: (value: string) => void;
}) {
  const t = useT();
  const [query, setQuery] = useState("");
  const { options, isTruncated, search } = useOptionSearch(control, query.trim());
  const container = useListNavigation<HTMLDivElement>();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const popup = field.current?.closest<HTMLElement>("[role=dialog]");
    (hasKeyboard() ? field.current : popup)?.focus({ preventScroll: true });
  }, []);

  // A selected option that only a search finds is listed first, so that it can be deselected.
  const unlisted = selected.filter(
    ({ value }) => !query && !options.some((one) => one.value === value),
  );
  const shown = [...unlisted, ...options];
  const isFull = !!control.multiple && selected.length >= (control.maxSelected ?? Infinity);
  const renderOption = (option: BlockOption) => {
    const isSelected = selected.some(({ value }) => value === option.value);
    const isDisabled = isFull && !isSelected;
    const select = () => {
      if ((query || unlisted.includes(option)) && hasKeyboard()) {
        field.current?.focus(); // The option may leave the list.
      }
      setQuery("");
      onSelect(option.value);
    };
    return (
      <button
        {...LIST_ITEM}
        key={option.value}
        type="button"
        role="option"
        tabIndex={option === shown[0] ? 0 : -1}
        aria-selected={isSelected}
        aria-disabled={isDisabled}
        onClick={isDisabled ? undefined : select}
        className="flex min-h-11 w-full items-center gap-2 rounded-lg px-2.5 text-start -outline-offset-2 hover:bg-wash focus:bg-wash aria-disabled:opacity-50 md:min-h-8.5"
      >
        {control.source === "users" && (
          <Avatar id={option.value} name={option.text.text} size="bubble" />
        )}
        <OptionText option={option} />
        {isSelected && <Check size={16} aria-hidden="true" className="shrink-0" />}
      </button>
    );
  };
  return (
    <div ref={container} className="flex min-h-0 flex-auto flex-col gap-1.5">
      <input
        ref={field}
        type="search"
        autoComplete="off"
        aria-label={t("blocks.search")}
        placeholder={t("blocks.search")}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
        className="h-10 shrink-0 rounded-lg border border-line-strong bg-surface px-2.5 text-base -outline-offset-1 placeholder:text-ink-faint md:h-9 md:text-sm"
      />
      <div aria-busy={search.loading} className="quiet-scroll overflow-y-auto">
        <div
          role="listbox"
          hidden={shown.length === 0}
          aria-label={t("blocks.options")}
          aria-multiselectable={control.multiple}
          translate={control.options ? undefined : "no"}
        >
          {[...new Set(shown.map(({ group }) => group))].map((group) => (
            <fieldset key={group ?? ""} className="min-w-0" aria-label={group}>
              <p
                aria-hidden="true"
                className="px-2.5 pt-2 pb-1 text-xs font-semibold text-ink-faint empty:hidden"
              >
                {group}
              </p>
              {shown.filter((option) => option.group === group).map(renderOption)}
            </fieldset>
          ))}
        </div>
        <LoadStatus of={search} quiet={options.length > 0} />
        {!search.loading && !search.failure && (isTruncated || shown.length === 0) && (
          <p role="status" className="p-2.5 text-fine text-ink-faint">
            {t(isTruncated ? "blocks.searchForMore" : "blocks.noMatches")}
          </p>
        )}
      </div>
    </div>
  );
}
