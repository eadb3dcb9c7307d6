package io.kodama.core.presence.redis;

import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * The lease to which all sessions of one process are attached. A lease is never reacquired: a
 * process that lost its lease, or is unsure what is attached to it, acquires a new one.
 *
 * @param id unique, hexadecimal
 * @param acquired completes when Redis has registered the lease, or exceptionally if that failed
 */
record PresenceLease(String id, CompletableFuture<Void> acquired) {

  static PresenceLease create() {
    return new PresenceLease(
        HexFormat.of().toHexDigits(RandomGenerator.getDefault().nextLong()),
        new CompletableFuture<>());
  }
}
