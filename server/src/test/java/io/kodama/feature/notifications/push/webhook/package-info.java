@NullMarked
package io.kodama.feature.notifications.push.webhook;

import org.jspecify.annotations.NullMarked;
