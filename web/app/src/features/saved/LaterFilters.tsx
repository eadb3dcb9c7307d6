import { useOpenRequests } from "@kodama/chat/tasks";
import { SegmentedControl } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { navigate } from "../../browser/router";

/** Switches between the two lists of the Later page. */
export function LaterFilters({ value }: { readonly value: "saved" | "tasks" }) {
  const t = useT();
  const { owed } = useOpenRequests();
  return (
    <div className="px-3 pb-1">
      <SegmentedControl
        compact
        label={t("inbox.filter")}
        value={value}
        options={[
          { value: "saved", label: t("saved.filter") },
          { value: "tasks", label: `${t("requests.title")} ${owed.length || ""}`.trim() },
        ]}
        onChange={(next) =>
          navigate({ page: "later", filter: next === "tasks" ? next : undefined }, "replace")
        }
      />
    </div>
  );
}
