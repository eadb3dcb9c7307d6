/**
 * Stores and deletes uploaded files. {@link io.kodama.attachments.Receiver} writes an upload,
 * detects its type, strips GPS locations from images, and saves it in the database and the blob
 * store. {@link io.kodama.attachments.Uploads} collects resumable uploads and passes them to the
 * receiver. {@link io.kodama.attachments.Remover} deletes blobs whose database row is gone. A file
 * is attached to a message in the transaction that stores the message.
 */
@NullMarked
package io.kodama.feature.attachments;

import org.jspecify.annotations.NullMarked;
