/** Devices, notification settings and pending notifications in PostgreSQL. */
@NullMarked
package io.kodama.feature.notifications.store;

import org.jspecify.annotations.NullMarked;
