@NullMarked
package io.kodama.feature.notifications.push;

import org.jspecify.annotations.NullMarked;
