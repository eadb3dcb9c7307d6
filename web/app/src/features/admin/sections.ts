import type { ComponentType } from "react";
import type { Key } from "../../i18n/i18n";
import { lazyComponent } from "../../ui/lazy";

type IdOf<K> = K extends `section.${infer Id}` ? Id : never;

interface Options {
  /** Whether user managers may open it. By default, only administrators may. */
  readonly managers?: boolean;
  /** Whether it uses the full width of the window, for tables and charts. */
  readonly wide?: boolean;
}

/** The page at `/manage/ID`. Its title is the text `section.ID`. */
export interface Section extends Options {
  readonly id: Exclude<IdOf<Key>, "actions" | "remove">;
  readonly Content: ComponentType;
}

function section(
  id: Section["id"],
  load: () => Promise<{ readonly default: ComponentType }>,
  options?: Options,
): Section {
  return { id, Content: lazyComponent(load), ...options };
}

/** The sections of the Administration area, in the order of its navigation. */
export const SECTION_GROUPS = [
  {
    title: "sections.team",
    sections: [
      section("users", () => import("./users/UsersPage"), { managers: true, wide: true }),
      section("groups", () => import("./groups/GroupList")),
      section("channels", () => import("./rooms/AdminRoomList")),
      section("reports", () => import("./reports/ReportQueue")),
      section("settings", () => import("./settings/TeamSettings")),
    ],
  },
  {
    title: "sections.security",
    sections: [
      section("sign-in", () => import("./signin/SignInPolicySection")),
      section("sso", () => import("./config/SsoPage")),
      section("directory", () => import("./directory/DirectoryPage")),
      section("permissions", () => import("./permissions/PermissionsPage")),
      section("uploads", () => import("./uploads/UploadsPage")),
      section("audit", () => import("./audit/AuditLog")),
    ],
  },
  {
    title: "sections.integrations",
    sections: [
      section("bots", () => import("../integrations/bots/Bots")),
      section("api-keys", () => import("./access/ApiKeysPage")),
      section("assistants", () => import("./access/McpSettings")),
      section("calls", () => import("./calls/CallsPage")),
    ],
  },
  {
    title: "sections.data",
    sections: [
      section("import", () => import("../importexport/ImportChat")),
      section("export", () => import("../importexport/ExportChat")),
      section("legal-holds", () => import("../compliance/LegalHolds")),
    ],
  },
  {
    title: "sections.server",
    sections: [
      section("email", () => import("./config/EmailPage")),
      section("usage", () => import("./usage/UsagePage"), { wide: true }),
      section("operations", () => import("./operations/OperationsPage"), { wide: true }),
    ],
  },
] as const;
