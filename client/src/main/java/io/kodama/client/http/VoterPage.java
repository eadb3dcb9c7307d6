package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the voters of one poll option.
 *
 * @param nextCursor null on the last page
 */
public record VoterPage(List<String> userIds, @Nullable String nextCursor) {}
