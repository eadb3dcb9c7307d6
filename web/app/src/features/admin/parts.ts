import type { ComponentType } from "react";
import LegalHolds from "../compliance/LegalHolds";
import ExportChat from "../importexport/ExportChat";
import ImportChat from "../importexport/ImportChat";
import Bots from "../integrations/bots/Bots";
import { AllowedNetworks } from "./access/AllowedNetworks";
import ApiKeysPage from "./access/ApiKeysPage";
import McpSettings from "./access/McpSettings";
import AuditLog from "./audit/AuditLog";
import CallsPage from "./calls/CallsPage";
import EmailPage from "./config/EmailPage";
import ModelPage from "./config/ModelPage";
import SsoPage from "./config/SsoPage";
import DirectoryPage from "./directory/DirectoryPage";
import GroupList from "./groups/GroupList";
import MailboxPage from "./mailbox/MailboxPage";
import { OverviewPage } from "./OverviewPage";
import OperationsPage from "./operations/OperationsPage";
import PermissionsPage from "./permissions/PermissionsPage";
import ReportQueue from "./reports/ReportQueue";
import AdminRoomList from "./rooms/AdminRoomList";
import type { PartId } from "./sections";
import { DefaultChannelsPage } from "./settings/DefaultChannels";
import { GeneralPage } from "./settings/GeneralPage";
import { MessagesPage } from "./settings/MessagesPage";
import { RegistrationPage } from "./settings/RegistrationPage";
import { RetentionPage } from "./settings/RetentionPage";
import SignInPolicySection from "./signin/SignInPolicySection";
import UploadsPage from "./uploads/UploadsPage";
import UsersPage from "./users/UsersPage";

/** The content of each part in `sections.ts`. All load together, so no tab waits for a script. */
export const PART_CONTENT: Readonly<Record<string, ComponentType>> = {
  overview: OverviewPage,
  accounts: UsersPage,
  groups: GroupList,
  all: AdminRoomList,
  defaults: DefaultChannelsPage,
  permissions: PermissionsPage,
  policy: SignInPolicySection,
  registration: RegistrationPage,
  sso: SsoPage,
  directory: DirectoryPage,
  networks: AllowedNetworks,
  messages: MessagesPage,
  uploads: UploadsPage,
  bots: Bots,
  "api-keys": ApiKeysPage,
  assistants: McpSettings,
  model: ModelPage,
  calls: CallsPage,
  import: ImportChat,
  export: ExportChat,
  audit: AuditLog,
  reports: ReportQueue,
  retention: RetentionPage,
  "legal-holds": LegalHolds,
  general: GeneralPage,
  email: EmailPage,
  mailbox: MailboxPage,
  operations: OperationsPage,
} satisfies Record<PartId, ComponentType>;
