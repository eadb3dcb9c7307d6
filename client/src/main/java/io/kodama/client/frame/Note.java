package io.kodama.client.frame;

import org.jspecify.annotations.Nullable;

/**
 * Marks a message as a shared note, which every member who may post can edit.
 *
 * @param editorId the user who last edited the note, or null if it is unedited
 */
public record Note(@Nullable String editorId) {}
