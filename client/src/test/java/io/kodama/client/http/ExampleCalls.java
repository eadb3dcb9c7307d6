package io.kodama.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.fake.WireJson;
import io.kodama.client.frame.Button;
import io.kodama.client.frame.PostPage;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Maps the operations in {@code docs/wire/http.json} to this client's methods. */
final class ExampleCalls {

  /**
   * Invokes an API call with an example's request fields. Returns null if the call has no response
   * body.
   */
  @FunctionalInterface
  interface ApiCall {
    @Nullable Object invoke(KodamaApi api, JsonNode body);
  }

  /** The calls that this client implements, by {@code operationId}. */
  static final Map<String, ApiCall> CALLS =
      Map.ofEntries(
          entry(
              "register",
              (api, b) ->
                  api.register(
                      text(b, "username"),
                      text(b, "password"),
                      orNull(b, "display_name"),
                      orNull(b, "device_id"),
                      orNull(b, "invite"))),
          entry(
              "login",
              (api, b) ->
                  api.login(text(b, "username"), text(b, "password"), orNull(b, "device_id"))),
          entry(
              "resetPassword",
              (api, b) ->
                  api.resetPassword(text(b, "code"), text(b, "password"), text(b, "device_id"))),
          entry("makeReset", (api, b) -> api.admin().resetPassword("1")),
          entry("refresh", (api, b) -> api.refresh(text(b, "refresh_token"))),
          entry("logout", (api, b) -> withoutResult(() -> api.logout(text(b, "refresh_token")))),
          entry("listSignIns", (api, b) -> api.account().signIns()),
          entry("getPush", (api, b) -> api.account().pushOffer()),
          entry("listDevices", (api, b) -> api.account().devices()),
          entry("getNotificationSettings", (api, b) -> api.account().notifications()),
          entry(
              "putNotificationSettings",
              (api, b) -> withoutResult(() -> api.account().setNotifications(notifications(b)))),
          entry(
              "putNotificationKeywords",
              (api, b) -> withoutResult(() -> api.account().setKeywords(List.of("deploy", "障害")))),
          entry(
              "pauseNotifications",
              (api, b) ->
                  withoutResult(
                      () -> api.account().pauseNotifications(Instant.parse(text(b, "until"))))),
          entry(
              "putLargeChannelLevel",
              (api, b) ->
                  withoutResult(() -> api.account().setLargeChannelLevel(text(b, "level")))),
          entry("listVoters", (api, b) -> api.posts().voters("5", 12, 1, 2, null)),
          entry("getUser", (api, b) -> api.user("1")),
          entry("getUserProfile", (api, b) -> api.userProfile("1")),
          entry("listDirectory", (api, b) -> api.directory(null, null)),
          entry("getSelf", (api, b) -> api.me()),
          entry(
              "changeSelf",
              (api, b) ->
                  b.has("username")
                      ? api.account().changeUsername(text(b, "username"))
                      : b.has("job_title")
                          ? api.account().changeProfile(WireJson.read(b, ProfileDetails.class))
                          : api.rename(text(b, "display_name"))),
          entry("getEmailAddress", (api, b) -> api.account().emailAddress()),
          entry(
              "verifyEmailAddress", (api, b) -> api.account().verifyEmailAddress(text(b, "code"))),
          entry("findUsers", (api, b) -> api.findUsers("a", null)),
          entry("listProfileChanges", (api, b) -> api.profileChanges(null)),
          entry("getPresence", (api, b) -> api.presence("1")),
          entry(
              "createRoom",
              (api, b) ->
                  b.has("unique")
                      ? api.openChannels().openConversation(texts(b.get("member_ids")))
                      : b.has("equal_rights")
                          ? api.openChannels().openGroupMessage(texts(b.get("member_ids")))
                          : api.createRoom(room(b))),
          entry("listDefaultChannels", (api, b) -> api.openChannels().defaults()),
          entry(
              "putDefaultChannels",
              (api, b) -> api.openChannels().setDefaults(texts(b.get("room_ids")))),
          entry("listRooms", (api, b) -> api.rooms(null, null)),
          entry("getRoom", (api, b) -> api.room("5")),
          entry(
              "changeRoom",
              (api, b) ->
                  switch (b.fieldNames().next()) {
                    case "name" -> api.renameRoom("5", text(b, "name"));
                    case "make_private" -> api.openChannels().makePrivate("5");
                    case "events_from" -> api.allowEvents("5", EventsFrom.BACKEND);
                    case "topic" -> api.roomSettings().setTopic("5", text(b, "topic"));
                    case "posts_from" -> api.roomSettings().setPostsFrom("5", PostsFrom.ADMINS);
                    case "slow_mode_s" ->
                        api.moderation()
                            .setSlowMode("5", Duration.ofSeconds(b.get("slow_mode_s").asLong()));
                    default -> api.archiveRoom("5", b.get("archived").booleanValue());
                  }),
          entry("findChannels", (api, b) -> api.channels(null)),
          entry("listMembers", (api, b) -> api.members("5", null, null)),
          entry("listEvents", (api, b) -> api.events("5", null, null, null)),
          entry("putMember", (api, b) -> withoutResult(() -> api.putMember("5", "1", Role.MEMBER))),
          entry(
              "sendMessage",
              (api, b) ->
                  b.has("buttons")
                      ? api.bots().send(WireJson.readPost("5", b), buttons(b))
                      : b.path("message_type").isTextual()
                          ? api.send(WireJson.readPost("5", b))
                          : api.send(
                              "5",
                              UUID.fromString(text(b, "client_id")),
                              text(b, "content"),
                              null)),
          entry(
              "listMessages",
              (api, b) -> {
                PostPage page = api.posts().read("5", PostRange.around(12).limit(3));
                return WireJson.writePage("5", page)
                    .put("has_before", page.hasBefore())
                    .put("has_after", page.hasAfter());
              }),
          entry("getMessage", (api, b) -> api.posts().get("5", 12)),
          entry(
              "editMessage",
              (api, b) -> api.posts().edit("5", 12, text(b, "content"), b.get("rev").longValue())),
          entry("listReactions", (api, b) -> api.posts().reactors("5", 12, "👍", 2, "3")),
          entry("listPins", (api, b) -> api.posts().pins("5")),
          entry(
              "listChanges",
              (api, b) -> WireJson.writeChanges(api.posts().changes("5", 3, 1L, null))),
          entry("sendFile", (api, b) -> api.files().send("5", "花見.jpg", "{}".getBytes(UTF_8))),
          entry("listFiles", (api, b) -> ExampleResponses.files(api.files().list("5", null, null))),
          entry(
              "linkFiles",
              (api, b) ->
                  b.has("preview")
                      ? api.openChannels().fileLinks(texts(b.get("file_ids")))
                      : api.files().links(texts(b.get("file_ids")))),
          entry("countFiles", (api, b) -> api.admin().files()),
          entry("countOwnFiles", (api, b) -> api.files().stored()),
          entry("listEmoji", (api, b) -> api.emoji().list()),
          entry("putEmoji", (api, b) -> api.emoji().put("shipit", "{}".getBytes(UTF_8))),
          entry("deleteEmoji", (api, b) -> withoutResult(() -> api.emoji().remove("shipit"))),
          entry(
              "markRead",
              (api, b) -> withoutResult(() -> api.markRead("5", b.get("seq").longValue()))),
          entry(
              "markUnread",
              (api, b) -> withoutResult(() -> api.markUnread("5", b.get("seq").longValue()))),
          entry("listMentions", (api, b) -> api.mentions(null, null)),
          entry("listSaved", (api, b) -> ExampleResponses.saved(api.scheduled().saved(null))),
          entry(
              "searchMessages",
              (api, b) ->
                  ExampleResponses.searchResults(
                      api.posts().searchWithCloseMatches(PostSearch.of("満開")))),
          entry("listThreads", (api, b) -> api.posts().threads(null, null)),
          entry(
              "markThreadRead",
              (api, b) ->
                  withoutResult(
                      () -> api.posts().markThreadRead("1", 1, b.get("seq").longValue()))),
          entry("getCursors", (api, b) -> api.cursors("phone-1")),
          entry(
              "putCursors",
              (api, b) -> {
                Map<String, Long> cursors = new TreeMap<>();
                b.get("cursors")
                    .properties()
                    .forEach(c -> cursors.put(c.getKey(), c.getValue().longValue()));
                return withoutResult(() -> api.putCursors(text(b, "device_id"), cursors));
              }),
          entry(
              "invite",
              (api, b) ->
                  b.has("guest")
                      ? api.invite(WireJson.read(b, NewInvite.class))
                      : api.invite(
                          texts(b.path("room_ids")),
                          b.has("expires_in")
                              ? Duration.ofSeconds(b.get("expires_in").asLong())
                              : null,
                          b.has("uses") ? b.get("uses").asInt() : null)),
          entry("listInvites", (api, b) -> api.invites()),
          entry("getInvitation", (api, b) -> api.invitation("4bxl0k3w8qk1t9z5")),
          entry("getUsage", (api, b) -> api.admin().usage(2)),
          entry(
              "applyUserAction",
              (api, b) -> api.admin().users().setRole(List.of("1", "2"), "guest")),
          entry("listPeople", (api, b) -> api.admin().people("a", null, null)),
          entry(
              "changePerson",
              (api, b) ->
                  b.has("job_title")
                      ? withoutResult(
                          () ->
                              api.admin()
                                  .changeProfile("1", WireJson.read(b, ProfileDetails.class)))
                      : b.has("guest")
                          ? withoutResult(
                              () ->
                                  api.admin()
                                      .guests()
                                      .setAccess("1", true, Instant.parse(text(b, "expires_at"))))
                          : b.has("user_manager")
                              ? withoutResult(() -> api.admin().setUserManager("1", true))
                              : b.has("username")
                                  ? api.admin().changeUsername("1", text(b, "username"))
                                  : api.admin()
                                      .changePerson("1", WireJson.read(b, PersonChange.class))),
          entry("getSettings", (api, b) -> api.admin().settings()),
          entry("changeSettings", (api, b) -> changeSettings(api.admin(), b)),
          entry("getCall", (api, b) -> api.calls().get("5")),
          entry("joinCall", (api, b) -> joinCall(api.calls(), b)),
          entry(
              "leaveCall",
              (api, b) -> withoutResult(() -> api.calls().leave("5", text(b, "session_id")))),
          entry(
              "declineCall",
              (api, b) -> withoutResult(() -> api.calls().decline("5", text(b, "call_id")))),
          entry("getCallRelay", (api, b) -> api.admin().callRelay()),
          entry("listGroups", (api, b) -> api.groups().list(null, null)),
          entry("listGroupMembers", (api, b) -> api.groups().members("8", null)),
          entry("listOwnGroups", (api, b) -> api.groups().mine()),
          entry("listGroupsAsAdmin", (api, b) -> api.admin().groups().list(null, null)),
          entry("listGroupMembersAsAdmin", (api, b) -> api.admin().groups().members("8", null)),
          entry(
              "createGroup",
              (api, b) ->
                  api.admin()
                      .groups()
                      .create(text(b, "handle"), text(b, "name"), texts(b.get("room_ids")))),
          entry(
              "updateGroup",
              (api, b) -> api.admin().groups().update("8", WireJson.read(b, GroupChange.class))),
          entry("listBlockedUsers", (api, b) -> api.moderation().blockedUsers()),
          entry(
              "reportMessage",
              (api, b) -> Map.of("report_id", api.moderation().report("5", 12, text(b, "reason")))),
          entry("listBans", (api, b) -> api.moderation().bans("5")),
          entry(
              "banUser",
              (api, b) -> {
                Instant until = b.has("until") ? Instant.parse(text(b, "until")) : null;
                return withoutResult(() -> api.moderation().ban("5", "1", until));
              }),
          entry("listReports", (api, b) -> api.admin().reports().list(ReportState.OPEN, null)),
          entry(
              "updateReport", (api, b) -> api.admin().reports().setState("9", ReportState.CLOSED)),
          entry(
              "listInboxMessages",
              (api, b) ->
                  api.inbox().messages(List.of(new InboxApi.Range("5", 0, 11)), List.of(), 5)),
          entry(
              "markInboxRead",
              (api, b) ->
                  Map.of(
                      "rooms",
                      api.inbox()
                          .markRead(
                              List.of(WireJson.read(b.get("rooms"), ReadPositions[].class))))),
          entry(
              "markInboxUnread",
              (api, b) ->
                  withoutResult(
                      () ->
                          api.inbox()
                              .markUnread(
                                  List.of(WireJson.read(b.get("rooms"), ReadPositions[].class))))),
          entry("getLdapStatus", (api, b) -> api.admin().ldap().status()),
          entry("testLdapConnection", (api, b) -> api.admin().config().testLdap(configValues(b))),
          entry("previewSignIn", (api, b) -> api.admin().config().previewSignIn(configValues(b))),
          entry("getConfig", (api, b) -> api.admin().config().get()),
          entry("updateConfig", (api, b) -> api.admin().config().update(configValues(b))),
          entry(
              "testEmail",
              (api, b) -> api.admin().config().testEmail(configValues(b), b.get("to").asText())),
          entry(
              "testSso",
              (api, b) ->
                  api.admin().config().testSso(b.get("provider").asText(), configValues(b))),
          entry("listApiKeys", (api, b) -> api.admin().apiKeys().list()),
          entry(
              "createApiKey",
              (api, b) ->
                  api.admin()
                      .apiKeys()
                      .create("provisioning", List.of("manage"), Duration.ofDays(90))),
          entry(
              "testVirusScanner",
              (api, b) -> api.admin().config().testVirusScanner(configValues(b))),
          entry(
              "startLdapSync",
              (api, b) -> {
                AdminLdapApi ldap = api.admin().ldap();
                return withoutResult(b.has("force") ? ldap::forceSync : ldap::dryRun);
              }),
          entry(
              "vote",
              (api, b) -> withoutResult(() -> api.posts().vote("5", 12, List.of(0, 1), "Lunch?"))),
          entry(
              "confirmMessage",
              (api, b) -> withoutResult(() -> api.posts().confirm("5", 12, "Read this"))),
          entry("listReaders", (api, b) -> api.posts().readers("5", 12, ReaderState.READ, null)),
          entry("listDrafts", (api, b) -> api.account().drafts()),
          entry(
              "saveDraft",
              (api, b) -> api.account().saveDraft(WireJson.read(b, DraftUpdate.class))),
          entry("getSidebar", (api, b) -> api.account().sidebar()),
          entry(
              "replaceSidebar",
              (api, b) -> api.account().setSidebar(WireJson.read(b, Sidebar.class))),
          entry(
              "scheduleMessage",
              (api, b) ->
                  api.scheduled()
                      .create(
                          WireJson.readPost(text(b, "room_id"), b),
                          Instant.parse(text(b, "send_at")),
                          buttons(b))),
          entry("listScheduledMessages", (api, b) -> api.scheduled().list(null)),
          entry(
              "updateScheduledMessage",
              (api, b) ->
                  api.scheduled()
                      .update("9", text(b, "content"), Instant.parse(text(b, "send_at")))),
          entry(
              "saveMessage",
              (api, b) ->
                  withoutResult(
                      () -> api.scheduled().setReminder("9", Instant.parse(text(b, "remind_at"))))),
          entry("sendTestNotification", (api, b) -> api.account().sendTestNotification()),
          entry("getMessageDelivery", (api, b) -> api.account().delivery("5", 12)),
          entry("listUserDeliveries", (api, b) -> api.admin().deliveries("1", null, null)),
          entry("getEmailNotificationSettings", (api, b) -> api.account().emailNotifications()),
          entry(
              "updateEmailNotificationSettings",
              (api, b) -> withoutResult(() -> api.account().changeEmailNotifications(true, "ja"))),
          entry(
              "setLocale",
              (api, b) ->
                  withoutResult(() -> api.account().setLocale("ja", ZoneId.of("Asia/Tokyo")))),
          entry("createSignInCode", (api, b) -> api.signInCodes().create(text(b, "password"))),
          entry("getSignInCodeAccount", (api, b) -> api.signInCodes().account(text(b, "code"))),
          entry(
              "signInByCode",
              (api, b) -> api.signInCodes().signIn(text(b, "code"), text(b, "device_id"))),
          entry("listAudit", (api, b) -> api.admin().detailedAudit(null, null, null)),
          entry("getStats", (api, b) -> api.stats()),
          entry(
              "createUsers",
              (api, b) ->
                  b.at("/users/0/guest").asBoolean()
                      ? api.admin()
                          .guests()
                          .create(
                              users(b.get("users")),
                              Instant.parse(b.at("/users/0/expires_at").asText()))
                      : b.has("reject_existing")
                          ? api.admin().createNewUsers(users(b.get("users")))
                          : b.at("/users/0").has("email")
                              ? List.of(api.admin().createUser("bob", "bob@example.com"))
                              : api.admin().createUsers(users(b.get("users")))),
          entry(
              "issueTokens",
              (api, b) ->
                  api.admin()
                      .createTokens(
                          texts(b.get("user_ids")),
                          Duration.ofSeconds(b.get("expires_in").longValue()))),
          entry(
              "createRooms",
              (api, b) -> {
                List<NewRoom> rooms = new ArrayList<>();
                b.get("rooms").forEach(wanted -> rooms.add(room(wanted)));
                return api.admin().createRooms(rooms);
              }),
          entry(
              "sendEvents",
              (api, b) -> {
                List<NewEvent> events = new ArrayList<>();
                for (JsonNode one : b.get("events")) {
                  String data = one.get("data").toString();
                  NewEvent event = NewEvent.of(text(one, "room_id"), text(one, "name"), data);
                  events.add(one.has("keep") ? event.kept() : event);
                }
                return withoutResult(() -> api.admin().sendEvents(events));
              }));

