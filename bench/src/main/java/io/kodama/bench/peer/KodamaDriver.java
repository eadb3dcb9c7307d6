package io.kodama.bench.peer;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.bench.live.ClientConnections;
import io.kodama.bench.live.LiveClientGroup;
import io.kodama.bench.live.LiveClientGroups;
import io.kodama.bench.live.LiveClientGroups.Topology;
import io.kodama.bench.load.Population;
import io.kodama.bench.target.Provisioner;
import io.kodama.bench.target.Provisioner.Account;
import io.kodama.bench.wire.HttpReply;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Drives Kodama over its WebSocket protocol and its HTTP API. */
record KodamaDriver(URI server, String apiKey)
    implements Driver.Messages, Driver.Events, Driver.Connections {

  private record Team(List<String> tokens, List<String> rooms) {}

  private Team createTeam(int users, List<int[]> rooms) {
    Provisioner api = Provisioner.at(server, apiKey);
    String name = Driver.uniqueName();
    List<Account> accounts = api.createUsers(name, users);
    return new Team(
        accounts.stream().map(Account::accessToken).toList(),
        Population.createRooms(api, name, rooms, accounts));
  }

  private ClientConnections connect(Team team, List<Chat.Inbox> inboxes) {
    return new ClientConnections(
        THREADS,
        List.of(server),
        true,
        IntStream.range(0, inboxes.size())
            .mapToObj(i -> new KodamaChatProtocol(team.tokens.get(i), inboxes.get(i)))
            .toList());
  }

  @Override
  public Supplier<LiveClientGroup> prepareWatchers(Topology topology) {
    Team team = createTeam(topology.clients(), topology.members());
    return () -> LiveClientGroups.kodama(THREADS, server, topology, team.tokens, team.rooms);
  }

  @Override
  public Supplier<ClientConnections> prepareConnections(Topology topology) {
    Team team = createTeam(topology.clients(), topology.members());
    return () -> connect(team, Collections.nCopies(topology.clients(), Chat.Inbox.NONE));
  }

  @Override
  public Chat openChat(List<Chat.Inbox> inboxes) {
    Team team = createTeam(inboxes.size(), Population.Plan.pairs(inboxes.size()));
    return new KodamaChat(
        team,
        connect(team, inboxes),
        team.tokens.stream().map(token -> new JsonApi(server, token)).toList());
  }

  private record KodamaChat(Team team, ClientConnections connections, List<JsonApi> apis)
      implements Chat.Searchable {

    @Override
    public EventLoop loop(int user) {
      return connections.get(user).loop();
    }

    @Override
    public void send(int user, String text) {
      connections.get(user).sendText(KodamaChatProtocol.sendFrame(team.rooms.get(user / 2), text));
    }

    @Override
    public Supplier<Page> readHistory(int user, @Nullable String cursor, int limit)
        throws IOException {
      String before = cursor == null ? "" : "&before_seq=" + cursor;
      HttpReply reply =
          apis.get(user)
              .get(
                  "/api/v1/rooms/"
                      + team.rooms.get(user / 2)
                      + "/messages?limit="
                      + limit
                      + before);
      return () -> {
        JsonNode messages = reply.json().path("messages");
        long oldest =
            messages
                .valueStream()
                .mapToLong(message -> message.path("seq").asLong())
                .min()
                .orElse(0);
        return new Page(JsonApi.texts(messages, "/content"), String.valueOf(oldest));
      };
    }

    @Override
    public Supplier<List<String>> search(int user, String word, int limit) throws IOException {
      HttpReply reply = apis.get(user).get("/api/v1/search?q=" + word + "&limit=" + limit);
      return () -> JsonApi.texts(reply.json().path("messages"), "/content");
    }

    @Override
    public void close() {
      connections.close();
      apis.forEach(JsonApi::close);
    }
  }
}
