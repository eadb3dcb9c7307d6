@NullMarked
package io.kodama.feature.notifications.push.fcm;

import org.jspecify.annotations.NullMarked;
