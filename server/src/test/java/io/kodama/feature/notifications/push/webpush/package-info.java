@NullMarked
package io.kodama.feature.notifications.push.webpush;

import org.jspecify.annotations.NullMarked;
