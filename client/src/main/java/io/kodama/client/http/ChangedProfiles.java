package io.kodama.client.http;

import java.util.List;

/**
 * The profiles that changed since a cursor.
 *
 * @param reset whether the changes are unknown, so that every profile must be treated as stale
 */
public record ChangedProfiles(List<User> users, String nextCursor, boolean reset) {}
