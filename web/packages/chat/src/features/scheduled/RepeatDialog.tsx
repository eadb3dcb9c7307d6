import { NetworkError, type NewScheduledMessage, type RepeatRule } from "@kodama/client";
import { ErrorNotice } from "@kodama/ui";
import { deviceTimeZone, fieldsOf, useDates, useT } from "@kodama/ui/i18n";
import { FormDialog, LoadStatus, useLoad } from "@kodama/ui/requests";
import { type ReactNode, useState } from "react";
import { useChat } from "../../chat/context";
import { RepeatFields } from "./RepeatFields";

const DEBOUNCE_MS = 200;

/** Asks for a repeat rule. It can be saved only while the server's next dates for it are shown. */
export function RepeatDialog({
  title,
  action,
  initial,
  request,
  isValid = true,
  onSubmit,
  onClose,
  children,
}: {
  readonly title: string;
  /** The label of the submit button. */
  readonly action: string;
  /** Without it, the user must choose a kind. */
  readonly initial: RepeatRule | undefined;
  /** The task or approval of a new series. Its due date belongs to the first occurrence. */
  readonly request?: NewScheduledMessage["request"];
  readonly isValid?: boolean;
  readonly onSubmit: (rule: RepeatRule) => Promise<unknown>;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}) {
  const t = useT();
  const dates = useDates();
  const api = useChat().client.api.scheduled;
  const [rule, setRule] = useState(initial);
  const preview = useLoad(
    async (signal) => rule && api.preview(withoutEmptyStart(rule), { signal }),
    [api, rule],
    { enabled: !!rule?.time && rule.days?.length !== 0, delayMs: DEBOUNCE_MS },
  );
  const { repeat, next = [] } = preview.value ?? {};
  const [first] = next;
  const isDueTooEarly =
    !!repeat && !!first && isDueBefore(request, new Date(first), repeat.timeZone);

  return (
    <FormDialog
      title={title}
      action={action}
      isValid={isValid && !!repeat && !isDueTooEarly}
      onSubmit={async () => repeat && onSubmit(repeat)}
      onClose={onClose}
    >
      {children}
      <RepeatFields rule={rule} onChange={setRule} />
      <div role="status" className="min-h-24 text-sm">
        {repeat && (
          <>
            <p className="font-semibold">
              {t(repeat.timeZone === deviceTimeZone() ? "repeat.next" : "repeat.next.local")}
            </p>
            <ol className="tabular text-ink-soft">
              {next.map((at) => (
                <li
                  key={at}
                >{`${dates.day(new Date(at), new Date())} ${dates.time(new Date(at))}`}</li>
              ))}
            </ol>
          </>
        )}
        {preview.failure instanceof NetworkError ? (
          <ErrorNotice>{t("repeat.offline")}</ErrorNotice>
        ) : (
          <LoadStatus of={preview} />
        )}
      </div>
      {isDueTooEarly ? (
        <ErrorNotice>{t("repeat.due.early")}</ErrorNotice>
      ) : (
        (request?.dueDate || request?.dueAt) && (
          <p className="text-sm text-ink-soft">{t("repeat.due")}</p>
        )
      )}
    </FormDialog>
  );
}

function withoutEmptyStart({ startDate, ...rule }: RepeatRule): RepeatRule {
  return startDate ? { ...rule, startDate } : rule;
}

function isDueBefore(request: NewScheduledMessage["request"], at: Date, zone: string): boolean {
  return request?.dueDate
    ? request.dueDate < fieldsOf(at, zone).date
    : !!request?.dueAt && new Date(request.dueAt) < at;
}
