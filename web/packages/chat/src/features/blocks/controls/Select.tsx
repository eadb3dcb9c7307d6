import { Button, cx, Floating } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ChevronDown } from "lucide-react";
import { useId, useRef, useState } from "react";
import { BotText } from "../BotText";
import { type ControlProps, useBlocks } from "../context";
import { inputClass } from "./inputClass";
import { OptionList } from "./OptionList";
import { useSelectedOptions } from "./selectOptions";

/**
 * Selects options, users or rooms from a searchable list. A native select cannot search the server,
 * and reports a change for each arrow key. A multiple selection is sent when the list closes.
 */
export function Select({ control, values, isField, attributes, focus }: ControlProps) {
  const t = useT();
  const popupId = useId();
  const { actions, change, commit } = useBlocks();
  const button = useRef<HTMLButtonElement>(null);
  /** The selection while the list is open. */
  const [draft, setDraft] = useState<readonly string[]>();
  const selected = useSelectedOptions(control, draft ?? values);
  const { multiple, maxSelected } = control;

  const close = () => {
    setDraft(undefined);
    button.current?.focus();
  };
  const choose = (next: readonly string[]) => {
    close();
    commit(control, next);
  };
  const commitDraft = () => {
    setDraft(undefined);
    if (multiple && draft && draft.join() !== values.join()) {
      commit(control, draft);
    }
  };
  const finish = () => {
    close();
    commitDraft();
  };
  const toggle = (value: string) => {
    const before = draft ?? values;
    const next = before.includes(value)
      ? before.filter((one) => one !== value)
      : [...before, value];
    setDraft(next);
    if (!control.dispatch && !control.confirm) {
      change(control.id, next);
    }
  };
  return (
    <>
      <button
        {...attributes}
        {...focus}
        ref={button}
        type="button"
        role="combobox"
        aria-haspopup="dialog"
        aria-expanded={draft !== undefined}
        aria-controls={draft && popupId}
        aria-busy={actions.isPending(control.id)}
        onClick={draft ? finish : () => setDraft(values)}
        onKeyDown={(event) => {
          if (event.key === "ArrowDown") {
            event.preventDefault();
            setDraft(draft ?? values);
          }
        }}
        className={cx(
          inputClass(isField),
          "flex items-center gap-2 text-start",
          !isField && "w-48",
        )}
      >
        <span
          className={cx(
            "min-w-0 flex-1",
            !selected.length && "text-ink-faint",
            (!isField || draft) && "truncate",
          )}
        >
          <BotText
            inline
            text={{
              text:
                selected.map(({ text }) => text.text).join(", ") ||
                control.placeholder ||
                t("blocks.select"),
            }}
          />
        </span>
        <ChevronDown size={16} aria-hidden="true" className="shrink-0 text-ink-soft" />
      </button>
      {draft && (
        <Floating
          id={popupId}
          control={button}
          align="start"
          aria-label={attributes["aria-label"]}
          onClose={commitDraft}
          onEscape={close}
          onKeyDown={(event) => {
            const stops = [...event.currentTarget.querySelectorAll("input, button:not([role])")];
            const isLast = stops.length === 1 || event.target === stops.at(event.shiftKey ? 0 : -1);
            if (event.key === "Tab" && isLast) {
              finish(); // The browser continues tabbing from the button.
            }
          }}
          className={cx(
            "flex max-h-[min(22rem,var(--available-height,22rem))] w-80 flex-col rounded-xl p-1.5 text-sm",
            // Search results arrive after the list has been positioned.
            !control.options && "h-88",
          )}
        >
          <OptionList
            control={control}
            selected={selected}
            onSelect={multiple ? toggle : (value) => choose([value])}
          />
          <div className="flex items-center justify-end gap-1.5 pt-1.5 empty:hidden">
            {multiple && maxSelected !== undefined && (
              <p className="flex-1 px-2.5 text-fine text-ink-soft">
                {t("blocks.maxSelected", { count: maxSelected })}
              </p>
            )}
            {(multiple || isField) && draft.length > 0 && (
              <Button kind="quiet" size="small" onClick={() => choose([])}>
                {t("blocks.clear")}
              </Button>
            )}
            {multiple && (
              <Button kind="primary" size="small" onClick={finish}>
                {t("blocks.done")}
              </Button>
            )}
          </div>
        </Floating>
      )}
    </>
  );
}
