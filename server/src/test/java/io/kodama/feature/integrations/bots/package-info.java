@NullMarked
package io.kodama.feature.integrations.bots;

import org.jspecify.annotations.NullMarked;