  private ExampleCalls() {}

  private static Map<String, @Nullable String> configValues(JsonNode body) {
    Map<String, @Nullable String> values = new HashMap<>();
    body.get("values")
        .properties()
        .forEach(field -> values.put(field.getKey(), field.getValue().textValue()));
    return values;
  }

  private static @Nullable Object changeSettings(AdminApi admin, JsonNode body) {
    if (body.has("blocked_words")) {
      admin.setBlockedWords(texts(body.get("blocked_words")));
    } else if (body.has("link_previews")) {
      admin.setLinkPreviews(true);
    } else if (body.has("offline_storage")) {
      admin.setOfflineStorage(false);
    } else if (body.has("audit_retention_days")) {
      admin.setAuditRetentionDays(body.get("audit_retention_days").intValue());
    } else if (body.has("meeting_url_template")) {
      admin.setMeetingUrlTemplate(text(body, "meeting_url_template"));
    } else {
      return admin.changeSettings(WireJson.read(body, SettingsChange.class));
    }
    return null;
  }

  private static JoinedCall joinCall(CallApi calls, JsonNode body) {
    String session = text(body, "session_id");
    if (body.has("call_id")) {
      return calls.join("5", session, text(body, "call_id"));
    }
    return body.has("meeting") ? calls.startMeeting("5", session) : calls.startOrJoin("5", session);
  }

