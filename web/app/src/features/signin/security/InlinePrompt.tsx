import { Button, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { type FormEvent, type ReactNode, useState } from "react";
import { describeSignInError } from "../policy";

/** An inline form with a single field. */
export function InlinePrompt({
  label,
  type = "text",
  action,
  onSubmit,
  onCancel,
  children,
}: {
  readonly label: string;
  readonly type?: "text" | "password";
  readonly action: string;
  readonly onSubmit: (answer: string) => Promise<unknown>;
  readonly onCancel: () => void;
  readonly children?: ReactNode;
}) {
  const t = useT();
  const [answer, setAnswer] = useState("");
  const sending = useAction(describeSignInError);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void sending.run(() => onSubmit(answer));
  };
  return (
    <form onSubmit={submit} className="mt-2 space-y-3">
      {children}
      <Field
        label={label}
        type={type}
        autoComplete={type === "password" ? "current-password" : "one-time-code"}
        value={answer}
        onChange={(event) => setAnswer(event.target.value)}
      />
      {sending.error !== null && <ErrorNotice>{sending.error}</ErrorNotice>}
      <div className="flex gap-2">
        <Button kind="primary" type="submit" busy={sending.busy} disabled={answer.trim() === ""}>
          {action}
        </Button>
        <Button onClick={onCancel}>{t("app.cancel")}</Button>
      </div>
    </form>
  );
}
