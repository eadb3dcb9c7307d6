# The owners of the functions, views and sequences that 0.4.0 has without an owner in their comment.
# Do not add to this file. The comment of a new object ends with "Owner: feature.notes."
core.audit: [queue_audit_entry]
core.room: [change_state_rev, change_state_rev_of_linked_rooms, change_state_rev_of_rows, check_room, current_state_rev, keep_bots_members,
  keep_former_room_name, log_room_change]
core.rules: [note_sending_rule_change, record_slow_mode_post]
core.store: [counted_replies, delete_sent_extras, erase_responses, extras_text, forget_message_changes, has_sent_extras, is_named_response,
  load_mention_time, load_thread_state, member_mentions, message_snapshot, movable_messages, name_parts, named_responses, next_remote_write,
  note_change_time, note_mentions, own_messages, remote_writes, reply_authors, skipped_messages, snapshot_without_user, unread_mentions,
  update_thread_followers]
core.user: [forget_external_id, note_profile_shown, protect_former_usernames, room_peers]
feature.attachments: [delete_unsent_files, forget_files, hold_room_for_file, note_file_moves, note_removed_files, release_scheduled_files,
  retain_scheduled_files]
feature.compliance: [has_holds, held_users, hold_changed_message, hold_message, hold_removed_members, hold_removed_messages,
  hold_removed_person, hold_reported_message, hold_response, hold_rewritten_message, is_held]
feature.email: [revoke_email_links]
feature.groups: [protect_group_handles, queue_rooms_of_identity, room_group_sources]
feature.importexport: [forget_imported_messages, forget_imported_room, hashed_source_id]
feature.integrations: [hold_paused_listener, pause_listeners_of_member, pause_listeners_of_user, release_username, release_writer]
feature.linkpreviews: [delete_link_images]
feature.moderation: [detach_reports, erase_report_snapshot, expire_reports, is_banned, is_blocked_pair]
feature.notifications: [keep_notification_options, keep_notification_rule, keyword_checkpoints, notification_level, push_forget_device,
  push_watch_room, push_watch_rooms]
feature.signin: [sign_in_account_kind]
feature.slack: [deliverable_bot_events, queue_bot_message_change, queue_bot_reaction, queue_bot_room_event, queue_bot_user_change,
  sync_bot_member, sync_bot_subscriptions, sync_changed_bot]
feature.users: [queue_user_erasure, user_summaries]
platform.db: [backfill, log_change, read_changes]