  static List<Button> buttons(JsonNode body) {
    List<Button> buttons = new ArrayList<>();
    body.get("buttons")
        .forEach(
            one ->
                buttons.add(new Button(text(one, "id"), text(one, "label"), orNull(one, "style"))));
    return buttons;
  }

  static @Nullable Object withoutResult(Runnable call) {
    call.run();
    return null;
  }

  static String text(JsonNode body, String name) {
    return body.required(name).textValue();
  }

  private static @Nullable String orNull(JsonNode body, String name) {
    return body.path(name).textValue();
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(text -> texts.add(text.textValue()));
    return texts;
  }

  private static NewRoom room(JsonNode wanted) {
    RoomType type = RoomType.valueOf(text(wanted, "room_type").toUpperCase(Locale.ROOT));
    return new NewRoom(
        type,
        orNull(wanted, "name"),
        texts(wanted.path("member_ids")),
        orNull(wanted, "external_id"));
  }

  private static NotificationSettings notifications(JsonNode body) {
    JsonNode quiet = body.required("quiet_hours");
    List<Integer> days = new ArrayList<>();
    quiet.path("days").forEach(day -> days.add(day.intValue()));
    return new NotificationSettings(
        text(body, "level"),
        new NotificationSettings.QuietHours(
            text(quiet, "from"), text(quiet, "to"), text(quiet, "time_zone"), days));
  }

  private static List<NewUser> users(JsonNode list) {
    return list.valueStream()
        .map(
            user ->
                new NewUser(
                    text(user, "username"),
                    orNull(user, "display_name"),
                    orNull(user, "external_id")))
        .toList();
  }
}
