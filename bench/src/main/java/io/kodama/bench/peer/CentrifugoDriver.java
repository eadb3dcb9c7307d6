package io.kodama.bench.peer;

import io.kodama.bench.live.ClientConnections;
import io.kodama.bench.live.LiveClientGroup;
import io.kodama.bench.live.LiveClientGroups.Topology;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Drives Centrifugo without an application backend. A room is a channel without a namespace, and a
 * user is a signed token that lists the user's channels.
 *
 * @param secret the HMAC key for connection tokens
 */
record CentrifugoDriver(URI server, String secret)
    implements Driver.Messages, Driver.Events, Driver.Connections {

  private static final int REPLY_TIMEOUT_SECONDS = 30;

  @Override
  public Supplier<LiveClientGroup> prepareWatchers(Topology topology) {
    String name = Driver.uniqueName();
    return () ->
        new LiveClientGroup(
            THREADS,
            List.of(server),
            false,
            topology.clients(),
            user -> protocol(name, user, null, topology.roomsOf(user)),
            topology.rooms(),
            topology.watchers());
  }

  @Override
  public Supplier<ClientConnections> prepareConnections(Topology topology) {
    Supplier<LiveClientGroup> watchers = prepareWatchers(topology);
    return () -> watchers.get().connections();
  }

  @Override
  public Chat openChat(List<Chat.Inbox> inboxes) {
    String name = Driver.uniqueName();
    List<CentrifugoProtocol> protocols =
        IntStream.range(0, inboxes.size())
            .mapToObj(user -> protocol(name, user, inboxes.get(user), user / 2))
            .toList();
    return new CentrifugoChat(
        protocols, new ClientConnections(THREADS, List.of(server), false, protocols));
  }

  private CentrifugoProtocol protocol(
      String name, int user, Chat.@Nullable Inbox inbox, int... rooms) {
    IntFunction<String> channels = room -> name + "-" + room;
    String claims =
        IntStream.of(rooms)
            .mapToObj(channels)
            .collect(
                Collectors.joining("\",\"", "{\"sub\":\"" + user + "\",\"channels\":[\"", "\"]}"));
    return new CentrifugoProtocol(token(claims), channels, inbox);
  }

  /** Returns a JSON Web Token that is signed with HS256. */
  String token(String claims) {
    String content =
        base64(utf8("{\"alg\":\"HS256\",\"typ\":\"JWT\"}")) + "." + base64(utf8(claims));
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(utf8(secret), mac.getAlgorithm()));
      return content + "." + base64(mac.doFinal(utf8(content)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Failed to sign a token", e);
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private record CentrifugoChat(List<CentrifugoProtocol> protocols, ClientConnections connections)
      implements Chat {

    @Override
    public EventLoop loop(int user) {
      return connections.get(user).loop();
    }

    @Override
    public void send(int user, String text) {
      connections
          .get(user)
          .sendFrame(out -> protocols.get(user).encodePublish(user / 2, text, out));
    }

    @Override
    public Supplier<Page> readHistory(int user, @Nullable String cursor, int limit) {
      ByteBuf reply =
          protocols
              .get(user)
              .requestHistory(connections.get(user), user / 2, cursor, limit)
              .orTimeout(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .join();
      return () -> CentrifugoProtocol.parsePage(reply);
    }

    @Override
    public void close() {
      connections.close();
    }
  }
}
