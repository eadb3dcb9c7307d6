import { Button, Dialog, DialogActions, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { CopyField } from "../../../ui/CopyField";

const EXAMPLES = {
  address: {
    file: "http:\n  public-url: https://chat.example.com",
    variable: "KODAMA_HTTP_PUBLIC_URL=https://chat.example.com",
  },
  backups: { file: 'backup:\n  at: "03:30"', variable: "KODAMA_BACKUP_AT=03:30" },
} as const;

/** Explains a step whose setting the server reads only when it starts. */
export function InstructionsDialog({
  step,
  onClose,
}: {
  readonly step: keyof typeof EXAMPLES;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { file, variable } = EXAMPLES[step];
  return (
    <Dialog
      open
      onClose={onClose}
      title={t(`checklist.${step}.title`)}
      hint={t("checklist.restart")}
    >
      <DialogBody>
        <div className="space-y-4">
          <CopyField label={t("checklist.file")} value={file} lines={2} lang="en" />
          <CopyField label={t("checklist.variable")} value={variable} lang="en" />
          <p className="phrases text-sm text-ink-soft">{t(`checklist.${step}.note`)}</p>
        </div>
      </DialogBody>
      <DialogActions>
        <Button kind="primary" data-autofocus onClick={onClose}>
          {t("app.close")}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
