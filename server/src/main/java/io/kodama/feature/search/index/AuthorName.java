package io.kodama.feature.search.index;

import io.kodama.model.UserId;
import java.util.Set;

/**
 * A part of a query that is the name of some users.
 *
 * @param name as it was typed
 * @param from the offset of the name in the query's {@linkplain QueryNames#textOf text}
 * @param to the offset after the name and its possessive or honorific
 * @param marked whether the query shows that it is a name, for example by a capital letter
 */
public record AuthorName(String name, int from, int to, boolean marked, Set<UserId> users) {}
