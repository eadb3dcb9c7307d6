/** Converts untrusted HTML documents to Kodama's Markdown. */
@NullMarked
package io.kodama.platform.html;

import org.jspecify.annotations.NullMarked;
