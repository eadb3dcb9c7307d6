package io.kodama.bench.peer;

import io.kodama.bench.wire.HttpReply;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the users and the unencrypted rooms of a Synapse homeserver.
 *
 * @param adminToken the access token of a server administrator
 */
record SynapseDriver(URI server, String adminToken) implements Driver.Messages {

  @Override
  public Chat openChat(List<Chat.Inbox> inboxes) throws IOException {
    List<String> tokens = new ArrayList<>();
    List<String> rooms = new ArrayList<>();
    try (JsonApi admin = new JsonApi(server, adminToken)) {
      String adminId = field(admin.get(SynapseChat.CLIENT + "/account/whoami"), "user_id");
      String name = Driver.uniqueName();
      for (int user = 0; user < inboxes.size(); user++) {
        String id = "@" + name + "-" + user + adminId.substring(adminId.indexOf(':'));
        admin.send("PUT", "/_synapse/admin/v2/users/" + id, "{}");
        tokens.add(
            field(
                admin.send("POST", "/_synapse/admin/v1/users/" + id + "/login", "{}"),
                "access_token"));
        if (user % 2 == 1) {
          rooms.add(createRoom(tokens.get(user - 1), id, tokens.get(user)));
        }
      }
    }
    return new SynapseChat(server, tokens, rooms, inboxes);
  }

  private String createRoom(String ownerToken, String memberId, String memberToken)
      throws IOException {
    try (JsonApi owner = new JsonApi(server, ownerToken);
        JsonApi member = new JsonApi(server, memberToken)) {
      String room =
          field(
              owner.send(
                  "POST",
                  SynapseChat.CLIENT + "/createRoom",
                  "{\"preset\":\"private_chat\",\"invite\":[\"" + memberId + "\"]}"),
              "room_id");
      member.send("POST", SynapseChat.CLIENT + "/rooms/" + room + "/join", "{}");
      return room;
    }
  }

  private static String field(HttpReply reply, String name) {
    return reply.json().required(name).asText();
  }
}
