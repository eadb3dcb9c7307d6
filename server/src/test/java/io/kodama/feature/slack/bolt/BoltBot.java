package io.kodama.feature.slack.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.slack.api.Slack;
import com.slack.api.SlackConfig;
import com.slack.api.bolt.App;
import com.slack.api.bolt.AppConfig;
import com.slack.api.bolt.request.RequestHeaders;
import com.slack.api.bolt.response.Response;
import com.slack.api.bolt.socket_mode.SocketModeApp;
import com.slack.api.bolt.util.SlackRequestParser;
import com.slack.api.methods.MethodsClient;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.local.ClusterComponent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** A bot account that runs {@link DeployApp} with Bolt for Java. */
final class BoltBot {

  enum Transport {
    HTTP,
    SOCKET_MODE
  }

  private final Transport transport;
  private final int port = ClusterComponent.freePort();
  private final TestResponse account;
  private final App app;
  private AutoCloseable receiver = () -> {};

  /** Creates the account. The bot receives nothing until it is started. */
  BoltBot(URI server, String adminToken, Transport transport) {
    this.transport = transport;
    Map<String, Object> bot = new HashMap<>();
    bot.put("username", "bolt" + UUID.randomUUID().toString().substring(0, 8));
    bot.put("display_name", "Bolt");
    bot.put("protocol", "slack");
    bot.put("rights", List.of("read", "write", "users", "rooms"));
    bot.put("commands", List.of(Map.of("name", "deploy"), Map.of("name", "incident")));
    if (transport == Transport.HTTP) {
      bot.put("url", "http://127.0.0.1:" + port + "/slack/events");
    }
    account = new ValidatingApiClient(server).call(adminToken, "POST", "/admin/bots", bot);

    SlackConfig config = new SlackConfig();
    config.setMethodsEndpointUrlPrefix(server.resolve("/slack/api/").toString());
    app =
        DeployApp.create(
            AppConfig.builder()
                .slack(Slack.getInstance(config))
                .singleTeamBotToken("xoxb-" + account.text("token"))
                .signingSecret(account.json().path("secret").textValue())
                .build());
    IncidentForm.register(app);
  }

  String userId() {
    return account.text("user_id");
  }

  String username() {
    return account.text("username");
  }

  MethodsClient client() {
    return app.slack().methods(app.config().getSingleTeamBotToken());
  }

  void start() throws Exception {
    receiver = transport == Transport.HTTP ? listen() : connect();
  }

  void stop() throws Exception {
    receiver.close();
    app.stop();
    app.executorService().shutdownNow();
    app.slack().close();
  }

  private AutoCloseable connect() throws Exception {
    SocketModeApp socket = new SocketModeApp("xapp-" + account.text("token"), app);
    socket.startAsync();
    return socket.getClient();
  }

  private AutoCloseable listen() throws IOException {
    app.start();
    HttpServer http =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    http.createContext("/slack/events", this::handle);
    http.start();
    return () -> http.stop(0);
  }

  /** Passes a request to Bolt, which parses it and verifies its signature. */
  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      SlackRequestParser.HttpRequest request =
          SlackRequestParser.HttpRequest.builder()
              .requestUri(exchange.getRequestURI().getPath())
              .headers(new RequestHeaders(exchange.getRequestHeaders()))
              .requestBody(new String(exchange.getRequestBody().readAllBytes(), UTF_8))
              .build();
      Response response = app.run(new SlackRequestParser(app.config()).parse(request));
      byte[] body = Objects.requireNonNullElse(response.getBody(), "").getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", response.getContentType());
      exchange.sendResponseHeaders(response.getStatusCode(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    } catch (Exception e) {
      throw new IOException(e);
    }
  }
}
