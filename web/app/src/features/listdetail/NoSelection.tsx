import { Empty } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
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
