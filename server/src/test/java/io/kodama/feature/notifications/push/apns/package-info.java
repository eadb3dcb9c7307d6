@NullMarked
package io.kodama.feature.notifications.push.apns;

import org.jspecify.annotations.NullMarked;
