import { useT } from "@kodama/react/internal/i18n/i18n";
import { Empty } from "@kodama/react/internal/ui/Notice";
import { MessageSquareText } from "lucide-react";

/** Takes the place of the conversation until the user selects a row. */
export function NoSelection() {
  const t = useT();
  return (
    <div className="m-auto">
      <Empty icon={<MessageSquareText size={22} aria-hidden="true" />} title={t("list.select")} />
    </div>
  );
}
