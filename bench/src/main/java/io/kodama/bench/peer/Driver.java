package io.kodama.bench.peer;

import io.kodama.bench.live.ClientConnections;
import io.kodama.bench.live.LiveClientGroup;
import io.kodama.bench.live.LiveClientGroups.Topology;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Translates the generator's operations into one product's public protocol. A driver implements
 * those of the nested interfaces that its product supports. Each call creates new users and rooms.
 */
interface Driver {

  /** The generator's event loops. With fewer, it would limit the live events. */
  int THREADS = Runtime.getRuntime().availableProcessors();

  /** Returns a prefix for the names of users and rooms that no earlier run has used. */
  static String uniqueName() {
    return "b" + UUID.randomUUID().toString().substring(0, 8);
  }

  /** Stored messages. */
  interface Messages extends Driver {

    /** Connects one user for each inbox. Users 0 and 1 share a room, as do 2 and 3, and so on. */
    Chat openChat(List<Chat.Inbox> inboxes) throws IOException;
  }

  /** Live events, which are not stored. */
  interface Events extends Driver {

    /** Returns a function that connects all watchers. */
    Supplier<LiveClientGroup> prepareWatchers(Topology topology);
  }

  /** Persistent connections. */
  interface Connections extends Driver {

    /** Returns a function that connects all users, and subscribes them to their rooms. */
    Supplier<ClientConnections> prepareConnections(Topology topology);
  }
}
