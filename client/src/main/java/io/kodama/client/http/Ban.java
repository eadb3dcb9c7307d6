package io.kodama.client.http;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A ban from a room. {@code until} is null if the ban is permanent. */
public record Ban(String userId, @Nullable Instant until) {}
