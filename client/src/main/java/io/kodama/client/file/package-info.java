/**
 * File-backed stores that let a client resume after a restart or crash. Each is one append-only
 * file in an application directory, and only one process can open it at a time.
 */
@NullMarked
package io.kodama.client.file;

import org.jspecify.annotations.NullMarked;
