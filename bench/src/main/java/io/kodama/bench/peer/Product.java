package io.kodama.bench.peer;

import java.net.URI;

/** A product in one configuration. */
enum Product {
  KODAMA("Kodama"),
  CENTRIFUGO_POSTGRES("Centrifugo with PostgreSQL"),
  CENTRIFUGO_MEMORY("Centrifugo in memory"),
  SYNAPSE("Synapse"),
  NATS("NATS");

  final String title;

  Product(String title) {
    this.title = title;
  }

  Driver driver(URI url, String secret) {
    return switch (this) {
      case KODAMA -> new KodamaDriver(url, secret);
      case CENTRIFUGO_POSTGRES, CENTRIFUGO_MEMORY -> new CentrifugoDriver(url, secret);
      case SYNAPSE -> new SynapseDriver(url, secret);
      case NATS -> new NatsDriver(url);
    };
  }

  /** Returns whether the product offers what a row measures, with a comparable durability. */
  boolean runs(Row row) {
    return this == KODAMA
        || switch (row) {
          case HISTORY, MESSAGES -> this == CENTRIFUGO_POSTGRES || this == SYNAPSE;
          case SEARCH -> this == SYNAPSE;
          case SMALL_ROOMS, LARGE_ROOM, MEMORY -> this == CENTRIFUGO_MEMORY || this == NATS;
          case RECONNECTS -> this != SYNAPSE;
        };
  }
}
