package io.kodama.core.gateway.socket;

/** A pipeline event: a handler holds more input that the connection has not received yet. */
public record InputBuffered(long bytes) {}
