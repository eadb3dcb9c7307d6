package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/**
 * The state of LDAP sync.
 *
 * @param running whether a sync or dry run is in progress
 */
public record LdapStatus(
    boolean configured,
    @Nullable String url,
    boolean running,
    @Nullable LdapSyncReport lastSync,
    @Nullable LdapSyncReport lastDryRun) {}
