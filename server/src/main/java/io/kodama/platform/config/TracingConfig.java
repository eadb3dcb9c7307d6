package io.kodama.platform.config;

/**
 * Which messages are followed through the system.
 *
 * @param endpoint a collector that speaks OTLP over HTTP; empty, and none is followed
 * @param oneIn one message in so many
 */
public record TracingConfig(String endpoint, int oneIn) {}
