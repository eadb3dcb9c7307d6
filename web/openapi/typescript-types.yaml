# The exceptions among the types that the TypeScript client exports. Each schema of an object or enum in docs/openapi is exported under
# its own name, so a new schema or field needs no change here.
#
# Each entry maps a type name to a location: `Room`, `Room.mentions[]`, `saveDraft:request` or `linkFiles:200.links[]`. A schema without
# a type is written in place. Under `requests`, an optional field accepts `undefined` instead of `null`.
#
# The long form of an entry keeps a released type as it was released. A new type needs none of its options.
#   from                the location, or a list of locations whose fields are merged
#   extends             the types that declare some of the fields
#   pick, omit          the only fields to declare, or the fields to leave out
#   optional, required  fields for which the type differs from the schema, such as those that stored values can lack
#   explicitUndefined   optional fields of a response that accept `undefined` instead of `null`, as in a request
#   nullable            keeps `null` in the optional fields of a request
#   types, type         the TypeScript type of some fields, or of a schema that is not an object
#   parameters          the type parameters
#   description         replaces the schema's description

responses:
  # Accounts and sign-in
  ServerInfo: { from: Server, types: { fixed: "readonly string[]" } }
  DemoSignIn: Server.demo
  SignInOptions: Server.sign_in
  Grant: Session
  UserSession: SignIn
  UserCredential: CredentialPage.credentials[]
  Passkey: { from: "Passkeys.passkeys[]", explicitUndefined: [last_used_at] }
  TwoFactorStatus: SecondStep
  TwoFactorSetup: SecondStepSetup
  IdentityProvider: Providers.providers[]
  ProviderRedirect: WayToProvider
  Identity: { from: "Identities.identities[]", explicitUndefined: [last_used_at] }

  # Users
  User: { from: [KnownUser, User, Account], types: { former: boolean, deactivated: boolean } }
  UserProfile: { from: UserProfile, extends: User }
  Self:
    { from: Self, extends: User, optional: [admin, created_at], types: { user_manager: boolean } }
  UserStatus: Status
  UserState: UserState.included
  UserPresence: Presence
  DirectoryPage: listDirectory:200
  UserAccount:
    from: Person
    extends: User
    required: [deactivated]
    types: { deactivated: boolean, user_manager: boolean }
  AccountRole: UserAction.role
  UserAccountPage: People
  UserActionResult: UserActionResults.results[]
  GroupMemberPage: UserPage

  # Invitations
  Invite: { from: Invite, extends: GuestInviteOptions }
  NewInvite: { from: InviteRequest, extends: Invite }
  Invitation: { from: Invitation, extends: GuestInviteOptions }
  UserListPreview: PeoplePreview
  UserListEntry: PeoplePreview.people[]
  ListEncoding: PeoplePreview.encoding

  # Rooms
  Room: { from: Room, types: { posts_from: PostsFrom } }
  UnreadMention: Room.mentions[]
  PostsFrom: { from: RoomChange.posts_from, type: '"members" | "admins"' }
  RoomEvent: Event
  Member: { from: Member, extends: User, optional: [joined_at] } # a part of MessagePage
  SidebarLayout: Sidebar
  SidebarSection: { from: "Sidebar.sections[]", explicitUndefined: [collapsed] }
  AdminRoom: { from: KeptRoom, types: { owner: "User & { readonly deactivated?: true }" } }
  AdminRoomPage: KeptRooms
  DefaultChannel: DefaultChannels.channels[]

  # Messages
  Message: { from: Message, extends: Placement }
  Mention: Message.mentions[]
  GroupMention: GroupMentions[]
  Reaction: Message.reactions[]
  Replies: Message.replies
  LinkPreview: LinkPreviews[]
  MessageButton: Button
  MessageRequest: AssignedRequest
  MessagePage: { from: MessagePage, optional: [rev] } # an application's `fetchPage` can omit it
  HistoryParts: MessagePage.included
  DeviceCursor: Cursors.rooms[]
  FollowedThread: ThreadPage.threads[]
  ReadPositions: InboxRead.rooms[]
  ReadPositionList:
    from: ReadPositionList
    parameters: <Room = Omit<ReadPositions, "allThreads" | "allMentions">>
    types: { rooms: "readonly Room[]" }
  Poll:
    {
      from: Poll,
      types: { multiple: boolean | undefined, anonymous: boolean | undefined, closed: boolean },
    }
  PollOption: Poll.options[]
  SearchResult: { from: FoundMessage, extends: Message }
  SearchResultPage: FoundMessages
  MatchRange: { from: MatchRange, type: "readonly [from: number, to: number]" }
  SavedMessage: { from: SavedMessage, extends: Message }
  ScheduledMessage: { from: ScheduledMessage, extends: NewMessage }
  Draft:
    {
      from: Draft,
      optional: [in_room, confirm],
      explicitUndefined: [thread_seq, quote_seq, in_room, confirm, poll],
    }

  # Files and custom emoji
  Attachment: File
  SentFile: { from: SentFile, extends: Attachment }
  FilePage: listFiles:200
  FileLink: linkFiles:200.links[]
  ExceededQuota: Problem.quota
  ScannerTestResult: testVirusScanner:200
  CustomEmoji: Emoji
  EmojiList: listEmoji:200

  # Calls
  JoinedCall: { from: JoinedCall, extends: Call, types: { ice_servers: "IceServer[]" } }
  CallParticipant: CallParticipants[]
  IceServer: { from: "IceServers[]", types: { urls: "string[]" } }
  CallSummary: { from: CallSummary, types: { missed: boolean } }

  # Notifications
  PushCapabilities: PushOffer
  Device: Devices.devices[]
  NotificationLevel: Notify
  LargeChannelLevel: NotificationSettings.large_channel_level

  # Webhooks and MCP
  IncomingWebhook: Webhook
  CreatedIncomingWebhook: { from: AddedWebhook, extends: IncomingWebhook }
  OutgoingWebhookSummary:
    from: "Integrations.outgoing_webhooks[]"
    types: { paused: '"owner_lost_access" | "gone" | (string & {})' }
  OutgoingWebhook: { from: Listener, extends: OutgoingWebhookSummary }
  CreatedOutgoingWebhook: { from: AddedListener, extends: OutgoingWebhook }
  FailedDelivery: Untold.untold[]
  McpClient: Assistant
  CreatedMcpClient: { from: AddedAssistant, extends: McpClient }

  # Bots
  Bot:
    from: Bot
    types: { rights: "readonly BotPermission[]" }
    description: A bot account, as administrators see it. Despite its type, `rights` can have every `AnyBotPermission`.
  AnyBotPermission: BotRights[]
  BotPermission:
    from: BotRights[]
    type: '"read" | "write"'
    description: The permissions that apply to every API. `AnyBotPermission` adds those of the Slack-compatible API.
  UnsupportedSlackMethod: UnsupportedSlackMethods.methods[]
  RoomCommand: { from: "Commands.commands[]", extends: BotCommand }
  BotResponse: BotAnswer
  ButtonConfirmation: BotAnswer.confirmation
  StreamState: StreamProgress
  BlockValues: { from: [BlockValues, BlockAction.state] }

  # Moderation and compliance
  MessageReport: Report
  LegalHold: Hold
  AuditChange: AuditEntry.changes[]

  # Administration
  EditableSettings:
    {
      from: Settings,
      omit: [fixed],
      description: The server settings that administrators can change.,
    }
  ServerSettings:
    { from: Settings, extends: EditableSettings, types: { fixed: "readonly string[]" } }
  ServerConfig: Config
  ConfigValues: ConfigValues
  SignInPreview: previewSignIn:200
  ApiKeyRight: { from: ["ApiKey.rights[]", "CreatedApiKey.rights[]", "ApiKeyRequest.rights[]"] }
  CreatedApiKey: { from: CreatedApiKey, types: { state: 'ApiKey["state"]' } }
  ImportCounts: Counted
  Metrics: { from: Operations, types: { interval_ms: number } }
  ProcessMetrics:
    from: Process
    types: { roles: 'readonly ("gateway" | "api" | "worker" | (string & {}))[]' }
  MetricsSample:
    from: Sample
    types: { interval_ms: number }
    description: One interval, aggregated over all processes. The keys of `refused` are error codes, which keep their underscores.
  LatencyPercentiles: Hop
  Health: getHealthProblems:200
  HealthProblem: getHealthProblems:200.problems[]
  UsageDay: UsageStatistics.days[]

