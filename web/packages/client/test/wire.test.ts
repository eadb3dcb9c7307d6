import { describe, expect, it } from "vitest";
import WebSocket from "ws";
import { type ClientFrame, parseFrames, writeFrame } from "../src/connection/frames.js";
import { fromWire } from "../src/http/json.js";
import { KodamaApi, type PasskeyResponse, ProblemError, type Proof } from "../src/index.js";
import {
  type Exchange,
  examples,
  expectedFrames,
  type FrameExample,
  schemaViolations,
} from "./fake/examples.js";
import { atEnd, startServer, until } from "./fake/harness.js";

const clientFrames = examples<FrameExample>("client-frames.json").filter((one) => !one.refused);

describe("the frame examples in docs/wire", () => {
  it.each(clientFrames)("should serialize $case", (example) => {
    for (const frame of expectedFrames(example)) {
      expect(JSON.parse(writeFrame(fromWire(frame) as ClientFrame))).toEqual(frame);
    }
  });

  it.each(examples<FrameExample>("server-frames.json"))("should parse $case", (example) => {
    const frames = parseFrames(example.text ?? JSON.stringify(example.frame));

    expect(frames).toMatchObject(fromWire(expectedFrames(example)) as object[]);
  });

  it("should match the frames of the fake server", async () => {
    const server = await startServer();
    const frames = clientFrames.filter((one) => one.frame).flatMap(expectedFrames);
    const rooms = frames.flatMap((frame) => frame["room_ids"] ?? frame["room_id"]);
    for (const room of new Set(rooms)) {
      server.room(String(room), "me");
    }
    const socket = new WebSocket(`${server.baseUrl.replace("http", "ws")}/ws`);
    atEnd(() => socket.terminate());
    const received: Record<string, unknown>[] = [];
    socket.on("message", (data) => received.push(JSON.parse(String(data))));
    await new Promise((resolve) => socket.on("open", resolve));

    for (const frame of frames) {
      const token = frame["type"] === "hello" && { token: server.accounts.issue("me") };
      socket.send(JSON.stringify({ ...frame, ...token }));
    }

    const types = () => new Set(received.map((frame) => frame["type"]));
    const answers = [
      "welcome",
      "ack",
      "message",
      "sync",
      "changes",
      "read",
      "presence",
      "event",
      "pong",
    ];
    await until(() => expect(types()).toEqual(new Set(answers)));
    const known = examples<FrameExample>("server-frames.json").flatMap(expectedFrames);
    for (const frame of received) {
      const alike = known.filter((one) => one["type"] === frame["type"]);
      expect(schemaViolations(frame, alike), JSON.stringify(frame)).toEqual([]);
    }
  });
});

type ProofBody = PasskeyResponse & { readonly password: string };
const proofOf = ({ password, ticket, credential }: ProofBody): Proof =>
  password || { ticket, credential };

