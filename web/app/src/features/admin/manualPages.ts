import type { PartId } from "./sections";

/** The section of the manual for each part. `DocumentationLinksTest` checks that these paths exist. */
const SOURCES: Readonly<Record<string, string>> = {
  overview: "docs/admin/configuration.md#the-administration-area",
  accounts: "docs/admin/accounts.md",
  groups: "docs/admin/groups.md",
  all: "docs/admin/accounts.md#rooms-without-an-owner",
  defaults: "docs/admin/users.md#default-channels",
  permissions: "docs/admin/permissions.md",
  policy: "docs/admin/sign-in-policy.md",
  registration: "docs/admin/users.md#registration-modes",
  sso: "docs/admin/single-sign-on.md",
  directory: "docs/admin/ldap.md",
  networks: "docs/admin/allowed-networks.md",
  messages: "docs/admin/configuration.md#team-settings",
  uploads: "docs/admin/upload-policy.md",
  bots: "docs/develop/bots.md",
  "api-keys": "docs/admin/credentials.md#api-keys",
  assistants: "docs/develop/mcp.md",
  model: "docs/admin/language-model.md",
  calls: "docs/admin/calls.md",
  import: "docs/admin/import.md",
  export: "docs/admin/export.md",
  audit: "docs/admin/audit-log.md",
  reports: "docs/admin/moderation.md#handle-reports",
  retention: "docs/admin/retention.md",
  "legal-holds": "docs/admin/retention.md#legal-holds",
  general: "docs/admin/configuration.md#team-settings",
  email: "docs/admin/email.md",
  mailbox: "docs/admin/incoming-email.md",
  operations: "docs/admin/monitoring.md#operations-page",
} satisfies Record<PartId, `docs/${string}`>;

/** Returns the path at which the server serves a part's section, without the base path. */
export function manualPath(part: string): string {
  return SOURCES[part]?.replace(/^docs(.*)\.md/, "/manual$1.html") ?? "/manual/";
}
