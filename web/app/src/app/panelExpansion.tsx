import { IconButton } from "@kodama/ui";
import { setPreferences, usePreferences, useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { Maximize2, Minimize2 } from "lucide-react";

/**
 * Whether a kind of side panel, such as `thread`, fills the main area. The browser remembers this
 * for each kind. Always false on phones, where every panel is a separate page.
 */
export function useIsPanelExpanded(panel: string | undefined): boolean {
  const isChosen = usePreferences(
    ({ expandedPanels }) => panel !== undefined && !!expandedPanels?.includes(panel),
  );
  return useWidth() !== "narrow" && isChosen;
}

/** Expands or restores a kind of side panel. Put it in the panel's header. */
export function ExpandPanelButton({ panel }: { readonly panel: string }) {
  const t = useT();
  const isExpanded = useIsPanelExpanded(panel);
  const Icon = isExpanded ? Minimize2 : Maximize2;
  const toggle = () => {
    const others = usePreferences.getState().expandedPanels?.filter((one) => one !== panel) ?? [];
    setPreferences({ expandedPanels: isExpanded ? others : [...others, panel] });
  };
  return (
    <IconButton
      label={t(isExpanded ? "panel.restore" : "panel.expand")}
      onClick={toggle}
      className="max-md:hidden"
    >
      <Icon size={17} strokeWidth={1.75} aria-hidden="true" />
    </IconButton>
  );
}
