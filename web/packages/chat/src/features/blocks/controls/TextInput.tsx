import { Button, cx, hasKeyboard, isComposing } from "@kodama/ui";
import { useStableCallback } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useEffect, useState } from "react";
import { type ControlProps, useBlocks } from "../context";
import type { Control } from "../controlsOf";
import { validateText } from "../validation";
import { inputClass } from "./inputClass";

/** The pause in typing after which a control that dispatches on input is sent. */
const DEBOUNCE_MS = 500;

/** A text, a number, an email address or a URL. */
export function TextInput({ control, values, isField, attributes, focus }: ControlProps) {
  const t = useT();
  const { actions, change, commit } = useBlocks();
  const { id, multiline, format, dispatchOn = ["enter"] } = control;
  const triggers = control.dispatch ? dispatchOn : [];
  const [text = ""] = values;
  const error = validateText(control, text, t);
  const [isRejected, setRejected] = useState(false);
  /** The last input, unless it has been sent or an IME is composing. */
  const [unsent, setUnsent] = useState<string>();

  const sendInput = useStableCallback(
    () => triggers.includes("input") && !error && commit(control, values),
  );
  useEffect(() => {
    const timer = unsent === undefined ? undefined : setTimeout(() => sendInput(), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [unsent]);
  const edit = (typed: string, isFinal: boolean) => {
    // An IME types full-width digits.
    const next =
      format && isFinal ? (format === "url" ? typed : typed.normalize("NFKC")).trim() : typed;
    setRejected(false);
    setUnsent(isFinal ? next : undefined);
    change(id, next === "" ? [] : [next]);
  };
  const send = () => {
    const isRepeated = actions.isPending(id) && unsent === undefined;
    setRejected(error !== undefined);
    setUnsent(undefined);
    if (!error && !isRepeated) {
      commit(control, values);
    }
  };

  const isTooLong = [...text].length > (control.maxLength ?? Infinity);
  const showsError = (isRejected || isTooLong) && !attributes["aria-invalid"];
  const Input = multiline ? "textarea" : "input";
  return (
    <div className="max-w-full">
      <div className="flex items-end gap-1.5">
        <Input
          {...attributes}
          {...focus}
          {...(showsError && { "aria-invalid": true })}
          data-control
          dir="auto"
          rows={multiline ? 4 : undefined}
          autoComplete="off"
          autoCapitalize={format && "none"}
          inputMode={inputModeOf(control)}
          placeholder={control.placeholder}
          value={text}
          onChange={({ target, nativeEvent }) =>
            edit(target.value, !(nativeEvent as InputEvent).isComposing)
          }
          onCompositionEnd={({ currentTarget }) => edit(currentTarget.value, true)}
          onKeyDown={(event) => {
            const isEnter = event.key === "Enter" && !isComposing(event.nativeEvent);
            const breaksLine = multiline && (event.shiftKey || !hasKeyboard());
            if (isEnter && !breaksLine && triggers.includes("enter")) {
              event.preventDefault();
              send();
            }
          }}
          className={cx(inputClass(isField), "select-text")}
        />
        {triggers.includes("enter") && (
          <Button
            size="small"
            aria-label={t("blocks.name", {
              label: t("blocks.send"),
              subject: attributes["aria-label"] ?? "",
            })}
            aria-busy={actions.isPending(id)}
            disabled={attributes.disabled}
            onClick={send}
            className={cx("aria-busy:animate-pulse", isField && "h-11")}
          >
            {t("blocks.send")}
          </Button>
        )}
      </div>
      {showsError && (
        <p role="alert" className="mt-1 text-fine leading-5 text-danger">
          {error}
        </p>
      )}
    </div>
  );
}

function inputModeOf({ format, min = -1 }: Control) {
  if (format === "email" || format === "url") {
    return format;
  }
  // The numeric keyboards of iOS have no minus sign, and in some regions no period.
  return format === "integer" && min >= 0 ? "numeric" : undefined;
}
