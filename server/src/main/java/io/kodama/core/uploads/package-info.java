/** The upload policy for attachments, avatars and emoji: allowed types and virus scanning. */
@NullMarked
package io.kodama.core.uploads;

import org.jspecify.annotations.NullMarked;
