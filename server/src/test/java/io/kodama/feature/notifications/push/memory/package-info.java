@NullMarked
package io.kodama.feature.notifications.push.memory;

import org.jspecify.annotations.NullMarked;
