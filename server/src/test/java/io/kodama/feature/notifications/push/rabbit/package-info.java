@NullMarked
package io.kodama.feature.notifications.push.rabbit;

import org.jspecify.annotations.NullMarked;
