package io.kodama.client.frame;

/** One connection in a call. A user can join from several devices. */
public record CallParticipant(String sessionId, String userId) {}
