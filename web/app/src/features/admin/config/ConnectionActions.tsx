import type {
  ConfigValues,
  ConnectionReport,
  LdapTestResult,
  MailboxTestResult,
  ModelTestResult,
} from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useState } from "react";
import { CheckResult } from "../CheckResult";
import { useConfigForm } from "./ConfigForm";

type Report = ConnectionReport | LdapTestResult | MailboxTestResult | ModelTestResult;

/** The button is at the end of a long form, so its result can appear behind the Save bar. */
function reveal(result: HTMLElement | null): void {
  result?.scrollIntoView?.({ block: "center" });
}

/** Tests the form's values without saving them. The result disappears when they change. */
export function TestButton({ test }: { readonly test: (values: ConfigValues) => Promise<Report> }) {
  const t = useT();
  const { changes, busy, run } = useConfigForm();
  const [result, setResult] = useState<{ readonly of: ConfigValues; readonly report: Report }>();
  const start = async () => {
    setResult(undefined);
    setResult({ of: changes, report: await test(changes) });
  };
  return (
    <>
      <Button busy={busy} onClick={() => void run(start)}>
        {t("config.test")}
      </Button>
      <div aria-live="polite" className="order-last w-full">
        {result?.of === changes && (
          <ol ref={reveal} aria-label={t("config.test")} className="mt-2 space-y-1.5 text-sm">
            {result.report.steps.map(({ name, ok, warning, detail }) => (
              <CheckResult
                key={name}
                outcome={!ok ? "failed" : warning ? "warning" : "passed"}
                title={t(`config.step.${name}`)}
              >
                <p lang="en">{detail}</p>
              </CheckResult>
            ))}
          </ol>
        )}
      </div>
    </>
  );
}

/** Removes a connection's stored settings, unless the server's configuration sets its address. */
export function RemoveButton({
  address,
  label,
  hint,
}: {
  /** The key of the host or URL. All keys of its section are removed. */
  readonly address: string;
  readonly label: string;
  readonly hint: string;
}) {
  const { settings, busy, save } = useConfigForm();
  const [isAsking, setAsking] = useState(false);
  const prefix = address.replace(/[^.]+$/, "");
  const keys = settings.filter(
    ({ key, locked, problem }) => key.startsWith(prefix) && (!locked || problem),
  );
  return (
    <>
      {keys.some(({ key, isSet, problem }) => (key === address && isSet) || problem) && (
        <Button kind="quietDanger" busy={busy} onClick={() => setAsking(true)}>
          {label}
        </Button>
      )}
      {isAsking && (
        <ConfirmDialog
          title={label}
          hint={hint}
          action={label}
          onConfirm={() => save(Object.fromEntries(keys.map(({ key }) => [key, null])))}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}