requests:
  # Accounts and sign-in
  Credentials: Login
  Registration: { from: AccountRequest, extends: Credentials }
  FirstAccount: { from: FirstAccount, extends: Credentials }
  PasskeyResponse: NewPasskey
  PasskeyUser: PasskeyPerson
  PasskeyRegistration: { from: PasskeyAccount, extends: PasskeyResponse }
  ProviderCallback: BackFromProvider
  IdentityRegistration: IdentityAccount
  EmailAddressChange: { from: EmailAddressChange, omit: [password, ticket, credential] }

  # Users and invitations
  ProfileDetailsChange:
    from: SelfChange
    pick: [job_title, department, phone]
    description: Absent fields are unchanged, and an empty string clears a field.
  ProfileChange:
    from: SelfChange
    extends: ProfileDetailsChange
    description: Absent fields are unchanged. `null` clears `status` and `working_hours`.
    types: { status: UserStatus | null | undefined, working_hours: WorkingHours | null | undefined }
  UserAccountChange: { from: PersonChange, extends: ProfileDetailsChange }
  NewGroup: GroupRequest
  GuestInviteOptions:
    from: WantedInvite
    pick: [guest, guest_expires_in]
    description: The fields of an invitation for guests. They do not affect an existing account.
  InviteRequest: { from: WantedInvite, extends: GuestInviteOptions }
  EmailInviteRequest: { from: WantedLetters, extends: GuestInviteOptions }

  # Rooms and messages
  NewRoom:
    {
      from: [RoomRequest, "NewRooms.rooms[]"],
      omit: [unique, equal_rights, topic, slow_mode_s, members_manage, events_from],
    }
  AdminRoomChange: KeptRoomChange
  Placement:
    from: MessageRequest
    pick: [quote_seq, thread_seq, in_room, quiet]
    description: The optional fields that relate a message to a quote or a thread, or make it silent.
  SendExtras:
    from: MessageRequest
    pick: [poll, confirm, forward, data, request, note]
    description: The optional fields that add a poll, a confirmation request, a forward, application data, a task or an approval to an outgoing message, or make it a shared note.
  NewMessage: { from: MessageRequest, extends: [Placement, SendExtras], required: [content] }
  NewPoll: PollRequest
  RequestInput: RequestInput
  NewScheduledMessage: { from: ScheduledMessageRequest, extends: NewMessage }
  DraftUpdate: saveDraft:request
  DraftPoll: { from: [Draft.poll, "saveDraft:request.poll"] }
  JoinCallRequest: CallJoin

  # Notifications
  PushRequest:
    from: PushSubscription
    types:
      subscription: 'PushSubscriptionJSON | { readonly token: string; readonly payload?: "notification" | "data" | undefined } | undefined'
  NotificationSettings: { from: NotificationSettings, nullable: true }
  RoomNotificationSettings: { from: RoomNotificationSettings, nullable: true }

  # Bots
  NewBot: { from: WantedBot, required: [username, display_name] }
  BotChange:
    from: BotChange
    parameters: <Permission = BotPermission>
    types: { display_name: string, rights: "readonly Permission[] | undefined" }
  BotCommand: Command
  NewEphemeralMessage: EphemeralMessageRequest
  NewStream: { from: StreamStart, extends: Placement }
  StreamResult: StreamFinish
  BotTab: OpenedBotTab.tab

  # Administration
  NewApiKey: ApiKeyRequest

