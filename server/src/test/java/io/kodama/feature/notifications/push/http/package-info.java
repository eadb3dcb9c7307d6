@NullMarked
package io.kodama.feature.notifications.push.http;

import org.jspecify.annotations.NullMarked;
