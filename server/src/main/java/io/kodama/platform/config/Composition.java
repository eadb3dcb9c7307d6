package io.kodama.platform.config;

/** The deployment mode. */
public enum Composition {
  /** All roles in one process, with an embedded PostgreSQL and no external services. */
  EMBEDDED,
  /** Roles in separate processes, using RabbitMQ, Redis and an external PostgreSQL. */
  CLUSTER
}