/** The client's method for each `operationId`, called with the fields of a request. */
const CALLS: Record<string, (api: KodamaApi, body: never) => Promise<unknown>> = {
  getServer: (api) => api.server(),
  setUpServer: (api, body) => api.setUp(body),
  register: (api, body) => api.register(body),
  login: (api, body) => api.login(body),
  resetPassword: (api, body) => api.resetPassword(body),
  makeReset: (api) => api.admin.resetPassword("1"),
  refresh: (api, { refreshToken }: { refreshToken: string }) => api.refresh(refreshToken),
  logout: (api, { refreshToken }: { refreshToken: string }) => api.logout(refreshToken),
  getPasskeyOptions: (api) => api.access.passkeyOptions(),
  signInByPasskey: (api, body) => api.access.signInByPasskey(body),
  listPasskeys: (api) => api.access.passkeys(),
  preparePasskey: (api, body: ProofBody) => api.access.preparePasskey(proofOf(body)),
  preparePasskeyAccount: (api, body) => api.access.preparePasskeyAccount(body),
  registerByPasskey: (api, body) => api.access.registerByPasskey(body),
  addPasskey: (api, body) => api.access.addPasskey(body),
  signInBySecondStep: (api, { ticket, code }: Record<"ticket" | "code", string>) =>
    api.access.signInByTwoFactor(ticket, code),
  getSecondStep: (api) => api.access.twoFactor(),
  prepareSecondStep: (api, { password }: { password: string }) =>
    api.access.prepareTwoFactor(password),
  turnSecondStepOn: (api, { ticket, code }: Record<"ticket" | "code", string>) =>
    api.access.enableTwoFactor(ticket, code),
  turnSecondStepOff: (api, { password }: { password: string }) =>
    api.access.disableTwoFactor(password),
  listProviders: (api) => api.access.providers(),
  leaveForProvider: (api) => api.access.leaveFor("company"),
  returnFromProvider: (api, body) => api.access.returnFrom("company", body),
  signInByIdentity: (api, body: { identity: string; deviceId: string }) =>
    api.access.signIn(body.identity, body.deviceId),
  registerByIdentity: (api, body) => api.access.register(body),
  listIdentities: (api) => api.access.identities(),
  linkIdentity: (api, body: ProofBody & { identity: string }) =>
    api.access.link(body.identity, proofOf(body)),
  listSignIns: (api) => api.signIns(),
  changePassword: (api, body: ProofBody & { newPassword: string }) =>
    api.changePassword(proofOf(body), body.newPassword),
  getSelf: (api) => api.me(),
  changeSelf: (api, body) => api.updateMe(body),
  putPicture: (api) => api.setPicture(new Blob(["a"])),
  deletePicture: (api) => api.removePicture(),
  findUsers: (api) => api.findUsers("a"),
  getUser: (api) => api.user("1"),
  getPresence: (api) => api.presence("1"),
  askForReset: (api, { name }: { name: string }) => api.askForReset(name, "ja"),
  askToJoin: (api, { email }: { email: string }) => api.askToJoin(email, "ja"),
  listAssistants: (api) => api.mcpClients(),
  addAssistant: (api, { name }: { name: string }) => api.addMcpClient(name),
  getMcpConsent: (api) => api.mcpConsent("x"),
  approveMcpConsent: (api, { scope }: { scope: "read" }) => api.approveMcpConsent("x", scope),
  listWebhooks: (api) => api.webhooks("5"),
  makeWebhook: (api, { name, url }: { name: string; url: string }) =>
    api.makeWebhook("5", name, { url }),
  listBots: (api) => api.admin.bots.list(),
  addBot: (api, body) => api.admin.bots.add(body),
  changeBot: (api, body) => api.admin.bots.change("1", body),
  renewBot: (api) => api.admin.bots.renew("1"),
  listCommands: (api) => api.bots.commands("5"),
  runCommand: (api, { name, text }: { name: string; text: string }) =>
    api.bots.run("5", name, text),
  pressButton: (api) => api.bots.press("5", 12, "take"),
  listUnsupportedSlackMethods: (api) => api.admin.bots.unsupportedMethods(),
  sendEphemeralMessage: (api, body) => api.bots.sendEphemeral("5", body),
  pressEphemeralButton: (api) => api.bots.pressEphemeral("5", "t1", "take"),
  setBotStatus: (api, body) => api.bots.setStatus("5", body),
  startStream: (api, body) => api.bots.startStream("5", body),
  appendStream: (api, body) => api.bots.appendStream("5", 12, body),
  getStream: (api) => api.bots.stream("5", 12),
  finishStream: (api, body) => api.bots.finishStream("5", 12, body),
  listIntegrations: (api) => api.integrations("5"),
  listListeners: (api) => api.outgoingWebhooks("5"),
  addListener: (api, { url }: { url: string }) => api.addOutgoingWebhook("5", url),
  listUntold: (api) => api.failedDeliveries("5", "1"),
  beginExport: (api) => api.admin.beginExport("kodama"),
  getExport: (api) => api.admin.export("1"),
  beginImport: (api) => api.admin.beginImport(new Blob(["[LINE]"]), { dryRun: true }),
  getImport: (api) => api.admin.import("1"),
  invite: (api, body) => api.invite(body),
  sendInvites: (api, body) => api.sendInvites(body),
  listInvites: (api) => api.invites(),
  getInvitation: (api) => api.invitation("4bxl0k3w8qk1t9z5"),
  listPeople: (api) => api.admin.people({ query: "a" }),
  changePerson: (api, body) => api.admin.changePerson("1", body),
  listCredentials: (api) => api.admin.credentials("1"),
  listSignInsOfUser: (api) => api.admin.signIns("1"),
  previewPeople: (api) => api.admin.previewPeople(new Blob(["name,mail"])),
  getSettings: (api) => api.admin.settings(),
  changeSettings: (api, body) => api.admin.changeSettings(body),
  getRetention: (api) => api.retention("5"),
  putRetention: (api, { retentionDays }: { retentionDays: number }) =>
    api.setRetention("5", retentionDays),
  deleteRetention: (api) => api.setRetention("5", undefined),
  makeHold: (api, body) => api.admin.hold(body),
  listHolds: (api) => api.admin.holds(),
  listAudit: (api) => api.admin.audit(),
  createRoom: (api, body) => api.createRoom(body),
  listRooms: (api) => api.rooms(),
  getRoom: (api) => api.room("5"),
  changeRoom: (api, body) => api.updateRoom("5", body),
  findChannels: (api) => api.channels(),
  listMembers: (api) => api.members("5"),
  listEvents: (api) => api.events("5"),
  putMember: (api, { role }: { role: "member" }) => api.putMember("5", "1", role),
  sendMessage: (api, body) => api.sendMessage("5", body),
  listMessages: (api) => api.messages("5"),
  getMessage: (api) => api.changes.message("5", 12),
  editMessage: (api, { content, rev }: { content: string; rev: number }) =>
    api.changes.edit("5", 12, content, rev),
  listReactions: (api) => api.changes.reactions("5", 12, { reaction: "👍" }),
  listPins: (api) => api.changes.pins("5"),
  listChanges: (api) => api.changes.since("5", { afterRev: 0 }),
  sendFile: (api) => api.files.send("5", new Blob(["a"]), { name: "花見.jpg" }),
  getUploadedFile: (api) => api.files.uploaded("/rooms/5/uploads/7"),
  listFiles: (api) => api.files.list("5"),
  linkFiles: (api, { fileIds }: { fileIds: string[] }) => api.files.links(fileIds),
  countFiles: (api) => api.admin.files(),
  countOwnFiles: (api) => api.files.stored(),
  listEmoji: (api) => api.emoji.list(),
  putEmoji: (api) => api.emoji.put("shipit", new Blob(["a"])),
  deleteEmoji: (api) => api.emoji.remove("shipit"),
  markRead: (api, { seq }: { seq: number }) => api.markRead("5", seq),
  markUnread: (api, { seq }: { seq: number }) => api.markUnread("5", seq),
  markMentionsRead: (api, body) => api.markMentionsRead("5", body),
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
  subscribeDevice: (api, body) => api.subscribeDevice("phone-1", body),
  getNotificationSettings: (api) => api.notificationSettings(),
  putNotificationSettings: (api, body) => api.setNotificationSettings(body),
  getRoomNotificationSettings: (api) => api.roomNotificationSettings("5"),
  putRoomNotificationSettings: (api, body) => api.setRoomNotificationSettings("5", body),
  getStats: (api) => api.stats(),
  getHealthProblems: (api) => api.admin.health(),
  getOperations: (api) => api.admin.metrics(),
  createUsers: (api, { users, rejectExisting }: { users: never; rejectExisting?: boolean }) =>
    api.admin.createUsers(users, { rejectExisting }),
  issueTokens: (api, body: { userIds: string[]; expiresIn: number }) =>
    api.admin.createTokens(body.userIds, body.expiresIn),
  createRooms: (api, { rooms }: { rooms: never }) => api.admin.createRooms(rooms),
  sendEvents: (api, { events }: { events: never }) => api.admin.sendEvents(events),
  listIdentitiesOfUser: (api) => api.admin.identities("1"),
  expectIdentity: (api, body) => api.admin.expectIdentity("1", body),
  listAllRooms: (api) => api.admin.rooms.list({ state: "ownerless" }),
  changeKeptRoom: (api, body) => api.admin.rooms.change("5", body),
  findSuccessors: (api) => api.admin.rooms.successors("5", "a"),
  nameAdmins: (api, { usernames }: { usernames: string[] }) => api.admin.nameAdmins(usernames),
  listGroups: (api) => api.groups.list(),
  listGroupMembers: (api) => api.groups.members("8"),
  listOwnGroups: (api) => api.groups.mine(),
  listGroupsAsAdmin: (api) => api.admin.groups.list(),
  listGroupMembersAsAdmin: (api) => api.admin.groups.members("8"),
  createGroup: (api, body) => api.admin.groups.create(body),
  updateGroup: (api, body) => api.admin.groups.update("8", body),
  listBlockedUsers: (api) => api.moderation.blockedUsers(),
  reportMessage: (api, { reason }: { reason: string }) => api.moderation.report("5", 12, reason),
  listBans: (api) => api.moderation.bans("5"),
  banUser: (api, { until }: { until?: string }) => api.moderation.ban("5", "1", until),
  listReports: (api) => api.admin.reports.list(),
  updateReport: (api, { state }: { state: "closed" }) => api.admin.reports.setState("9", state),
  getLdapStatus: (api) => api.admin.ldap.status(),
  testLdapConnection: (api) => api.admin.ldap.test(),
  startLdapSync: (api, body) => api.admin.ldap.sync(body),
  vote: (api, { options }: { options: number[] }) =>
    api.changes.vote("5", 12, options, { seenContent: "Lunch?" }),
  confirmMessage: (api) => api.changes.confirm("5", 12, { seenContent: "Read this" }),
  listReaders: (api) => api.changes.readers("5", 12),
  getSidebar: (api) => api.sidebar(),
  replaceSidebar: (api, body) => api.setSidebar(body),
  scheduleMessage: (api, body) => api.scheduled.create(body),
  listScheduledMessages: (api) => api.scheduled.list(),
  updateScheduledMessage: (api, body) => api.scheduled.update("9", body),
  saveMessage: (api, { remindAt }: { remindAt: string }) => api.setReminder("9", remindAt),
  sendTestNotification: (api) => api.sendTestNotification(),
  getMessageDelivery: (api) => api.messageDelivery("5", 12),
  listUserDeliveries: (api) => api.admin.deliveries("1"),
  getEmailNotificationSettings: (api) => api.emailNotificationSettings(),
  updateEmailNotificationSettings: (api, body) => api.changeEmailNotificationSettings(body),
  createSignInCode: (api, body: ProofBody) => api.access.createSignInCode(proofOf(body)),
  getSignInCodeAccount: (api, { code }: { code: string }) => api.access.signInCodeAccount(code),
  signInByCode: (api, { code, deviceId }: Record<"code" | "deviceId", string>) =>
    api.access.signInByCode(code, deviceId),
  getCall: (api) => api.calls.get("5"),
  joinCall: (api, body) => api.calls.join("5", body),
  leaveCall: (api, { sessionId }: { sessionId: string }) => api.calls.leave("5", sessionId),
  declineCall: (api, { callId }: { callId: string }) => api.calls.decline("5", callId),
  getCallRelay: (api) => api.admin.callRelay(),
};

