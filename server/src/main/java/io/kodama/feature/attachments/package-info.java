/**
 * Stores and deletes uploaded files. {@link io.kodama.feature.attachments.FileReceiver} writes an
 * upload, detects its type, strips GPS locations from images, and saves it in the database and the
 * blob store. {@link io.kodama.feature.attachments.ResumableUploads} collects resumable uploads and
 * passes them to the receiver. {@link io.kodama.feature.attachments.FileCleaner} deletes blobs
 * whose database row is gone. A file is attached to a message in the transaction that stores the
 * message. {@link io.kodama.feature.attachments.FileTextQueue} then extracts its text for search.
 */
@NullMarked
package io.kodama.feature.attachments;

import org.jspecify.annotations.NullMarked;
