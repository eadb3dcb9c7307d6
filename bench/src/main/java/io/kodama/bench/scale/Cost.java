package io.kodama.bench.scale;

/** A measured cost of a process or a service. */
enum Cost {
  /** Without JIT compilation. */
  CPU("CPU ms"),
  JIT("JIT ms"),
  STATEMENTS("statements"),
  BUFFERS("buffers"),
  REDIS_COMMANDS("Redis commands"),
  REDIS_BYTES("Redis bytes"),
  RABBIT_BYTES("RabbitMQ bytes");

  final String label;

  Cost(String label) {
    this.label = label;
  }
}
