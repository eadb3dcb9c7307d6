package io.kodama.core.presence.redis;

import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * What the sessions of one process hang on. Never taken twice: a process that lost its lease, or
 * doubts what hangs on it, takes a fresh one.
 *
 * @param id unique, hexadecimal
 * @param taken completes when it is known to Redis, exceptionally when that failed
 */
record Lease(String id, CompletableFuture<Void> taken) {

  static Lease fresh() {
    return new Lease(
        HexFormat.of().toHexDigits(RandomGenerator.getDefault().nextLong()),
        new CompletableFuture<>());
  }
}
