package io.kodama.feature.integrations.interactions;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * The dialog that a user must accept before a button acts. Clients replace an empty title or label
 * with a default in the user's language.
 *
 * @param text Markdown
 * @param danger whether the action is destructive
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ButtonConfirmation(
    String title, String text, String confirmLabel, String cancelLabel, boolean danger) {}