const exchanges = examples<Exchange>("http.json");

describe("the HTTP examples in docs/wire", () => {
  it("should cover every operation that this client supports", () => {
    expect(new Set(exchanges.map((one) => one.operation))).toEqual(
      new Set([...Object.keys(CALLS), "ready", "writeByWebhook", "askAsAssistant"]),
    );
  });

  it.each([
    ["login", "POST", "/auth/login"],
    ["getSelf", "GET", "/users/me"],
    ["listRooms", "GET", "/rooms"],
    ["getRoom", "GET", "/rooms/5"],
    ["listMessages", "GET", "/rooms/5/messages"],
  ])("should match the responses of the fake server: %s", async (operation, method, path) => {
    const server = await startServer();
    server.post(server.room("5", "me"), "me", "hello");
    const headers = { Authorization: `Bearer ${server.accounts.issue("me")}` };
    const body = JSON.stringify({ username: "me", password: "correct horse" });
    const response = await fetch(`${server.baseUrl}/api/v1${path}`, {
      method,
      headers,
      ...(method === "POST" && { body }),
    });

    const known = exchanges.filter((one) => one.operation === operation && one.status < 400);
    expect(response.status).toBe(200);
    expect(
      schemaViolations(
        await response.json(),
        known.map(({ means, answer }) => means ?? answer),
      ),
    ).toEqual([]);
  });

  it.each(exchanges.filter((one) => one.operation in CALLS))(
    "should be serialized and parsed: $operation, $case",
    async ({ operation, request, status, answer, means = answer }) => {
      let written: unknown;
      const api = new KodamaApi({
        baseUrl: "http://127.0.0.1:1",
        fetch: async (_, init) => {
          written = typeof init?.body === "string" ? JSON.parse(init.body) : undefined;
          const type = status < 400 ? "application/json" : "application/problem+json";
          const headers = { "Content-Type": type };
          return new Response(answer ? JSON.stringify(answer) : null, { status, headers });
        },
      });
      const call = CALLS[operation]?.(api, fromWire(request) as never);

      if (status >= 400) {
        await expect(call).rejects.toMatchObject({ status, code: answer?.["code"] });
        await expect(call).rejects.toBeInstanceOf(ProblemError);
        return;
      }
      const read = await call;
      expect(written).toEqual(request);
      if (means) {
        const fields = fromWire(means) as object;
        const [list] = Object.values(fields);
        const items = operation === "createRooms" ? list.flatMap(Object.values) : list;
        // Methods that return a list unwrap it from the response object.
        expect(read).toMatchObject(Array.isArray(read) ? items : fields);
      }
    },
  );
});
