import { Button, cx } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useRef, useState } from "react";
import { type ControlProps, useBlocks } from "../context";
import { inputClass } from "./inputClass";

/** Without a maximum, browsers accept years of six digits. */
const MAXIMUM: Readonly<Record<string, string>> = {
  date: "9999-12-31",
  datetime: "9999-12-31T23:59",
};

/**
 * A date, a time or both. Only Enter and the Send button call the bot, because browsers report a
 * change for each digit, arrow key and step in their picker.
 */
export function DateInput({ control, values, isField, attributes, focus }: ControlProps) {
  const t = useT();
  const { actions, change, commit } = useBlocks();
  const { id, type, dispatch } = control;
  const [value = ""] = values;
  const [initial = ""] = control.initial ?? [];
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState("");
  const [sent, setSent] = useState<{ readonly initial: string; readonly value: string }>();
  const isUnsent = value !== (sent?.initial === initial ? sent.value : initial);
  const send = () => {
    input.current?.focus();
    if (value !== "") {
      // The user can still cancel a confirmation.
      setSent(control.confirm ? undefined : { initial, value });
      commit(control, values);
    }
  };
  return (
    <div className={cx("flex max-w-full gap-x-1.5", !isField && "flex-wrap")}>
      {/* A date input cannot display a placeholder. */}
      {!isField && !!control.placeholder && (
        <span aria-hidden="true" className="self-center text-fine text-ink-soft">
          {control.placeholder}
        </span>
      )}
      <input
        {...attributes}
        {...focus}
        ref={input}
        type={type === "datetime" ? "datetime-local" : type}
        max={MAXIMUM[type]}
        aria-busy={actions.isPending(id)}
        value={toValue(type, typed) === value ? typed : toInputText(type, value)}
        onChange={({ target }) => {
          setTyped(target.value);
          change(id, [toValue(type, target.value)].filter(Boolean));
        }}
        onKeyDown={(event) => {
          if (event.key === "Enter" && dispatch && isUnsent) {
            event.preventDefault();
            send();
          }
        }}
        className={inputClass(isField)}
      />
      {dispatch && isUnsent && value !== "" && (
        <Button kind="primary" size="small" disabled={attributes.disabled} onClick={send}>
          {t("blocks.send")}
        </Button>
      )}
    </div>
  );
}

/** Returns "" for an incomplete input. A year that is being typed appears as 0002, 0020 and 0202. */
function toValue(type: string, text: string): string {
  if (type !== "time" && !/^[1-9]\d{3}-/.test(text)) {
    return "";
  }
  return type === "datetime" ? String(new Date(text).getTime() / 1000) : text;
}

/** Converts Unix seconds to the device's time zone. */
function toInputText(type: string, value: string): string {
  if (type !== "datetime" || value === "") {
    return value;
  }
  const at = new Date(Number(value) * 1000);
  // Unlike toISOString, toJSON does not throw for an invalid date.
  return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toJSON()?.slice(0, 16) ?? "";
}
