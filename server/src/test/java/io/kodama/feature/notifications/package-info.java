@NullMarked
package io.kodama.feature.notifications;

import org.jspecify.annotations.NullMarked;
