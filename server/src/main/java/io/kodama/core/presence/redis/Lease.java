package io.kodama.core.presence.redis;

import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * The lease to which all sessions of one process are attached. A lease is never reacquired: a
 * process that lost its lease, or is unsure what is attached to it, acquires a new one.
 *
 * @param id unique, hexadecimal
 * @param taken completes when Redis has registered the lease, or exceptionally if that failed
 */
record Lease(String id, CompletableFuture<Void> taken) {

  static Lease fresh() {
    return new Lease(
        HexFormat.of().toHexDigits(RandomGenerator.getDefault().nextLong()),
        new CompletableFuture<>());
  }
}
