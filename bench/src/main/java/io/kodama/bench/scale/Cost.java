package io.kodama.bench.scale;

/** What is counted for a process or a service. */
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
