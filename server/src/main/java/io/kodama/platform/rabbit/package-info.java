/** Connections to RabbitMQ. */
@NullMarked
package io.kodama.platform.rabbit;

import org.jspecify.annotations.NullMarked;
