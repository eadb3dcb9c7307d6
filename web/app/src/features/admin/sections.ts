import type { Route } from "@kodama/ui/browser";
import type { PlainKey } from "@kodama/ui/i18n";

/** A tab of a page. `parts.tsx` has its content. */
export interface AdminPart {
  /** Unique among all pages. */
  readonly id: string;
  readonly title: PlainKey;
  /** Whether user managers may open it. By default, only administrators may. */
  readonly managers?: boolean;
  /** Whether it uses the full width of the window, for tables and charts. */
  readonly wide?: boolean;
  /** The label of each setting, by the last segment of its URL. */
  readonly settings?: Readonly<Record<string, PlainKey>>;
}

/** A page of the Administration area. */
export interface AdminSection {
  readonly id: string;
  readonly title: PlainKey;
  readonly parts: readonly AdminPart[];
}

const SECTIONS = [
  {
    id: "overview",
    title: "section.overview",
    parts: [{ id: "overview", title: "section.overview", wide: true }],
  },
  {
    id: "users",
    title: "section.users",
    parts: [
      { id: "accounts", title: "section.accounts", managers: true, wide: true },
      { id: "groups", title: "section.groups" },
    ],
  },
  {
    id: "channels",
    title: "section.channels",
    parts: [
      { id: "all", title: "section.allChannels" },
      { id: "defaults", title: "team.defaults" },
    ],
  },
  {
    id: "permissions",
    title: "section.permissions",
    parts: [
      {
        id: "permissions",
        title: "section.permissions",
        settings: {
          "create-channels": "permissions.create-channels",
          "invite-members": "permissions.invite-members",
          "invite-guests": "permissions.invite-guests",
          "export-rooms": "permissions.export-rooms",
          "add-webhooks": "permissions.add-webhooks",
          "connect-assistants": "permissions.connect-assistants",
          "use-model": "permissions.use-model",
          "add-emoji": "team.emoji",
          "override-retention": "team.keep.rooms",
        },
      },
    ],
  },
  {
    id: "sign-in",
    title: "section.signIn",
    parts: [
      {
        id: "policy",
        title: "section.policy",
        settings: {
          "require-sso": "signInPolicy.ssoOnly",
          "exempt-guests": "signInPolicy.guests",
          "emergency-admins": "signInPolicy.emergency",
          "sso-registration": "signInPolicy.registration",
          "two-factor": "signInPolicy.twoFactor",
          "session-age": "signInPolicy.age",
          "password-length": "signInPolicy.length",
        },
      },
      {
        id: "registration",
        title: "section.registration",
        settings: { who: "team.registration", domains: "team.domains" },
      },
      { id: "sso", title: "section.sso", settings: { provider: "config.openid.new" } },
      {
        id: "directory",
        title: "section.directory",
        settings: {
          ldap: "ldap.title",
          "sync-interval": "config.ldap.sync.interval",
          scim: "scim.title",
        },
      },
      { id: "networks", title: "network.title", settings: { exceptions: "network.exceptions" } },
    ],
  },
  {
    id: "messages",
    title: "section.messagesAndFiles",
    parts: [
      {
        id: "messages",
        title: "section.messages",
        settings: {
          "edit-limit": "team.edit",
          "link-previews": "team.linkPreviews",
          "offline-reading": "team.offlineStorage",
          "blocked-words": "words.title",
          emoji: "emoji.title",
        },
      },
      {
        id: "uploads",
        title: "section.uploads",
        settings: {
          "file-size": "team.size",
          "user-quota": "team.quota.person",
          quota: "team.quota",
          types: "uploads.types",
          scanner: "uploads.clamd",
          "scan-size": "uploads.size",
          "scan-timeout": "uploads.timeout",
        },
      },
    ],
  },
  {
    id: "integrations",
    title: "section.integrations",
    parts: [
      { id: "bots", title: "section.bots" },
      { id: "api-keys", title: "section.api-keys", settings: { lifetime: "apiKeys.max" } },
      {
        id: "assistants",
        title: "section.assistants",
        settings: { documents: "mcpSettings.documents", "redirect-uris": "mcpSettings.uris" },
      },
      {
        id: "model",
        title: "section.model",
        settings: { speech: "config.model.speech-name", "daily-limit": "config.model.daily-limit" },
      },
      {
        id: "calls",
        title: "section.calls",
        settings: { relay: "relay.title", "meeting-links": "meetingLinks.template" },
      },
    ],
  },
  {
    id: "import-export",
    title: "section.importExport",
    parts: [
      { id: "import", title: "section.import" },
      { id: "export", title: "section.export" },
    ],
  },
  {
    id: "compliance",
    title: "section.compliance",
    parts: [
      { id: "audit", title: "section.audit", settings: { streaming: "auditStream.title" } },
      { id: "reports", title: "section.reports" },
      {
        id: "retention",
        title: "section.retention",
        settings: { messages: "retention.label", audit: "audit.retention" },
      },
      { id: "legal-holds", title: "section.legal-holds" },
    ],
  },
  {
    id: "server",
    title: "section.server",
    parts: [
      {
        id: "general",
        title: "section.general",
        settings: { name: "team.name", "days-off": "team.daysOff" },
      },
      {
        id: "email",
        title: "section.email",
        settings: {
          smtp: "config.mail.host",
          sender: "config.mail.from",
          oauth: "config.mail.oauth",
          "missed-messages": "config.mail.missed-messages",
          "missed-delay": "config.mail.missed-delay",
        },
      },
      {
        id: "mailbox",
        title: "section.mailbox",
        settings: { aliases: "mailbox.aliases", imap: "mailbox.host" },
      },
      { id: "operations", title: "section.operations", wide: true },
    ],
  },
] as const satisfies readonly AdminSection[];

