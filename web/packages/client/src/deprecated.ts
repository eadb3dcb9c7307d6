// The former names of exported classes, functions and types. Deprecated methods are declared at the end
// of their classes.

import { AdminBotsApi } from "./api/integrations/admin-bots-api.js";
import { AdminRoomsApi } from "./api/rooms/admin-rooms-api.js";
import type { AdminRoomRange } from "./api/rooms/types.js";
import type {
  AdminRoom,
  AdminRoomChange,
  AdminRoomPage,
  BotPermission,
  BotResponse,
  CreatedIncomingWebhook,
  CreatedMcpClient,
  CreatedOutgoingWebhook,
  EditableSettings,
  EmailInviteRequest,
  ExceededQuota,
  FailedDelivery,
  IdentityProvider,
  ImportCounts,
  IncomingWebhook,
  LatencyPercentiles,
  LegalHold,
  McpClient,
  NotificationLevel,
  OutgoingWebhook,
  OutgoingWebhookSummary,
  PasskeyResponse,
  PasskeyUser,
  ProviderCallback,
  ProviderRedirect,
  PushCapabilities,
  SearchResult,
  SearchResultPage,
  ServerInfo,
  TwoFactorSetup,
  TwoFactorStatus,
  UserAccount,
  UserAccountChange,
  UserAccountPage,
  UserListEntry,
  UserListPreview,
  UserSession,
} from "./api/schemas.js";
import type { MessageAction, MessageRef, PrivateMessageAction } from "./changes/types.js";
import { promisifyRequest } from "./storage/database.js";

/** @deprecated Use {@link AdminBotsApi}. */
export const BotCareApi: typeof AdminBotsApi = AdminBotsApi;
/** @deprecated Use {@link AdminBotsApi}. */
export type BotCareApi = AdminBotsApi;

/** @deprecated Use {@link AdminRoomsApi}. */
export const RoomCareApi: typeof AdminRoomsApi = AdminRoomsApi;
/** @deprecated Use {@link AdminRoomsApi}. */
export type RoomCareApi = AdminRoomsApi;

/** @deprecated Use {@link promisifyRequest}. */
export const done: typeof promisifyRequest = promisifyRequest;

/** @deprecated Use {@link CreatedMcpClient}. */
export type AddedAssistant = CreatedMcpClient;
/** @deprecated Use {@link CreatedOutgoingWebhook}. */
export type AddedListener = CreatedOutgoingWebhook;
/** @deprecated Use {@link CreatedIncomingWebhook}. */
export type AddedWebhook = CreatedIncomingWebhook;
/** @deprecated Use {@link McpClient}. */
export type Assistant = McpClient;
/** @deprecated Use {@link BotResponse}. */
export type BotAnswer = BotResponse;
/** @deprecated Use {@link BotPermission}. */
export type BotRight = BotPermission;
/** @deprecated Use {@link ImportCounts}. */
export type Counted = ImportCounts;
/** @deprecated Use {@link MessageAction}. */
export type Deed = MessageAction;
/** @deprecated Use {@link SearchResult}. */
export type FoundMessage = SearchResult;
/** @deprecated Use {@link SearchResultPage}. */
export type FoundMessages = SearchResultPage;
/** @deprecated Use {@link ExceededQuota}. */
export type FullQuota = ExceededQuota;
/** @deprecated Use {@link LegalHold}. */
export type Hold = LegalHold;
/** @deprecated Use {@link LatencyPercentiles}. */
export type HopTimes = LatencyPercentiles;
/** @deprecated Use {@link AdminRoom}. */
export type KeptRoom = AdminRoom;
/** @deprecated Use {@link AdminRoomChange}. */
export type KeptRoomChange = AdminRoomChange;
/** @deprecated Use {@link AdminRoomPage}. */
export type KeptRoomPage = AdminRoomPage;
/** @deprecated Use {@link AdminRoomRange}. */
export type KeptRoomRange = AdminRoomRange;
/** @deprecated Use {@link EmailInviteRequest}. */
export type LetterRequest = EmailInviteRequest;
/** @deprecated Use {@link UserListEntry}. */
export type ListedPerson = UserListEntry;
/** @deprecated Use {@link OutgoingWebhook}. */
export type Listener = OutgoingWebhook;
/** @deprecated Use {@link OutgoingWebhookSummary}. */
export type ListenerSummary = OutgoingWebhookSummary;
/** @deprecated Use {@link MessageRef}. */
export type MessagePlace = MessageRef;
/** @deprecated Use {@link NotificationLevel}. */
export type Notify = NotificationLevel;
/** @deprecated Use {@link PasskeyResponse}. */
export type PasskeyAnswer = PasskeyResponse;
/** @deprecated Use {@link PasskeyUser}. */
export type PasskeyPerson = PasskeyUser;
/** @deprecated Use {@link UserListPreview}. */
export type PeoplePreview = UserListPreview;
/** @deprecated Use {@link UserAccount}. */
export type Person = UserAccount;
/** @deprecated Use {@link UserAccountChange}. */
export type PersonChange = UserAccountChange;
/** @deprecated Use {@link UserAccountPage}. */
export type PersonPage = UserAccountPage;
/** @deprecated Use {@link PrivateMessageAction}. */
export type PrivateDeed = PrivateMessageAction;
/** @deprecated Use {@link IdentityProvider}. */
export type Provider = IdentityProvider;
/** @deprecated Use {@link ProviderCallback}. */
export type ProviderAnswer = ProviderCallback;
/** @deprecated Use {@link PushCapabilities}. */
export type PushOffer = PushCapabilities;
/** @deprecated Use {@link TwoFactorStatus}. */
export type SecondStep = TwoFactorStatus;
/** @deprecated Use {@link TwoFactorSetup}. */
export type SecondStepSetup = TwoFactorSetup;
/** @deprecated Use {@link ServerInfo}. */
export type ServerDoor = ServerInfo;
/** @deprecated Use {@link EditableSettings}. */
export type SettingsChoice = EditableSettings;
/** @deprecated Use {@link UserSession}. */
export type SignIn = UserSession;
/** @deprecated Use {@link FailedDelivery}. */
export type Untold = FailedDelivery;
/** @deprecated Use {@link ProviderRedirect}. */
export type WayToProvider = ProviderRedirect;
/** @deprecated Use {@link IncomingWebhook}. */
export type Webhook = IncomingWebhook;