# The schemas whose fields the methods take as arguments or return unwrapped, and those that the client does not use.
unexported:
  Problem ReadMark CurrentPassword SignInCodeRequest RefreshToken NewPassword Forgotten Joining
  Registration SignInsOfUser PasskeySignIn Passkeys SecondStepCode Enrollment TwoFactorEnrollment
  PasskeyEnrollment RecoveryCodes Providers IdentitySignIn IdentityLink Identities UserState
  WorkingHoursChange Invites RoomChange MemberRole ForwardSource MessageEdit Pins Vote
  ConfirmationRequest ReadMentions InboxRead ThreadMarker SaveRequest StreamLength Commands
  CommandRequest SentEphemeralMessage EphemeralBlockAction Shortcuts EphemeralButtonPress ViewList
  OpenedBotTab CallLeave CallDecline CallRelay Cursors Acknowledged Devices TestNotificationResult
  MessageDeliveryList DeviceLocale EmailNotificationChange Listeners WantedListener Untold Webhooks
  WantedWebhook WebhookPayload Assistants WantedAssistant NewUsers CreatedUsers WantedTokens Tokens
  NewAdmins UserActionResults DefaultChannels NewRooms CreatedRooms NewEvents Circle ConfigChange
  SettingsChange ManifestRequest UnsupportedSlackMethods Bots AddedBot ChangedBot Holds HoldRequest
  RetentionRule GroupUpdate ReportRequest ReportReceipt ReportUpdate BanRequest BanList Health
