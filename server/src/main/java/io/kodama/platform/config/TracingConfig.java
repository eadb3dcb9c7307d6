package io.kodama.platform.config;

/**
 * Distributed tracing of messages.
 *
 * @param endpoint an OTLP/HTTP collector; empty to disable tracing
 * @param oneIn one in this many messages is sampled
 */
public record TracingConfig(String endpoint, int oneIn) {}
