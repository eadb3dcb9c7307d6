/** The notification queue on RabbitMQ, for a cluster. */
@NullMarked
package io.kodama.feature.notifications.push.rabbit;

import org.jspecify.annotations.NullMarked;
