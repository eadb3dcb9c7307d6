import { ProblemError } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { describeError, useAction } from "@kodama/ui/requests";
import { type ComponentProps, type FormEvent, type ReactNode, useState } from "react";
import { CopyField } from "../../ui/CopyField";
import { ShownOnce } from "../../ui/ShownOnce";

const MAX_NAME_LENGTH = 64;

/** Without a reason, only the server's text names the field or the limit. */
const describeRejection: typeof describeError = (error, t) =>
  error instanceof ProblemError && error.code === "invalid" && !error.reason && error.detail
    ? t("error.invalid.because", { detail: error.detail })
    : describeError(error, t);

/** A secret for an integration, which the server returns only once. */
export interface OneTimeSecret {
  readonly label: string;
  readonly hint?: string;
  readonly value: string;
  readonly lines?: number;
}

/**
 * A dialog that collects an integration's details, creates it, and then shows its one-time secrets.
 */
export function IntegrationDialog({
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
  /** The label of the submit button, or null for none. */
  readonly add?: string | null;
  /** The list of existing integrations. */
  readonly listSlot?: ReactNode;
  readonly isValid: boolean;
  /** Resolves to undefined to keep the form open for a further step. */
  readonly onAdd: () => Promise<readonly OneTimeSecret[] | undefined>;
  readonly onClose: () => void;
  /** The form fields. */
  readonly children?: ReactNode;
}) {
  const t = useT();
  const [secrets, setSecrets] = useState<readonly OneTimeSecret[]>();
  const adding = useAction(describeRejection);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isValid) {
      void adding.run(async () => {
        const created = await onAdd();
        if (created?.length === 0) {
          onClose();
        } else {
          setSecrets(created);
        }
      });
    }
  };
  return (
    <Dialog open onClose={onClose} title={title}>
      {(adding.busy || secrets !== undefined) && <ShownOnce />}
      {secrets === undefined ? (
        <form onSubmit={submit} className="flex min-h-0 flex-col">
          <DialogBody>
            <div className="space-y-4">
              <p className="phrases text-fine text-ink-faint">{hint}</p>
              {listSlot}
              {children}
            </div>
          </DialogBody>
          {/* Outside the scrolling body, so that a long form cannot hide it. */}
          {adding.error !== null && (
            <div className="px-5 py-2 wrap-anywhere">
              <ErrorNotice>{adding.error}</ErrorNotice>
            </div>
          )}
          <DialogActions>
            <Button onClick={onClose}>{t(add === null ? "app.close" : "app.cancel")}</Button>
            {add !== null && (
              <Button kind="primary" type="submit" busy={adding.busy} disabled={!isValid}>
                {add}
              </Button>
            )}
          </DialogActions>
        </form>
      ) : (
        <OneTimeSecrets secrets={secrets} onClose={onClose} />
      )}
    </Dialog>
  );
}

/** Dialog content that shows one-time secrets to copy before closing. */
export function OneTimeSecrets({
  secrets,
  onClose,
}: {
  readonly secrets: readonly OneTimeSecret[];
  readonly onClose: () => void;
}) {
  const t = useT();
  return (
    <>
      <DialogBody>
        <div className="space-y-4">
          {secrets.map((once) => (
            <CopyField key={once.label} {...once} />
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

/** Whether this is a valid name for an integration. */
export function isIntegrationName(name: string): boolean {
  return name.trim() !== "" && [...name].length <= MAX_NAME_LENGTH;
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
      maxLength={MAX_NAME_LENGTH}
      autoComplete="off"
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

/** The field for an integration's callback URL. */
export function UrlField({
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
