package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/** A change of a profile. Null leaves a field unchanged, and an empty string clears it. */
public record ProfileDetails(
    @Nullable String jobTitle, @Nullable String department, @Nullable String phone) {}
