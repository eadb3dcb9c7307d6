import { type ReactNode, useContext, useId } from "react";
import { ChecklistContext } from "./inline";
import type { Task } from "./tree";

/** A checkbox and its text. The text is not clickable, so that selecting it does not edit the message. */
export function ChecklistItem({
  task: { checked, at },
  children,
}: {
  readonly task: Task;
  readonly children: ReactNode;
}) {
  const id = useId();
  const editable = useContext(ChecklistContext);
  const toggle = () => {
    if (editable) {
      const source = editable.source.replace(/\r\n?/g, "\n");
      editable.onCheck(`${source.slice(0, at)}${checked ? " " : "x"}${source.slice(at + 1)}`);
    }
  };
  return (
    <span className="flex items-start max-md:py-0.5">
      <label data-aside className="flex h-lh min-h-6 w-6 shrink-0 items-center">
        <input
          type="checkbox"
          checked={checked}
          aria-labelledby={id}
          // A disabled checkbox is too faint to read.
          aria-disabled={!editable}
          tabIndex={editable ? undefined : -1}
          onChange={toggle}
          className="size-4 cursor-pointer accent-(--ink) aria-disabled:cursor-default"
        />
      </label>
      <span id={id} className="min-w-0">
        {children}
      </span>
    </span>
  );
}
