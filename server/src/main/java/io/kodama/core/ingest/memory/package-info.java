/**
 * The in-process ingest log. A draft counts as durable only when its transaction has committed, so
 * no acknowledged message is lost.
 */
@NullMarked
package io.kodama.core.ingest.memory;

import org.jspecify.annotations.NullMarked;
