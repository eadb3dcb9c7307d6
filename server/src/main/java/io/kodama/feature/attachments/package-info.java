/**
 * Takes files in and lets them go: {@link io.kodama.attachments.Receiver} writes what somebody
 * sends, looks at what it is, takes out where a picture was taken, and keeps it in store and vault;
 * {@link io.kodama.attachments.Uploads} collects what comes over several requests, and gives it to
 * the receiver then; {@link io.kodama.attachments.Remover} removes the bytes whose row is gone. A
 * message takes a file up in the transaction that stores it.
 */
@NullMarked
package io.kodama.feature.attachments;

import org.jspecify.annotations.NullMarked;
