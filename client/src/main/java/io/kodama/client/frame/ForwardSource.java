package io.kodama.client.frame;

/** Identifies the message to forward. */
public record ForwardSource(String roomId, long seq) {}
