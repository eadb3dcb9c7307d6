/**
 * The Markdown dialect of messages, and their plain-text summaries for notifications and emails.
 */
@NullMarked
package io.kodama.model.summary;

import org.jspecify.annotations.NullMarked;
