import { logicalKey } from "@kodama/ui";
import { type KeyboardEvent, useId } from "react";
import { type ControlProps, useBlocks } from "../context";
import { OptionText } from "./OptionText";

/** Checkboxes or radio buttons. */
export function ChoiceGroup({ control, values, attributes, focus }: ControlProps) {
  const name = useId();
  const { actions, commit } = useBlocks();
  const { options = [], dispatch, confirm } = control;
  const isRadio = control.type === "radio_buttons";
  const toggle = (chosen: string) =>
    options
      .map(({ value }) => value)
      .filter((value) => values.includes(value) !== (value === chosen));
  return (
    <fieldset
      {...attributes}
      role={isRadio ? "radiogroup" : undefined}
      // A form focuses its first invalid field.
      tabIndex={attributes["aria-invalid"] ? -1 : undefined}
      aria-busy={actions.isPending(control.id)}
      onKeyDown={isRadio && (dispatch || confirm) ? moveFocusOnly : undefined}
      className="w-full min-w-0 aria-busy:animate-pulse"
    >
      {options.map((option, index) => (
        <label key={option.value} className="flex w-fit items-start gap-2 max-md:py-1.5">
          <input
            {...(index === 0 && focus)}
            type={isRadio ? "radio" : "checkbox"}
            name={name}
            checked={values.includes(option.value)}
            onChange={() => commit(control, isRadio ? [option.value] : toggle(option.value))}
            className="mt-1.5 size-4 shrink-0 accent-(--ink)"
          />
          <OptionText option={option} />
        </label>
      ))}
    </fieldset>
  );
}

/** The browser would select, and so send, every radio button that an arrow key passes. */
function moveFocusOnly(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[logicalKey(event)];
  if (step && !event.altKey) {
    event.preventDefault();
    const radios = [...event.currentTarget.querySelectorAll("input")];
    radios.at((radios.indexOf(event.target as HTMLInputElement) + step) % radios.length)?.focus();
  }
}
