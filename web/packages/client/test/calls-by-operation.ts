import type { UserState } from "../src/api/schemas.js";
import { EnrollmentApi } from "../src/api/signin/enrollment-api.js";
import type { KodamaApi as Api, PasskeyResponse, Proof } from "../src/index.js";

type ProofBody = PasskeyResponse & { readonly password: string };
const proofOf = ({ password, ticket, credential }: ProofBody): Proof =>
  password || { ticket, credential };

/**
 * The calls of the methods that differ from their operation in name or parameters, by
 * `operationId`. A method that is named after its operation needs no entry.
 */
export const CALLS: Record<string, (api: Api, body: never) => Promise<unknown>> = {
  getServer: (api) => api.server(),
  setUpServer: (api, body: Parameters<Api["setUp"]>[0]) => api.setUp(body),
  makeReset: (api) => api.admin.resetPassword("1"),
  refresh: (api, { refreshToken }: { refreshToken: string }) => api.refresh(refreshToken),
  logout: (api, { refreshToken }: { refreshToken: string }) => api.logout(refreshToken),
  getPasskeyOptions: (api) => api.access.passkeyOptions(),
  signInByPasskey: (api, body: Parameters<Api["access"]["signInByPasskey"]>[0]) =>
    api.access.signInByPasskey(body),
  listPasskeys: (api) => api.access.passkeys(),
  preparePasskey: (api, body: ProofBody) => api.access.preparePasskey(proofOf(body)),
  preparePasskeyAccount: (api, body: Parameters<Api["access"]["preparePasskeyAccount"]>[0]) =>
    api.access.preparePasskeyAccount(body),
  registerByPasskey: (api, body: Parameters<Api["access"]["registerByPasskey"]>[0]) =>
    api.access.registerByPasskey(body),
  addPasskey: (api, body: Parameters<Api["access"]["addPasskey"]>[0]) =>
    api.access.addPasskey(body),
  signInWithTwoFactor: (api, { ticket, code }: Record<"ticket" | "code", string>) =>
    api.access.signInByTwoFactor(ticket, code),
  getTwoFactor: (api) => api.access.twoFactor(),
  startTwoFactorSetup: (api, body: ProofBody) => api.access.prepareTwoFactor(proofOf(body)),
  enableTwoFactor: (api, { ticket, code }: Record<"ticket" | "code", string>) =>
    api.access.enableTwoFactor(ticket, code),
  disableTwoFactor: (api, body: ProofBody) => api.access.disableTwoFactor(proofOf(body)),
  listProviders: (api) => api.access.providers(),
  leaveForProvider: (api) => api.access.leaveFor("company"),
  returnFromProvider: (api, body: Parameters<Api["access"]["returnFrom"]>[1]) =>
    api.access.returnFrom("company", body),
  signInByIdentity: (api, body: { identity: string; deviceId: string }) =>
    api.access.signIn(body.identity, body.deviceId),
  registerByIdentity: (api, body: Parameters<Api["access"]["register"]>[0]) =>
    api.access.register(body),
  listIdentities: (api) => api.access.identities(),
  linkIdentity: (api, body: ProofBody & { identity: string }) =>
    api.access.link(body.identity, proofOf(body)),
  listSignIns: (api) => api.signIns(),
  changePassword: (api, body: ProofBody & { newPassword: string }) =>
    api.changePassword(proofOf(body), body.newPassword),
  getSelf: (api) => api.me(),
  changeSelf: (api, body: Parameters<Api["updateMe"]>[0]) => api.updateMe(body),
  getEmailAddress: (api) => api.access.email(),
  changeEmailAddress: (api, body: ProofBody & Parameters<Api["access"]["changeEmail"]>[0]) =>
    api.access.changeEmail({ email: body.email, language: body.language }, proofOf(body)),
  verifyEmailAddress: (api, { code }: { code: string }) => api.access.verifyEmail(code),
  cancelEmailAddressChange: (api) => api.access.cancelEmailChange(),
  putPicture: (api) => api.setPicture(new Blob(["a"])),
  deletePicture: (api) => api.removePicture(),
  getUserState: async (api): Promise<{ included: UserState }> => ({
    included: await api.myState(["self"]),
  }),
  listProfileChanges: (api) => api.profileChanges(),
  findUsers: (api) => api.findUsers("a"),
  getUser: (api) => api.user("1"),
  getUserProfile: (api) => api.userProfile("1"),
  listDirectory: (api) => api.directory(),
  getPresence: (api) => api.presence("1"),
  askForReset: (api, { name, language }: { name: string; language: "ja" }) =>
    api.askForReset(name, language),
  requestRegistrationEmail: (api, { email, language }: { email: string; language: "ja" }) =>
    api.askToJoin(email, language),
  listAssistants: (api) => api.mcpClients(),
  addAssistant: (api, { name }: { name: string }) => api.addMcpClient(name),
  getMcpConsent: (api) => api.mcpConsent("x"),
  approveMcpConsent: (api, { scope }: { scope: "read" }) => api.approveMcpConsent("x", scope),
  listWebhooks: (api) => api.webhooks("5"),
  makeWebhook: (api, { name, url }: { name: string; url: string }) =>
    api.makeWebhook("5", name, { url }),
  listBots: (api) => api.admin.bots.list(),
  addBot: (api, body: Parameters<Api["admin"]["bots"]["add"]>[0]) => api.admin.bots.add(body),
  changeBot: (api, body: Parameters<Api["admin"]["bots"]["change"]>[1]) =>
    api.admin.bots.change("1", body),
  previewManifest: (api, { manifest }: { manifest: string }) =>
    api.admin.bots.previewManifest(manifest),
  renewBot: (api) => api.admin.bots.renew("1"),
  listCommands: (api) => api.bots.commands("5"),
  runCommand: (api, { name, text }: { name: string; text: string }) =>
    api.bots.run("5", name, text),
  pressButton: (api) => api.bots.press("5", 12, "take"),
  listUnsupportedSlackMethods: (api) => api.admin.bots.unsupportedMethods(),
  sendEphemeralMessage: (api, body: Parameters<Api["bots"]["sendEphemeral"]>[1]) =>
    api.bots.sendEphemeral("5", body),
  sendAction: (api, body: Parameters<Api["bots"]["act"]>[2]) => api.bots.act("5", 12, body),
  sendEphemeralAction: (
    api,
    { buttonToken, ...body }: Parameters<Api["bots"]["act"]>[2] & { buttonToken: string },
  ) => api.bots.actEphemeral("5", buttonToken, body),
  listShortcuts: (api) => api.bots.shortcuts(),
  runShortcut: (api, body: Parameters<Api["bots"]["runShortcut"]>[1]) =>
    api.bots.runShortcut("9", body),
  pressEphemeralButton: (api) => api.bots.pressEphemeral("5", "t1", "take"),
  setBotStatus: (api, body: Parameters<Api["bots"]["setStatus"]>[1]) =>
    api.bots.setStatus("5", body),
  listViews: (api) => api.views.list("t1"),
  sendViewAction: (api, body: Parameters<Api["views"]["act"]>[1]) => api.views.act("5", body),
  submitView: (api, body: Parameters<Api["views"]["submit"]>[1]) => api.views.submit("5", body),
  closeView: (api, body: Parameters<Api["views"]["close"]>[1]) => api.views.close("5", body),
  getBotHome: (api) => api.views.home("5"),
  openBotTab: (api) => api.views.openTab("5", "home"),
  startStream: (api, body: Parameters<Api["bots"]["startStream"]>[1]) =>
    api.bots.startStream("5", body),
  appendStream: (api, body: Parameters<Api["bots"]["appendStream"]>[2]) =>
    api.bots.appendStream("5", 12, body),
  listAgentThreads: (api) => api.bots.agentThreads("5", 4),
  getStream: (api) => api.bots.stream("5", 12),
  finishStream: (api, body: Parameters<Api["bots"]["finishStream"]>[2]) =>
    api.bots.finishStream("5", 12, body),
  listIntegrations: (api) => api.integrations("5"),
  listOutgoingWebhooks: (api) => api.outgoingWebhooks("5"),
  createOutgoingWebhook: (api, { url }: { url: string }) => api.addOutgoingWebhook("5", url),
  listFailedDeliveries: (api) => api.failedDeliveries("5", "1"),
  beginExport: (api) => api.admin.beginExport("kodama"),
  getExport: (api) => api.admin.export("1"),
  beginImport: (api) => api.admin.beginImport(new Blob(["[LINE]"]), { dryRun: true }),
  getImport: (api) => api.admin.import("1"),
  sendInvitationEmails: (api, body: Parameters<Api["sendInvites"]>[0]) => api.sendInvites(body),
  listInvites: (api) => api.invites(),
  getInvitation: (api) => api.invitation("4bxl0k3w8qk1t9z5"),
  getUsage: (api) => api.admin.usage(2),
  listPeople: (api) => api.admin.people({ query: "a" }),
  listCredentials: (api) => api.admin.credentials("1"),
  listUserPasskeys: (api) => api.admin.passkeys("1"),
  removeUserPasskey: (api) => api.admin.removePasskey("1", "2"),
  listSignInsOfUser: (api) => api.admin.signIns("1"),
  previewPeople: (api) => api.admin.previewPeople(new Blob(["name,mail"])),
  getSettings: (api) => api.admin.settings(),
  getRetention: (api) => api.retention("5"),
  putRetention: (api, { retentionDays }: { retentionDays: number }) =>
    api.setRetention("5", retentionDays),
  deleteRetention: (api) => api.setRetention("5", undefined),
  listApiKeys: (api) => api.admin.apiKeys.list(),
  createApiKey: (api, body: Parameters<Api["admin"]["apiKeys"]["create"]>[0]) =>
    api.admin.apiKeys.create(body),
  makeHold: (api, body: Parameters<Api["admin"]["hold"]>[0]) => api.admin.hold(body),
  listHolds: (api) => api.admin.holds(),
  listAudit: (api) => api.admin.audit(),
  listRooms: (api) => api.rooms(),
  getRoom: (api) => api.room("5"),
  changeRoom: (api, body: Parameters<Api["updateRoom"]>[1]) => api.updateRoom("5", body),
  findChannels: (api) => api.channels(),
  listMembers: (api) => api.members("5"),
  listEvents: (api) => api.events("5"),
  putMember: (api, { role }: { role: "member" }) => api.putMember("5", "1", role),
  listMessages: (api) => api.messages("5"),
  getMessage: (api) => api.changes.message("5", 12),
  editMessage: (api, body: { content: string; rev: number; data?: Record<string, unknown> }) =>
    body.data
      ? api.changes.replaceData("5", 12, { data: body.data })
      : api.changes.edit("5", 12, body.content, body.rev),
  listVoters: (api) => api.changes.voters("5", 12, 1),
  listReactions: (api) => api.changes.reactions("5", 12, { reaction: "👍" }),
  listPins: (api) => api.changes.pins("5"),
  listChanges: (api) => api.changes.since("5", { afterRev: 0 }),
  sendFile: (api) => api.files.send("5", new Blob(["a"]), { name: "花見.jpg" }),
  getUploadedFile: (api) => api.files.uploaded("/rooms/5/uploads/7"),
  listFiles: (api) => api.files.list("5"),
  linkFiles: (api, { fileIds, preview }: { fileIds: string[]; preview?: boolean }) =>
    api.files.links(fileIds, { preview }),
  countFiles: (api) => api.admin.files(),
  countOwnFiles: (api) => api.files.stored(),
  listEmoji: (api) => api.emoji.list(),
  putEmoji: (api) => api.emoji.put("shipit", new Blob(["a"])),
  deleteEmoji: (api) => api.emoji.remove("shipit"),
  markRead: (api, { seq }: { seq: number }) => api.markRead("5", seq),
  markUnread: (api, { seq }: { seq: number }) => api.markUnread("5", seq),
  listInboxMessages: (api) => api.inbox.messages({ ranges: [{ roomId: "5", afterSeq: 11 }] }),
  markInboxRead: (api, body: Parameters<Api["inbox"]["markRead"]>[0]) => api.inbox.markRead(body),
  markInboxUnread: (api, body: Parameters<Api["inbox"]["markUnread"]>[0]) =>
    api.inbox.markUnread(body),
  listMentions: (api) => api.mentions(),
  listThreads: (api) => api.threads.list(),
  markThreadRead: (api, { seq }: { seq: number }) => api.threads.markRead("5", 12, seq),
  listSaved: (api) => api.savedMessages(),
  searchMessages: (api) => api.search("満開"),
  getCursors: (api) => api.cursors("phone-1"),
  putCursors: (api, body: { deviceId: string; cursors: Record<string, number> }) =>
    api.putCursors(body.deviceId, body.cursors),
  getPush: (api) => api.pushOffer(),
  listDevices: (api) => api.devices(),
  subscribeDevice: (api, body: Parameters<Api["subscribeDevice"]>[1]) =>
    api.subscribeDevice("phone-1", body),
  getNotificationSettings: (api) => api.notificationSettings(),
  putNotificationSettings: (api, body: Parameters<Api["setNotificationSettings"]>[0]) =>
    api.setNotificationSettings(body),
  putNotificationKeywords: (api, body: { keywords: string[] }) =>
    api.setNotificationKeywords(body.keywords),
  pauseNotifications: (api, body: { until: string }) => api.pauseNotifications(body.until),
  putLargeChannelLevel: (api, body: { level: Parameters<Api["setLargeChannelLevel"]>[0] }) =>
    api.setLargeChannelLevel(body.level),
  getRoomNotificationSettings: (api) => api.roomNotificationSettings("5"),
  putRoomNotificationSettings: (api, body: Parameters<Api["setRoomNotificationSettings"]>[1]) =>
    api.setRoomNotificationSettings("5", body),
  getStats: (api) => api.stats(),
  getHealthProblems: (api) => api.admin.health(),
  getOperations: (api) => api.admin.metrics(),
  createUsers: (
    api,
    {
      users,
      rejectExisting,
    }: { users: Parameters<Api["admin"]["createUsers"]>[0]; rejectExisting?: boolean },
  ) => api.admin.createUsers(users, { rejectExisting }),
  issueTokens: (api, body: { userIds?: string[]; externalIds: string[]; expiresIn: number }) =>
    api.admin.createTokens(body.userIds ?? body, body.expiresIn),
  createRooms: (api, { rooms }: { rooms: Parameters<Api["admin"]["createRooms"]>[0] }) =>
    api.admin.createRooms(rooms),
  sendEvents: (api, { events }: { events: Parameters<Api["admin"]["sendEvents"]>[0] }) =>
    api.admin.sendEvents(events),
  listIdentitiesOfUser: (api) => api.admin.identities("1"),
  listAllRooms: (api) => api.admin.rooms.list({ state: "ownerless" }),
  getAdminRoom: (api) => api.admin.rooms.get("5"),
  changeKeptRoom: (api, body: Parameters<Api["admin"]["rooms"]["change"]>[1]) =>
    api.admin.rooms.change("5", body),
  listDefaultChannels: (api) => api.admin.rooms.defaultChannels(),
  putDefaultChannels: (api, { roomIds }: { roomIds: string[] }) =>
    api.admin.rooms.setDefaultChannels(roomIds),
  listOwnedRooms: (api) => api.admin.rooms.ownedBy(["1", "2"]),
  findSuccessors: (api) => api.admin.rooms.successors("5", "a"),
  nameAdmins: (api, { usernames }: { usernames: string[] }) => api.admin.nameAdmins(usernames),
  listGroups: (api) => api.groups.list(),
  listGroupMembers: (api) => api.groups.members("8"),
  listOwnGroups: (api) => api.groups.mine(),
  listGroupsAsAdmin: (api) => api.admin.groups.list(),
  listGroupMembersAsAdmin: (api) => api.admin.groups.members("8"),
  createGroup: (api, body: Parameters<Api["admin"]["groups"]["create"]>[0]) =>
    api.admin.groups.create(body),
  updateGroup: (api, body: Parameters<Api["admin"]["groups"]["update"]>[1]) =>
    api.admin.groups.update("8", body),
  listBlockedUsers: (api) => api.moderation.blockedUsers(),
  reportMessage: (api, { reason }: { reason: string }) => api.moderation.report("5", 12, reason),
  listBans: (api) => api.moderation.bans("5"),
  banUser: (api, { until }: { until?: string }) => api.moderation.ban("5", "1", until),
  listReports: (api) => api.admin.reports.list(),
  updateReport: (api, { state }: { state: "closed" }) => api.admin.reports.setState("9", state),
  getConfig: (api) => api.admin.config.get(),
  updateConfig: (api, { values }: { values: Record<string, string> }) =>
    api.admin.config.update(values),
  getLdapStatus: (api) => api.admin.ldap.status(),
  testEmail: (api, { values, to }: { values: Record<string, string>; to: string }) =>
    api.admin.config.testEmail(values, to),
  testModel: (api, { values }: { values: Record<string, string> }) =>
    api.admin.config.testModel(values),
  previewSignIn: (api, { values }: { values: Record<string, string> }) =>
    api.admin.config.previewSignIn(values),
  testSso: (api, { values, provider }: { values: Record<string, string>; provider: string }) =>
    api.admin.config.testSso(provider, values),
  testLdapConnection: (api, { values }: { values: Record<string, string> }) =>
    api.admin.config.testLdap(values),
  testVirusScanner: (api) => api.admin.config.testVirusScanner({ "uploads.clamd": "" }),
  startLdapSync: (api, body: Parameters<Api["admin"]["ldap"]["sync"]>[0]) =>
    api.admin.ldap.sync(body),
  vote: (api, { options, content }: { options: number[]; content: string }) =>
    api.changes.vote("5", 12, options, { seenContent: content }),
  confirmMessage: (api, { content }: { content: string }) =>
    api.changes.confirm("5", 12, { seenContent: content }),
  listReaders: (api) => api.changes.readers("5", 12),
  getSidebar: (api) => api.sidebar(),
  replaceSidebar: (api, body: Parameters<Api["setSidebar"]>[0]) => api.setSidebar(body),
  listDrafts: (api) => api.drafts.list(),
  saveDraft: (api, body: Parameters<Api["drafts"]["save"]>[0]) => api.drafts.save(body),
  scheduleMessage: (api, body: Parameters<Api["scheduled"]["create"]>[0]) =>
    api.scheduled.create(body),
  listScheduledMessages: (api) => api.scheduled.list(),
  updateScheduledMessage: (api, body: Parameters<Api["scheduled"]["update"]>[1]) =>
    api.scheduled.update("9", body),
  previewRepeatRule: (api, body: { repeat: Parameters<Api["scheduled"]["preview"]>[0] }) =>
    api.scheduled.preview(body.repeat),
  listRoomSeries: (api) => api.scheduled.listSeries("5"),
  takeOverRoomSeries: (api, body: { content: string }) =>
    api.scheduled.takeOverSeries("5", "9", body.content),
  saveMessage: (api, body: { remindAt: string; position?: number }) =>
    body.position
      ? api.restoreSavedMessage({ messageId: "9", ...body })
      : api.setReminder("9", body.remindAt),
  getMessageDelivery: (api) => api.messageDelivery("5", 12),
  listUserDeliveries: (api) => api.admin.deliveries("1"),
  getEmailNotificationSettings: (api) => api.emailNotificationSettings(),
  setLocale: (api) => api.setLocale("ja", "Asia/Tokyo"),
  updateEmailNotificationSettings: (
    api,
    body: Parameters<Api["changeEmailNotificationSettings"]>[0],
  ) => api.changeEmailNotificationSettings(body),
  prepareTwoFactorEnrollment: (api, { enrollment }: { enrollment: string }) =>
    new EnrollmentApi(api, enrollment).prepareTwoFactor(),
  enrollTwoFactor: (api, body: Record<"enrollment" | "ticket" | "code", string>) =>
    new EnrollmentApi(api, body.enrollment).enableTwoFactor(body.ticket, body.code),
  preparePasskeyEnrollment: (api, { enrollment }: { enrollment: string }) =>
    new EnrollmentApi(api, enrollment).preparePasskey(),
  enrollPasskey: (api, { enrollment, ...response }: PasskeyResponse & { enrollment: string }) =>
    new EnrollmentApi(api, enrollment).addPasskey(response),
  createSignInCode: (api, body: ProofBody) => api.access.createSignInCode(proofOf(body)),
  getSignInCodeAccount: (api, { code }: { code: string }) => api.access.signInCodeAccount(code),
  signInByCode: (api, { code, deviceId }: Record<"code" | "deviceId", string>) =>
    api.access.signInByCode(code, deviceId),
  getCall: (api) => api.calls.get("5"),
  joinCall: (api, body: Parameters<Api["calls"]["join"]>[1]) => api.calls.join("5", body),
  leaveCall: (api, { sessionId }: { sessionId: string }) => api.calls.leave("5", sessionId),
  declineCall: (api, { callId }: { callId: string }) => api.calls.decline("5", callId),
  getCallRelay: (api) => api.admin.callRelay(),
};
