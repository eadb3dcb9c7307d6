/** What all methods and events share: requests, errors, IDs, timestamps, channels and users. */
@NullMarked
package io.kodama.feature.slack.api;

import org.jspecify.annotations.NullMarked;
