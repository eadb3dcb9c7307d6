package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the user directory.
 *
 * @param nextCursor null on the last page
 */
public record DirectoryPage(List<UserProfile> users, @Nullable String nextCursor) {}
