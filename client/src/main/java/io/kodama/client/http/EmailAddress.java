package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/**
 * The caller's email address.
 *
 * @param pendingEmail the address that awaits verification
 * @param managed whether a directory manages the address and the username
 * @param available whether the server can send email
 */
public record EmailAddress(
    @Nullable String email, @Nullable String pendingEmail, boolean managed, boolean available) {}
