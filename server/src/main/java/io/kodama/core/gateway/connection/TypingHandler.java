package io.kodama.core.gateway.connection;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.gateway.connection.ConnectionState.Identity;
import io.kodama.core.gateway.rooms.ArchivedRooms;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.RoomFacts;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.core.rules.SendingRules;
import io.kodama.model.RoomId;
import java.util.List;

/** Forwards typing indicators. They are ephemeral, so a failure to publish one is ignored. */
public record TypingHandler(Delivery delivery, SendingRules rules, ArchivedRooms archive) {
  /** Runs on the event loop. */
  void typing(GatewayConnection connection, Identity identity, ClientFrame.Typing typing) {
    RoomId room = typing.roomId().orElse(null);
    if (room == null || !connection.isMember(room)) {
      connection.reject(typing, ErrorCode.NOT_MEMBER, "You are not a member of this room.", null);
      return;
    }
    RoomFacts facts = rules.factsForSending(room, identity.userId(), archive.contains(room), false);
    if (RoomPolicy.allows(new RoomAction.Typing(), facts)) {
      delivery.publishActivity(
          List.of(new RoomSignal.Typing(room, identity.userId(), typing.isTyping())));
    }
  }
}
