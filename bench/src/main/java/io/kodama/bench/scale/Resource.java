package io.kodama.bench.scale;

import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** A cost of all processes of one kind. */
enum Resource {
  GATEWAY_CPU("gateway", Cost.CPU, "gateway CPU ms"),
  API_CPU("api", Cost.CPU, "API CPU ms"),
  WORKER_CPU("worker", Cost.CPU, "worker CPU ms"),
  POSTGRES_CPU("postgres", Cost.CPU, "PostgreSQL CPU ms"),
  STATEMENTS("postgres", Cost.STATEMENTS, "statements"),
  BUFFERS("postgres", Cost.BUFFERS, "buffers"),
  REDIS_CPU("redis", Cost.CPU, "Redis CPU ms"),
  REDIS_COMMANDS("redis", Cost.REDIS_COMMANDS, "Redis commands"),
  REDIS_BYTES("redis", Cost.REDIS_BYTES, "Redis bytes"),
  RABBIT_CPU("rabbit", Cost.CPU, "RabbitMQ CPU ms"),
  RABBIT_BYTES("rabbit", Cost.RABBIT_BYTES, "RabbitMQ bytes");

  final String kind;
  final Cost cost;
  final String label;

  Resource(String kind, Cost cost, String label) {
    this.kind = kind;
    this.cost = cost;
    this.label = label;
  }

  /** Sums a value over the CPU time of all components. */
  static double totalCpu(ToDoubleFunction<Resource> value) {
    return Stream.of(values())
        .filter(resource -> resource.cost == Cost.CPU)
        .mapToDouble(value)
        .sum();
  }
}
