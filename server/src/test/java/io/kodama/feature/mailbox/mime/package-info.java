@NullMarked
package io.kodama.feature.mailbox.mime;

import org.jspecify.annotations.NullMarked;
