/** Bot accounts, their tokens, and the HTTP client that calls them. */
@NullMarked
package io.kodama.feature.integrations.bots;

import org.jspecify.annotations.NullMarked;
