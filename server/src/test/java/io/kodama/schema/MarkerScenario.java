package io.kodama.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.UserId;
import io.kodama.releases.ExternalServices;
import io.kodama.releases.PlainApiClient;
import io.kodama.releases.PlainApiClient.Response;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.imageio.ImageIO;

/**
 * Uses every feature with a marker word in every text. {@link ErasureIT} names each table that is
 * missing here.
 */
record MarkerScenario(
    ScenarioUser admin,
    ScenarioUser user,
    String room,
    String marker,
    ExternalServices services,
    Catalog catalog) {

  private static final String PROOF = "{'password':'" + ScenarioUser.PASSWORD + "'}";

  private static final AtomicInteger WORDS = new AtomicInteger(1000);

  /** Returns the marker with a new number, so that one text cannot stand in for another. */
  String word() {
    return marker + WORDS.incrementAndGet();
  }

  /** Sends messages with every property to the empty room, and returns their paths. */
  List<String> sendMessages() {
    String first =
        user.post(
            room,
            "'content':'@root %s draft','file_ids':['%s']",
            word(),
            user.uploadFile(room, word()));
    user.call("PATCH " + first, "{'content':'@root %s'}", word());
    user.call("PUT " + first + "/reactions/" + word());
    user.call(
        "PUT /saved/" + user.call("GET " + first).text("message_id"),
        "{'remind_at':'%s'}",
        tomorrow());
    admin.call("PUT " + first + "/pin");
    String poll = user.post(room, "'content':'Lunch?','poll':{'options':['%s','No']}", word());
    user.call("PUT " + poll + "/vote", "{'options':[0]}");
    String link =
        user.post(room, "'content':'%s?%s'", services.receiver(ExternalServices.PAGE), word());
    awaitRow("link_images WHERE room_id = " + room);
    return List.of(
        first,
        poll,
        link,
        user.post(room, "'content':'%s','thread_seq':1,'quote_seq':1,'confirm':true", word()),
        user.post(room, "'content':'Offer','data':{'item':'%s'}", word()),
        user.post(room, "'content':'FYI','forward':{'room_id':'%s','seq':1}", room));
  }

  void leaveUnsentContent() {
    user.call(
        "POST /scheduled",
        "{'room_id':'%s','client_id':'%s','send_at':'%s','content':'%s','file_ids':['%s']}",
        room,
        UUID.randomUUID(),
        tomorrow(),
        word(),
        user.uploadFile(room, word()));
    user.uploadFile(room, word());
    user.startUpload(room, word(), 1);
  }

  /** Replaces the texts that have no history of their own. */
  void rewriteTexts() {
    admin.call("PATCH /rooms/" + room, "{'name':'%s','topic':'%s'}", word(), word());
    user.call("PATCH " + firstScheduledMessage(), "{'content':'%s'}", word());
    user.call("PATCH /users/me", "{'status':{'text':'%s'}}", word());
    admin.call("PATCH /admin/rooms/" + room, "{'data':{'order':'%s'}}", word());
    admin.call("PATCH /admin/users/" + user.id(), "{'data':{'plan':'%s'}}", word());
    catalog.execute("UPDATE agent_threads SET title = '" + word() + "'");
  }

  String firstScheduledMessage() {
    return "/scheduled/" + user.call("GET /scheduled").body().findPath("scheduled_id").asText();
  }

  void reportFirstMessage() {
    admin.call("POST /rooms/" + room + "/messages/1/report", "{'reason':'Spam'}");
  }

  /** Uses all other features, and creates one more marked account of each kind. */
  void useAccount() throws Exception {
    editProfile();
    addSignInMethods();
    authorizeAssistant();
    invite();
    takePart();
    call();
    addIntegrations();
    provisionAccounts();
    queueNotifications();
    admin.call("GET /admin/usage");
  }

  private void editProfile() throws IOException {
    admin.call(
        "PATCH /admin/users/" + user.id(),
        "{'display_name':'Dr. %1$s','email':'%1$s@example.com'}",
        marker);
    user.call("PATCH /users/me", "{'reading':'%s','status':{'text':'%s'}}", marker, word());
    user.call(
        "PATCH /users/me",
        "{'job_title':'%s','department':'%s','phone':'%s'}",
        word(),
        word(),
        word());
    user.call(
        "PATCH /users/me",
        "{'job_title':'%s','department':'%s','phone':'%s'}",
        word(),
        word(),
        word());
    user.call("PATCH /users/me", "{'username':'was-%s'}", marker);
    user.call("PATCH /users/me", "{'username':'%s'}", marker);
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB), "png", png);
    user.upload("PUT /users/me/picture", png.toByteArray());
    user.upload("PUT /emoji/square", png.toByteArray());
    user.call(
        "PUT /users/me/sidebar",
        "{'rev':0,'favorites':[],'sections':[{'name':'%s','room_ids':['%s'],'collapsed':false}]}",
        word(),
        room);
    user.call(
        "PUT /drafts",
        "{'room_id':'%1$s','rev':0,'content':'%2$s','device_id':'%2$s','write_seq':1}",
        room,
        word());
    user.call("PUT /sync", "{'device_id':'%s','cursors':{'%s':1}}", marker, room);
    user.call("PUT /devices/" + marker + "/push", "{'kind':'log'}");
    user.call("PUT /users/me/notifications", "{'level':'all'}");
    user.call("PUT /rooms/" + room + "/notifications", "{'level':'all'}");
    user.call("PUT /users/me/notifications/keywords", "{'keywords':['%s']}", word());
    user.call("PATCH /users/me/notifications/email", "{'language':'ja'}");
    user.call("PUT /users/me/locale", "{'language':'ja','time_zone':'Asia/Tokyo'}");
  }

  private void addSignInMethods() {
    user.api()
        .call(
            "POST",
            "/auth/login",
            null,
            Map.of("username", marker, "password", "a mistyped password"));
    user.call(
        "POST /auth/identities",
        "{'identity':'%s','password':'%s'}",
        services.identity(user.api(), marker),
        ScenarioUser.PASSWORD);
    admin.call(
        "POST /admin/users/" + user.id() + "/identities",
        "{'provider_id':'company','subject':'other %s'}",
        marker);
    admin.call("POST /admin/tokens", "{'user_ids':['%s'],'expires_in':86400}", user.id());
    Response options = user.call("POST /auth/passkeys/new", PROOF);
    String credential =
        new FakeAuthenticator()
            .createCredential(options.text("options"), ExternalServices.PUBLIC_URL);
    user.api()
        .call(
            "POST",
            "/auth/passkeys",
            user.token(),
            Map.of("ticket", options.text("ticket"), "credential", credential))
        .requireSuccess();
    user.call("POST /auth/qr-code", PROOF);
    Response setup = user.call("POST /auth/two-factor", PROOF);
    user.call(
        "PUT /auth/two-factor",
        "{'ticket':'%s','code':'%s'}",
        setup.text("ticket"),
        new AuthenticatorApp(setup.text("secret")).code(Instant.now(), 0));
  }

  /** The challenge and the verifier are the example of RFC 7636. */
  private void authorizeAssistant() {
    user.call("POST /auth/assistants", "{'name':'%s'}", word());
    String redirect = services.receiver("/callback");
    String client =
        "redirect_uri=%s&client_id=%s"
            .formatted(
                redirect,
                user.call(
                        "POST /oauth/register",
                        "{'client_name':'Assistant','redirect_uris':['%s'],'token_endpoint_auth_method':'none'}",
                        redirect)
                    .text("client_id"));
    String page =
        user.api()
            .call(
                "GET",
                "/oauth/authorize?response_type=code&code_challenge_method=S256&code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&"
                    + client,
                null,
                null)
            .headers()
            .firstValue("Location")
            .orElseThrow();
    String code =
        user.call(page.replaceFirst(".*/authorize/", "POST /auth/consents/"), "{'scope':'write'}")
            .text("redirect_url")
            .replaceFirst(".*[?&]code=([^&]+).*", "$1");
    String form =
        "grant_type=authorization_code&code_verifier=dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk&code="
            + code
            + "&"
            + client;
    user.api()
        .send(
            "POST",
            "/oauth/token",
            null,
            form.getBytes(UTF_8),
            Map.of("Content-Type", "application/x-www-form-urlencoded"))
        .requireSuccess();
  }

  private void invite() {
    services.stopMail();
    user.call(
        "PUT /users/me/email",
        "{'email':'%s@new.example.com','password':'%s'}",
        marker,
        ScenarioUser.PASSWORD);
    admin.call("POST /invites/emails", "{'emails':['%s@scim.example.com']}", marker);
    user.call("POST /invites/emails", "{'emails':['friend@example.com']}");
    user.api().call("POST", "/auth/forgotten", null, Map.of("name", marker)).requireSuccess();
    awaitRow("letters WHERE kind = 'reset' AND user_id = " + user.id());
  }

  /** Treats the first thread as long and large, which would take 32 replies and 17 followers. */
  private void fillLargeThread() {
    catalog.execute("SELECT pack_replies(%s, 1)".formatted(room));
    catalog.execute("INSERT INTO large_threads VALUES (%s, 1, '{%s}')".formatted(room, user.id()));
  }

  private void takePart() {
    String other =
        admin.call("POST /rooms", "{'room_type':'channel','name':'Slow'}").text("room_id");
    // Archived, so that the scenario's later accounts do not join it.
    String welcome =
        admin.call("POST /rooms", "{'room_type':'channel','name':'Welcome'}").text("room_id");
    admin.call("PUT /admin/default-channels", "{'room_ids':['%s']}", welcome);
    admin.call("PATCH /rooms/" + welcome, "{'archived':true}");
    admin.call("PATCH /rooms/" + other, "{'slow_mode_s':60}");
    user.call(
        "POST /invites/"
            + admin.call("POST /invites", "{'room_ids':['%s']}", other).text("code")
            + "/accept");
    user.post(other, "'content':'%s'", word());
    fillLargeThread();
    String poll = admin.post(other, "'content':'Picnic?','poll':{'options':['Yes','No']}");
    user.call("PUT " + poll + "/vote", "{'options':[0]}");
    user.call("PUT " + poll + "/reactions/" + word());
    user.call("PUT " + poll + "/reactions/no" + marker);
    user.call("DELETE " + poll + "/reactions/no" + marker);
    user.call("POST " + poll + "/report", "{'reason':'%s'}", word());
    user.call(
        "PUT "
            + admin.post(other, "'content':'Why?','poll':{'options':['A','B'],'anonymous':true}")
            + "/vote",
        "{'options':[1]}");
    user.call("PUT " + admin.post(other, "'content':'Rules','confirm':true") + "/confirmation");
    admin.call("PUT /rooms/" + other + "/bans/" + user.id(), "{}");
    admin.call("PATCH /rooms/" + other, "{'name':'Renamed'}");
    String group =
        admin
            .call("POST /admin/groups", "{'handle':'team','name':'Team','room_ids':['%s']}", room)
            .text("group_id");
    admin.call("PUT /admin/groups/" + group + "/members/" + user.id());
    awaitRow("group_room_grants");
    ScenarioUser stranger = ScenarioUser.register(user.api(), "stranger");
    user.call("PUT /blocks/" + stranger.id());
    stranger.call("PUT /blocks/" + user.id());
  }

  private void call() throws Exception {
    try (RawConnection connection = RawConnection.open(user.api().server())) {
      connection.sendText(
          "{'type':'hello','token':'%s','device_id':'%s','features':['calls']}"
              .formatted(user.token(), marker)
              .replace('\'', '"'));
      String session =
          connection.await(ServerFrame.Welcome.class, Duration.ofMinutes(1)).sessionId();
      String call = "POST /rooms/" + user.createRoom(admin) + "/call";
      user.call(call, "{'session_id':'%s'}", session);
      user.call(call + "/leave", "{'session_id':'%s'}", session);
      awaitRow("message_changes WHERE extras -> 'call' IS NOT NULL");
    }
  }

  private void addIntegrations() {
    String own = user.createRoom(admin);
    String path = "/rooms/" + own;
    user.call("POST " + path + "/outgoing-webhooks", "{'url':'%s'}", services.receiver("/events"));
    String webhook =
        PlainApiClient.path(user.call("POST " + path + "/webhooks", "{'name':'CI'}").text("url"));
    user.api()
        .call("POST", webhook, null, Map.of("text", marker, "username", "hook " + marker))
        .requireSuccess();
    Response created =
        admin.call(
            "POST /admin/bots",
            "{'username':'bot-%1$s','display_name':'%1$s','protocol':'slack','rights':['read','write','rooms'],'commands':[{'name':'%1$s'}]}",
            marker);
    ScenarioUser bot = new ScenarioUser(user.api(), created.text("user_id"), created.text("token"));
    user.call("PUT " + path + "/members/" + bot.id(), "{'role':'member'}");
    bot.post(own, "'content':'Deploy?','buttons':[{'id':'yes','label':'%s'}]", word());
    bot.call("POST /slack/api/dialog.open", "{}");
    bot.call(
        "POST /slack/api/views.publish",
        "{'user_id':'%s','view':{'type':'home','blocks':[{'type':'section','text':{'type':'mrkdwn','text':'%s'}}]}}",
        SlackIds.user(UserId.parse(user.id()).orElseThrow()),
        marker);
    String channel =
        bot.call("POST /slack/api/conversations.create", "{'name':'alerts'}")
            .body()
            .requiredAt("/channel/id")
            .asText();
    String image =
        "{'type':'image','alt_text':'Chart','image_url':'%s'}"
            .formatted(services.receiver("/chart"));
    String ts =
        bot.call(
                "POST /slack/api/chat.postMessage",
                "{'channel':'%s','blocks':[%s]}",
                channel,
                image)
            .text("ts");
    bot.call(
            "POST /slack/api/chat.scheduleMessage",
            "{'channel':'%s','post_at':%d,'text':'Later','blocks':[{'type':'divider','block_id':'%s'}]}",
            channel,
            tomorrow().getEpochSecond(),
            word())
        .text("scheduled_message_id");
    bot.call(
        "POST /slack/api/agents.sessions.rename",
        "{'channel_id':'%s','thread_ts':'%s','title':'%s'}",
        channel,
        ts,
        word());
    bot.call(
        "POST /slack/api/chat.postMessage",
        "{'channel':'%s','blocks':[{'type':'section','text':{'type':'mrkdwn','text':'%s'}}]}",
        channel,
        word());
  }

  private void provisionAccounts() throws Exception {
    admin.call("PATCH /admin/users/" + user.id(), "{'data':{'plan':'%s'}}", word());
    admin.call(
        "POST /admin/users", "{'users':[{'username':'crm-%1$s','external_id':'%1$s'}]}", marker);
    new ScenarioUser(admin.api(), "", ErasureIT.API_KEY)
        .call(
            "POST /scim/v2/Users",
            "{'schemas':['urn:ietf:params:scim:schemas:core:2.0:User'],'userName':'%1$s@scim.example.com','externalId':'%1$s','emails':[{'value':'%1$s@scim.example.com'}]}",
            marker);
    services.addDirectoryUser("ldap-" + marker);
    admin.call("POST /admin/ldap/sync", "{'dry_run':false}");
    awaitRow("ldap_sync WHERE last_sync::jsonb ->> 'state' = 'done'");
    importAccount();
  }

  void importAccount() {
    String file =
        """
        {"type":"version","version":1}
        {"type":"team","team":{"name":"a","display_name":"Alder"}}
        {"type":"user","user":{"username":"old-%1$s"}}
        {"type":"user","user":{"username":"yuzu"}}
        {"type":"direct_channel","direct_channel":{"members":["old-%1$s","yuzu"]}}
        {"type":"direct_post","direct_post":{"channel_members":["old-%1$s","yuzu"],"user":"old-%1$s","message":"%1$s","create_at":1777600000000}}
        """
            .formatted(marker);
    awaitRow(
        "import_runs WHERE state = 'done' AND run_id = "
            + admin
                .upload("POST /admin/imports?name=team.jsonl", file.getBytes(UTF_8))
                .text("import_id"));
  }

  /** Only jobs write these rows, at times that a test cannot choose. */
  private void queueNotifications() {
    catalog.execute(
        """
        INSERT INTO push_notices (user_id, room_id, device_id, newest_seq, since, due_at) VALUES (%1$s, %2$s, 'old %3$s', 1, now(), '%4$s');
        INSERT INTO push_log VALUES (%1$s, %2$s, 'old %3$s', '[]', now());
        INSERT INTO direct_pushes (user_id, device_id, created_at, due_at) VALUES (%1$s, '%3$s', now(), '%4$s');
        INSERT INTO missed_messages (user_id, room_id, after_seq, to_seq, not_before, due_at) VALUES (%1$s, %2$s, 0, 1, now(), '%4$s');
        INSERT INTO health_notifications (user_id, is_email, subject, body, is_disk_full, created_at, due_at)
        VALUES (%1$s, true, '', '', false, now(), '%4$s')"""
            .formatted(user.id(), room, marker, tomorrow()));
  }

  private void awaitRow(String from) {
    await(from).until(() -> !catalog.rows("SELECT FROM " + from).isEmpty());
  }

  private static Instant tomorrow() {
    return Instant.now().plus(Duration.ofDays(1));
  }
}
