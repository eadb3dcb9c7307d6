import type { Command } from "@kodama/chat/commands";
import { Shield } from "lucide-react";
import { adminDestinations } from "./sections";

/** The Administration area, and each of its pages, tabs and settings. */
export const ADMIN_COMMANDS: readonly Command[] = [
  {
    title: (t) => t("admin.title"),
    keywords: ["admin", "manage"],
    Icon: Shield,
    run: ({ navigate }) => navigate({ page: "manage" }),
  },
  ...adminDestinations().map(
    ({ id, title, parents, managers, route }): Command => ({
      title: (t) => t(title),
      location: (t) => [t("admin.title"), ...parents.map((key) => t(key))].join(" › "),
      // The URL has the technical term, such as `smtp` or `sso`.
      keywords: id.split("/").slice(-1),
      Icon: Shield,
      isAvailable: ({ chat }) => managers || !!chat.store.getState().self.admin,
      run: ({ navigate }) => navigate(route),
    }),
  ),
];
