import { type ComponentProps, type FormEvent, type ReactNode, useState } from "react";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";
import { CopyField } from "../../ui/CopyField";
import { Dialog, DialogActions, DialogBody } from "../../ui/Dialog";
import { Field } from "../../ui/Field";
import { ErrorNotice } from "../../ui/Notice";

const LONGEST_NAME = 64;

/** What the server tells this once, for the other program. */
export interface ToldOnce {
  readonly label: string;
  readonly hint?: string;
  readonly value: string;
}

/** Asks what there is to know of a program, has it added, and then shows what is told once. */
export function ProgramDialog({
  title,
  hint,
  add = title,
  listSlot,
  isValid,
  onAdd,
  onClose,
  children,
}: {
  readonly title: string;
  readonly hint: string;
  /** What the button says. */
  readonly add?: string;
  /** Those that there are already. */
  readonly listSlot?: ReactNode;
  readonly isValid: boolean;
  readonly onAdd: () => Promise<readonly ToldOnce[]>;
  readonly onClose: () => void;
  /** The fields. */
  readonly children?: ReactNode;
}) {
  const t = useT();
  const [told, setTold] = useState<readonly ToldOnce[]>();
  const adding = useAction();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isValid) {
      void adding.run(async () => {
        const news = await onAdd();
        if (news.length > 0) {
          setTold(news);
        } else {
          onClose();
        }
      });
    }
  };
  return (
    <Dialog open onClose={onClose} title={title}>
      {told === undefined ? (
        <form onSubmit={submit} className="flex min-h-0 flex-col">
          <DialogBody>
            <div className="space-y-4">
              <p className="phrases text-fine text-ink-faint">{hint}</p>
              {listSlot}
              {children}
              {adding.error !== null && <ErrorNotice>{adding.error}</ErrorNotice>}
            </div>
          </DialogBody>
          <DialogActions>
            <Button onClick={onClose}>{t("app.cancel")}</Button>
            <Button kind="primary" type="submit" busy={adding.busy} disabled={!isValid}>
              {add}
            </Button>
          </DialogActions>
        </form>
      ) : (
        <Told told={told} onClose={onClose} />
      )}
    </Dialog>
  );
}

/** In a dialog: what is told once, to be copied before that is closed. */
export function Told({
  told,
  onClose,
}: {
  readonly told: readonly ToldOnce[];
  readonly onClose: () => void;
}) {
  const t = useT();
  return (
    <>
      <DialogBody>
        <div className="space-y-4">
          {told.map((one) => (
            <CopyField key={one.label} {...one} />
          ))}
        </div>
      </DialogBody>
      <DialogActions>
        <Button kind="primary" onClick={onClose}>
          {t("app.close")}
        </Button>
      </DialogActions>
    </>
  );
}

/** Whether a program can be called so. */
export function isProgramName(name: string): boolean {
  return name.trim() !== "" && [...name].length <= LONGEST_NAME;
}

export function NameField({
  label,
  value,
  onChange,
}: {
  readonly label: string;
  readonly value: string;
  readonly onChange: (name: string) => void;
}) {
  return (
    <Field
      data-autofocus
      label={label}
      value={value}
      maxLength={LONGEST_NAME}
      autoComplete="off"
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

/** Where a program is called. */
export function AddressField({
  onChange,
  ...rest
}: Pick<ComponentProps<typeof Field>, "label" | "hint" | "value" | "data-autofocus"> & {
  readonly onChange: (url: string) => void;
}) {
  return (
    <Field
      {...rest}
      type="url"
      placeholder="https://"
      autoComplete="off"
      onChange={(event) => onChange(event.target.value)}
    />
  );
}
