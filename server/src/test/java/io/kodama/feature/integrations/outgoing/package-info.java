@NullMarked
package io.kodama.feature.integrations.outgoing;

import org.jspecify.annotations.NullMarked;
