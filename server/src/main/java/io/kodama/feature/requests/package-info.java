/**
 * Tasks, approvals and the lists of what a user owes and waits for.
 *
 * <p>The state of a request is a property of its message, and {@code core.store.RequestRules}
 * decides its changes. {@link io.kodama.feature.requests.RequestIndexer} mirrors that state into
 * {@code request_entries} in the same transaction. The lists read that table, and {@link
 * io.kodama.feature.requests.RequestFollowUps} sends the notifications that it holds.
 */
@NullMarked
package io.kodama.feature.requests;

import org.jspecify.annotations.NullMarked;