export type PartId = (typeof SECTIONS)[number]["parts"][number]["id"];
export type AdminRoute = Extract<Route, { page: "manage" }>;

/** The pages in the order of the navigation. This module has no components, so it is cheap to load. */
export const ADMIN_SECTIONS: readonly AdminSection[] = SECTIONS;

/** A page, a part or a setting. */
export interface AdminDestination {
  /** Its path below `/manage`. */
  readonly id: string;
  readonly title: PlainKey;
  /** The titles of the page and the part that contain it. */
  readonly parents: readonly PlainKey[];
  /** Whether user managers may open it. */
  readonly managers: boolean;
  readonly route: AdminRoute;
}

/** Lists every page, part and setting. A page's only part is not listed separately. */
export function adminDestinations(): readonly AdminDestination[] {
  return ADMIN_SECTIONS.flatMap(({ id: section, title, parts }) => [
    destination({ section }, [title], parts[0]?.managers),
    ...parts.flatMap(({ id: part, managers, settings = {}, ...tab }) => {
      const titles = parts.length > 1 ? [title, tab.title] : [title];
      return [
        ...(parts.length > 1 ? [destination({ section, part }, titles, managers)] : []),
        ...Object.entries(settings).map(([setting, label]) =>
          destination({ section, part, setting }, [...titles, label], managers),
        ),
      ];
    }),
  ]);
}

function destination(
  path: Omit<AdminRoute, "page">,
  titles: readonly PlainKey[],
  managers = false,
): AdminDestination {
  return {
    id: Object.values(path).join("/"),
    title: titles.at(-1) ?? "admin.title",
    parents: titles.slice(0, -1),
    managers,
    route: { page: "manage", ...path },
  };
}

/** A page's first part has the page's URL. */
export function canonicalRoute(route: AdminRoute): AdminRoute {
  const { section: id, part, setting } = route;
  const section = ADMIN_SECTIONS.find((other) => other.id === id);
  return section && part === section.parts[0]?.id && !setting
    ? { page: "manage", section: id }
    : route;
}
