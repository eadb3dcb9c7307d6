/** Passes index queries between the API servers of a cluster, through RabbitMQ. */
@NullMarked
package io.kodama.feature.search.relay;

import org.jspecify.annotations.NullMarked;
