import { type ComponentProps, useState } from "react";
import { Button } from "../ui/Button";
import { type Confirmation, ConfirmDialog } from "./ConfirmDialog";

/** The button of an action that has no undo. It asks first, and shows a failure in its dialog. */
export function ConfirmButton({
  title,
  hint,
  describeError,
  onConfirm,
  kind = "quietDanger",
  children,
  ...button
}: Confirmation &
  Omit<ComponentProps<typeof Button>, "title" | "onClick"> & {
    /** The label of both this button and the one that confirms. */
    readonly children: string;
  }) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Button {...button} kind={kind} onClick={() => setAsking(true)}>
        {children}
      </Button>
      {isAsking && (
        <ConfirmDialog
          title={title}
          hint={hint}
          action={children}
          describeError={describeError}
          onConfirm={onConfirm}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}
