/**
 * Transcribes a voice message with the connected speech model when a reader first requests it.
 * {@link io.kodama.feature.attachments.TranscriptStore} keeps the result as the text of the file.
 */
@NullMarked
package io.kodama.feature.transcripts;

import org.jspecify.annotations.NullMarked;
