package io.kodama.feature.notifications.store;

/**
 * A recipient's numbers for the app icon.
 *
 * @param unreadRooms the rooms with an unread mention, and the unmuted rooms with unread messages
 * @param inbox the unread direct rooms, rooms with a mention, and threads, which the web app shows
 */
public record Badge(int unreadRooms, int inbox) {}
