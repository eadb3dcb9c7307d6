import type { RepeatRule } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { TimeDialog } from "@kodama/ui/requests";
import { Repeat } from "lucide-react";
import { type ComponentProps, useState } from "react";
import { RepeatDialog } from "./RepeatDialog";
import { newRule } from "./RepeatFields";
import type { When } from "./scheduleMessage";

/** Asks when to send a message: once, or repeatedly. */
export function ScheduleDialog({
  startsRepeating = false,
  rule = startsRepeating ? undefined : newRule("working_days"),
  request,
  hasFiles = false,
  initial,
  suggestion,
  isValid = true,
  children,
  ...shared
}: Omit<ComponentProps<typeof TimeDialog>, "onSubmit"> &
  Pick<ComponentProps<typeof RepeatDialog>, "request"> & {
    readonly startsRepeating?: boolean;
    readonly rule?: RepeatRule | undefined;
    /** A message with files cannot repeat. */
    readonly hasFiles?: boolean;
    readonly onSubmit: (when: When) => Promise<unknown>;
  }) {
  const t = useT();
  const [repeats, setRepeats] = useState(startsRepeating);
  const switchSlot = (
    <Button size="small" disabled={hasFiles} onClick={() => setRepeats(!repeats)}>
      {!repeats && <Repeat size={14} aria-hidden />}
      <span>{t(repeats ? "repeat.once" : "repeat.open")}</span>
    </Button>
  );
  return repeats ? (
    <RepeatDialog {...shared} initial={rule} request={request} isValid={isValid}>
      {children}
      {switchSlot}
    </RepeatDialog>
  ) : (
    <TimeDialog {...shared} initial={initial} suggestion={suggestion} isValid={isValid}>
      <div className="flex flex-wrap items-center gap-2 text-fine text-ink-soft">
        {switchSlot}
        {hasFiles && <span>{t("repeat.noFiles")}</span>}
      </div>
      {children}
    </TimeDialog>
  );
}
