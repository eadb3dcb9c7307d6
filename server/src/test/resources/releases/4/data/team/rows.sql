SET session_replication_role = replica;
TRUNCATE agent_threads, api_keys, arriving_files, assistant_tokens, audit_log, audit_log_queue, block_image_key, bot_events, bot_socket_calls, bot_socket_tickets, bot_subscriptions, bot_tokens, bot_views, bots, call_participants, calls, change_log, code_uses, codes, default_channels, deleted_rooms, device_cursors, direct_pushes, drafts, email_changes, email_recipients, email_usage, emoji, expected_identities, export_runs, external_ids, file_copies, file_figures, file_moves, files, flyway_schema_history, followers, former_room_names, former_usernames, group_members, group_room_grants, group_rooms, group_sync_queue, health_findings, health_incidents, health_notifications, held_files, held_members, held_messages, held_people, held_responses, identities, import_runs, imported, imported_files, imported_messages, installation, issued_tokens, job_attempts, job_leases, ldap_sync, ldap_users, legal_holds, letters, link_images, link_preview_jobs, listeners, mentions, message_changes, message_responses, messages, missed_message_checkpoints, missed_messages, notification_options, notification_rule_history, notification_settings, oauth_clients, oauth_grants, oauth_tokens, passkeys, pictures, profiles, push_devices, push_log, push_notices, queued_forwards, reactions, recovery_codes, refresh_families, refresh_tokens, remote_authors, remote_departures, remote_erasures, removed_files, reports, room_bans, room_events, room_members, room_retention, rooms, runtime_settings, saved_messages, scheduled_messages, scim_users, search_replicas, second_steps, sending_rule_changes, sidebars, sign_in_codes, slack_channels, slack_unsupported_methods, slow_mode_posts, spent_tickets, team_settings, thread_followers, thumbnail_jobs, untold, upload_parts, uploads, usage_cursors, usage_days, user_activity, user_blocks, user_erasures, user_groups, users, webhook_writers, webhooks;
SELECT setval('api_keys_key_id_seq', 6);
SELECT setval('audit_log_number_seq', 230);
SELECT setval('audit_log_queue_id_seq', 231);
SELECT setval('bot_events_event_id_seq', 21);
SELECT setval('bot_subscriptions_subscription_id_seq', 12);
SELECT setval('bot_views_position_seq', 3);
SELECT setval('codes_code_id_seq', 3);
SELECT setval('direct_pushes_push_id_seq', 5);
SELECT setval('file_moves_number_seq', 17);
SELECT setval('group_sync_queue_entry_id_seq', 4);
SELECT setval('held_messages_number_seq', 2);
SELECT setval('held_responses_number_seq', 1);
SELECT setval('legal_holds_hold_id_seq', 4);
SELECT setval('letters_letter_id_seq', 5);
SELECT setval('link_preview_jobs_job_id_seq', 3);
SELECT setval('missed_messages_missed_id_seq', 6);
SELECT setval('saved_messages_number_seq', 4);
SELECT setval('scheduled_messages_scheduled_id_seq', 5);

COPY agent_threads (room_id, thread_seq, user_id, title, status, status_at, prompts) FROM STDIN;
132725622232317952	1	132725622156820480	Printer	suspended	2027-01-02 06:04:14.366292+00	{"items": [{"title": "Status", "message": "Any news?"}], "after_seq": 1}
\.

COPY api_keys (hash, name, created_at, revoked_at, rights, key_id, expires_at) FROM STDIN;
Q5RyPN-ToXdt1nqJoPYA7Iz4GK9QlkCLefItxHqI9O4	manage	2027-01-02 06:04:09.465+00	\N	{manage}	6	\N
RXlxkgUYsffH-j5zcG79W2Ecju1MJejornDj31cA_Mo	former	2027-01-02 06:03:53.367+00	2027-01-02 06:04:28.493748+00	{read,write,manage}	2	\N
ZPaaYi8OV6TM1HsWJQ2kkoPKqNpbgHdc3oyMCh02AvY	backend	2027-01-02 06:03:51.675+00	\N	{read,write,manage}	1	\N
aIXk84pBf0i90Z2BnedgJPsnTQ2eF4-XXG5ApHuwk70	read	2027-01-02 06:04:06.302+00	\N	{read}	4	\N
lqSLzgnmVOt7YZbJHMWw3QkA07ldWkj3ds1jLcv-rpI	write	2027-01-02 06:04:07.891+00	\N	{write}	5	\N
os42mZqGUt-62oVJc2CMhKErgs3Ox9PRFgJtjWMdVqI	temporary	2027-01-02 06:04:00.724+00	\N	{read,write,manage}	3	2027-04-02 06:04:00.724+00
\.

COPY assistant_tokens (token_id, hash, user_id, name, created_at, used_at, issuer, expires_at, scope, redirect_uri, sign_in_method, authenticated_at) FROM STDIN;
132725559338729472	P_WSAdxg_973dhA0sixya-o2wd4EWdJbUUjU3H-Uyp8	132725540879597568	Laptop	2027-01-02 06:03:59.268832+00	\N		\N	write	\N	password	2027-01-02 06:03:54.873632+00
132725615617900544	09q6YIsGsDIpQZHQh8nnCI6SkueXYHo-mSYtdlRTar4	132725540007182336	Kiosk	2027-01-02 06:04:12.686076+00	\N	k6	2027-02-01 06:04:12+00	write	\N	application	2027-01-02 06:04:12.67169+00
132725617824104448	osU-q2fzXGr244AX_8x1xkXqswidAqYRsVi8JwGsoG0	132725540879597568	confidential client	2027-01-02 06:04:13.213016+00	\N		2027-04-02 06:04:13.250563+00	write	https://assistant.example/callback	password	2027-01-02 06:03:54.873632+00
132725618046402560	sa65DdjZ033Q4ZyWxzpxZohVez0rm40r5TTKZW6d9f4	132725540007182336	public client	2027-01-02 06:04:13.265068+00	\N	k6	2027-02-01 06:04:12+00	read	https://assistant.example/callback	application	2027-01-02 06:04:12.67169+00
132725618235146240	1nc_0M6kjjbsIROAYze3h99T_EJMcmfQnzThT4tJx9c	132725542637010944	public client	2027-01-02 06:04:13.310697+00	\N		2027-01-02 06:14:13.310201+00	write	https://assistant.example/callback	password	2027-01-02 06:03:55.936795+00
\.

COPY audit_log (number, at, user_id, application, action, target, address, detail, operation, issuer_id, room_ids, changes, repeats, last_repeated_at) FROM STDIN;
1	2027-01-02 06:03:51.675+00	\N	kodama	api_key_made	backend		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
2	2027-01-02 06:03:53.367+00	\N	kodama	api_key_made	former		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
3	2027-01-02 06:03:54.395246+00	132725538895691776	\N	user_registered	132725538895691776	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
4	2027-01-02 06:03:54.43039+00	132725538895691776	\N	signed_in	132725538895691776	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
5	2027-01-02 06:03:54.65943+00	132725540007182336	\N	user_registered	132725540007182336	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
6	2027-01-02 06:03:54.668559+00	132725540007182336	\N	signed_in	132725540007182336	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
7	2027-01-02 06:03:54.867496+00	132725540879597568	\N	user_registered	132725540879597568	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
8	2027-01-02 06:03:54.876189+00	132725540879597568	\N	signed_in	132725540879597568	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
9	2027-01-02 06:03:55.06812+00	132725541722652672	\N	user_registered	132725541722652672	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
10	2027-01-02 06:03:55.075001+00	132725541722652672	\N	signed_in	132725541722652672	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
11	2027-01-02 06:03:55.286698+00	132725542637010944	\N	user_registered	132725542637010944	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
12	2027-01-02 06:03:55.294133+00	132725542637010944	\N	signed_in	132725542637010944	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
13	2027-01-02 06:03:55.72786+00	132725542637010944	\N	password_changed	132725542637010944	127.0.0.1	\N	PUT /auth/password	\N	{}	\N	0	\N
14	2027-01-02 06:03:55.942145+00	132725542637010944	\N	signed_in	132725542637010944	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
15	2027-01-02 06:03:56.276156+00	132725542637010944	\N	signed_in	132725542637010944	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
16	2027-01-02 06:03:56.287396+00	132725542637010944	\N	signed_out	132725542637010944	127.0.0.1	\N	POST /auth/logout	\N	{}	\N	0	\N
17	2027-01-02 06:03:56.455438+00	132725538895691776	\N	room_created	132725547540152320	127.0.0.1	\N	POST /rooms	\N	{132725547540152320}	[{"after": "花見 Hanami 🌸", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725540007182336, 132725540879597568, 132725541722652672, 132725542637010944", "field": "member_ids"}]	0	\N
18	2027-01-02 06:03:56.484267+00	132725540879597568	\N	room_created	132725547661787136	127.0.0.1	\N	POST /rooms	\N	{132725547661787136}	[{"after": "group", "field": "room_type"}, {"after": "132725540879597568", "field": "owner_id"}, {"after": "132725540879597568, 132725541722652672", "field": "member_ids"}]	0	\N
19	2027-01-02 06:03:56.499008+00	132725538895691776	\N	room_created	132725547720507392	127.0.0.1	\N	POST /rooms	\N	{132725547720507392}	[{"after": "general", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776", "field": "member_ids"}]	0	\N
20	2027-01-02 06:03:56.516741+00	132725542637010944	\N	room_created	132725547796004864	127.0.0.1	\N	POST /rooms	\N	{132725547796004864}	[{"after": "old news", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725542637010944", "field": "owner_id"}, {"after": "132725542637010944", "field": "member_ids"}]	0	\N
21	2027-01-02 06:03:56.548789+00	132725540007182336	\N	member_added	132725540007182336	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132725547720507392}	[{"after": "member", "field": "role"}]	0	\N
22	2027-01-02 06:03:56.569929+00	132725540879597568	\N	member_added	132725540879597568	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132725547720507392}	[{"after": "member", "field": "role"}]	0	\N
23	2027-01-02 06:03:56.584071+00	132725542637010944	\N	member_added	132725542637010944	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132725547720507392}	[{"after": "member", "field": "role"}]	0	\N
24	2027-01-02 06:03:56.824212+00	132725538895691776	\N	member_role_changed	132725540879597568	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725547540152320}	[{"after": "admin", "field": "role", "before": "member"}]	0	\N
25	2027-01-02 06:03:56.841526+00	132725538895691776	\N	room_changed	132725547720507392	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132725547720507392}	[{"after": "General 総合", "field": "name", "before": "general"}]	0	\N
26	2027-01-02 06:03:56.861786+00	132725542637010944	\N	member_removed	132725542637010944	127.0.0.1	\N	POST /rooms/:room_id/leave	\N	{132725547720507392}	[{"field": "role", "before": "member"}]	0	\N
27	2027-01-02 06:03:56.873387+00	132725538895691776	\N	member_removed	132725542637010944	127.0.0.1	\N	DELETE /rooms/:room_id/members/:user_id	\N	{132725547540152320}	[{"field": "role", "before": "member"}]	0	\N
28	2027-01-02 06:03:56.883325+00	132725538895691776	\N	room_created	132725549335314432	127.0.0.1	\N	POST /rooms	\N	{132725549335314432}	[{"after": "Design", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725540007182336, 132725540879597568, 132725542637010944", "field": "member_ids"}]	0	\N
29	2027-01-02 06:03:57.066232+00	132725538895691776	\N	emoji_saved	blossom	127.0.0.1	\N	PUT /emoji/:name	\N	{}	\N	0	\N
30	2027-01-02 06:03:57.484951+00	132725538895691776	\N	room_changed	132725549335314432	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132725549335314432}	[{"after": "admins", "field": "events_from", "before": "members"}]	0	\N
31	2027-01-02 06:03:58.278977+00	132725538895691776	\N	room_created	132725555186368512	127.0.0.1	\N	POST /rooms	\N	{132725555186368512}	[{"after": "Legal", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725540879597568", "field": "member_ids"}]	0	\N
32	2027-01-02 06:03:58.290867+00	132725538895691776	\N	retention_changed	132725555186368512	127.0.0.1	days: 36500	PUT /rooms/:room_id/retention	\N	{132725555186368512}	[{"after": "36500", "field": "retention_days"}]	0	\N
33	2027-01-02 06:03:58.306636+00	132725538895691776	\N	hold_made	132725555186368512	127.0.0.1	Case 1	POST /admin/holds	\N	{}	\N	0	\N
34	2027-01-02 06:03:58.398605+00	132725538895691776	\N	room_created	132725555689684992	127.0.0.1	\N	POST /rooms	\N	{132725555689684992}	[{"after": "Evidence", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725540879597568", "field": "member_ids"}]	0	\N
35	2027-01-02 06:03:58.408117+00	132725538895691776	\N	hold_made	132725555689684992	127.0.0.1	Case 4	POST /admin/holds	\N	{}	\N	0	\N
36	2027-01-02 06:03:58.416003+00	132725538895691776	\N	room_deleted	132725555689684992	127.0.0.1	Evidence	DELETE /rooms/:room_id	\N	{}	\N	0	\N
37	2027-01-02 06:03:58.431637+00	132725538895691776	\N	hold_made	132725542637010944	127.0.0.1	Case 2	POST /admin/holds	\N	{}	\N	0	\N
38	2027-01-02 06:03:58.439757+00	132725538895691776	\N	hold_released	132725542637010944	127.0.0.1	\N	DELETE /admin/holds/:hold_id	\N	{}	\N	0	\N
39	2027-01-02 06:03:58.449476+00	132725540879597568	\N	room_created	132725555903594496	127.0.0.1	\N	POST /rooms	\N	{132725555903594496}	[{"after": "last year", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725540879597568", "field": "owner_id"}, {"after": "132725540879597568", "field": "member_ids"}]	0	\N
40	2027-01-02 06:03:58.478056+00	132725540879597568	\N	room_archived	132725555903594496	127.0.0.1	last year	PATCH /rooms/:room_id	\N	{}	\N	0	\N
41	2027-01-02 06:03:58.492501+00	132725538895691776	\N	room_created	132725556083949568	127.0.0.1	\N	POST /rooms	\N	{132725556083949568}	[{"after": "Alerts", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725540879597568", "field": "member_ids"}]	0	\N
42	2027-01-02 06:03:58.514404+00	132725538895691776	\N	user_created	132725556184612864	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
43	2027-01-02 06:03:58.552527+00	132725538895691776	\N	room_created	132725556335607808	127.0.0.1	\N	POST /admin/rooms	\N	{132725556335607808}	[{"after": "group", "field": "room_type"}, {"after": "132725556184612864", "field": "owner_id"}, {"after": "132725556184612864", "field": "member_ids"}]	0	\N
44	2027-01-02 06:03:58.602282+00	132725538895691776	\N	bot_added	132725556545323008	127.0.0.1	deployer	POST /admin/bots	\N	{}	[{"after": "read, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}]	0	\N
45	2027-01-02 06:03:58.650037+00	132725538895691776	\N	bot_renewed	132725556545323008	127.0.0.1	\N	POST /admin/bots/:user_id/token	\N	{}	\N	0	\N
46	2027-01-02 06:03:58.66455+00	132725538895691776	\N	member_added	132725556545323008	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725556083949568}	[{"after": "member", "field": "role"}]	0	\N
47	2027-01-02 06:03:58.696948+00	132725538895691776	\N	webhook_made	132725556083949568	127.0.0.1	CI	POST /rooms/:room_id/webhooks	\N	{132725556083949568}	\N	0	\N
48	2027-01-02 06:03:58.752235+00	132725538895691776	\N	member_added	132725557132525568	127.0.0.1	\N	POST /webhooks/:secret	\N	{132725556083949568}	[{"after": "member", "field": "role"}]	0	\N
49	2027-01-02 06:03:58.781365+00	132725538895691776	\N	member_added	132725557283520512	127.0.0.1	\N	POST /webhooks/:secret	\N	{132725556083949568}	[{"after": "member", "field": "role"}]	0	\N
50	2027-01-02 06:03:58.796294+00	132725538895691776	\N	webhook_made	132725556083949568	127.0.0.1	Old	POST /rooms/:room_id/webhooks	\N	{132725556083949568}	\N	0	\N
51	2027-01-02 06:03:58.807314+00	132725538895691776	\N	webhook_ended	132725556083949568	127.0.0.1	Old	DELETE /rooms/:room_id/webhooks/:webhook_id	\N	{132725556083949568}	\N	0	\N
52	2027-01-02 06:03:58.819498+00	132725538895691776	\N	listener_added	132725556083949568	127.0.0.1	http://receiver.invalid/events	POST /rooms/:room_id/listeners	\N	{132725556083949568}	\N	0	\N
53	2027-01-02 06:03:58.835185+00	132725538895691776	\N	listener_added	132725556083949568	127.0.0.1	http://receiver.invalid/failing	POST /rooms/:room_id/listeners	\N	{132725556083949568}	\N	0	\N
54	2027-01-02 06:03:59.268832+00	132725540879597568	\N	assistant_added	132725540879597568	127.0.0.1	Laptop	POST /auth/assistants	\N	{}	\N	0	\N
55	2027-01-02 06:03:59.298197+00	132725540879597568	\N	assistant_added	132725540879597568	127.0.0.1	Old	POST /auth/assistants	\N	{}	\N	0	\N
56	2027-01-02 06:03:59.306815+00	132725540879597568	\N	assistant_removed	132725540879597568	127.0.0.1	\N	DELETE /auth/assistants/:assistant_id	\N	{}	\N	0	\N
57	2027-01-02 06:03:59.318177+00	132725538895691776	\N	import_started	132725559527473152	127.0.0.1	\N	POST /admin/imports	\N	{}	\N	0	\N
58	2027-01-02 06:03:59.604086+00	132725542637010944	\N	member_added	132725542637010944	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132725560160813056}	[{"after": "member", "field": "role"}]	0	\N
59	2027-01-02 06:03:59.763954+00	132725561414909952	\N	user_registered	132725561414909952	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
60	2027-01-02 06:03:59.7756+00	132725561414909952	\N	signed_in	132725561414909952	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
61	2027-01-02 06:03:59.789656+00	132725538895691776	\N	user_manager_granted	132725561414909952	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
62	2027-01-02 06:03:59.813959+00	132725561414909952	\N	room_created	132725561624625152	127.0.0.1	\N	POST /rooms	\N	{132725561624625152}	[{"after": "lobby", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725561414909952", "field": "owner_id"}, {"after": "132725561414909952", "field": "member_ids"}]	0	\N
63	2027-01-02 06:03:59.857647+00	132725561414909952	\N	user_changed	132725561414909952	127.0.0.1	username: helpdesk	PATCH /users/me	\N	{}	[{"after": "helpdesk", "field": "username", "before": "helper"}]	0	\N
64	2027-01-02 06:04:00.364962+00	132725538895691776	\N	identity_linked	132725561414909952	127.0.0.1	company	POST /admin/users/:user_id/identities	\N	{}	\N	0	\N
65	2027-01-02 06:04:00.524469+00	\N	company	identity_linked	132725561414909952		company	POST /auth/providers/:provider_id/identity	\N	{}	\N	0	\N
66	2027-01-02 06:04:00.549253+00	132725561414909952	\N	signed_in	132725561414909952	127.0.0.1	\N	POST /auth/identity	\N	{}	\N	0	\N
67	2027-01-02 06:04:00.629909+00	132725538895691776	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"after": "127.0.0.1:21888", "field": "uploads.clamd"}]	0	\N
68	2027-01-02 06:04:00.706128+00	132725538895691776	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"field": "uploads.clamd", "before": "127.0.0.1:21888"}]	0	\N
69	2027-01-02 06:04:00.724+00	132725538895691776	\N	api_key_made	temporary	127.0.0.1	\N	POST /admin/api-keys	\N	{}	[{"after": "manage, read, write", "field": "rights"}, {"after": "2027-04-02T06:04:00.724Z", "field": "expires_at"}]	0	\N
70	2027-01-02 06:04:00.975525+00	132725566498406400	\N	user_registered	132725566498406400	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
71	2027-01-02 06:04:00.982193+00	132725566498406400	\N	signed_in	132725566498406400	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
72	2027-01-02 06:04:00.990831+00	132725538895691776	\N	reset_made	132725566498406400	127.0.0.1	\N	POST /admin/users/:user_id/reset	\N	{}	\N	0	\N
73	2027-01-02 06:04:01.161269+00	132725566498406400	\N	password_reset	132725566498406400	127.0.0.1	\N	POST /auth/reset	\N	{}	\N	0	\N
74	2027-01-02 06:04:01.171804+00	132725566498406400	\N	signed_in	132725566498406400	127.0.0.1	\N	POST /auth/reset	\N	{}	\N	0	\N
75	2027-01-02 06:04:01.180216+00	132725566498406400	\N	member_added	132725566498406400	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132725561624625152}	[{"after": "member", "field": "role"}]	0	\N
76	2027-01-02 06:04:01.226392+00	132725538895691776	\N	token_issued	132725566498406400	127.0.0.1	expires at 2027-01-02T07:04:01.226391514Z	POST /admin/tokens	\N	{}	\N	0	\N
77	2027-01-02 06:04:01.238777+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
78	2027-01-02 06:04:01.315991+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
79	2027-01-02 06:04:01.331228+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
80	2027-01-02 06:04:01.345878+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
81	2027-01-02 06:04:01.361071+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
82	2027-01-02 06:04:01.374734+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
83	2027-01-02 06:04:01.384395+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
84	2027-01-02 06:04:01.395085+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
85	2027-01-02 06:04:01.40631+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	0	\N
86	2027-01-02 06:04:01.41652+00	132725566498406400	\N	room_exported	132725561624625152	127.0.0.1	\N	GET /rooms/:room_id/export	132725538895691776	{132725561624625152}	[{"after": "html", "field": "format"}]	1	2027-01-02 06:04:01.427724+00
87	2027-01-02 06:04:01.581899+00	132725569040154624	\N	user_registered	132725569040154624	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
88	2027-01-02 06:04:01.588449+00	132725569040154624	\N	signed_in	132725569040154624	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
89	2027-01-02 06:04:01.750282+00	132725569040154624	\N	second_step_on	132725569040154624	127.0.0.1	\N	PUT /auth/second-step	\N	{}	\N	0	\N
90	2027-01-02 06:04:02.079216+00	132725538895691776	\N	passkey_added	132725538895691776	127.0.0.1	\N	POST /auth/passkeys	\N	{}	\N	0	\N
91	2027-01-02 06:04:02.262321+00	132725540879597568	\N	identity_linked	132725540879597568	127.0.0.1	company	POST /auth/identities	\N	{}	\N	0	\N
92	2027-01-02 06:04:02.270099+00	132725538895691776	\N	identity_linked	132725542637010944	127.0.0.1	company	POST /admin/users/:user_id/identities	\N	{}	\N	0	\N
93	2027-01-02 06:04:02.284759+00	132725538895691776	\N	invite_made	132725571992944640	127.0.0.1	\N	POST /invites	\N	{132725549335314432}	[{"after": "132725538895691776", "field": "inviter_id"}, {"after": "3", "field": "max_uses"}, {"after": "2027-01-09T06:04:02.284758962Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
94	2027-01-02 06:04:02.441431+00	132725538895691776	\N	member_added	132725572647256064	127.0.0.1	\N	POST /auth/register	\N	{132725549335314432}	[{"after": "member", "field": "role"}]	0	\N
95	2027-01-02 06:04:02.441431+00	132725572647256064	\N	user_registered	132725572647256064	127.0.0.1	invitation 132725571992944640	POST /auth/register	\N	{}	\N	0	\N
96	2027-01-02 06:04:02.45909+00	132725572647256064	\N	signed_in	132725572647256064	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
97	2027-01-02 06:04:02.466294+00	132725540879597568	\N	invite_made	132725572752113664	127.0.0.1	\N	POST /invites	\N	{}	[{"after": "132725540879597568", "field": "inviter_id"}, {"after": "2027-01-09T06:04:02.466294111Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
98	2027-01-02 06:04:02.477333+00	132725538895691776	\N	invite_made	132725572798251008	127.0.0.1	\N	POST /invites	\N	{}	[{"after": "132725538895691776", "field": "inviter_id"}, {"after": "2027-01-09T06:04:02.477332555Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
99	2027-01-02 06:04:02.484014+00	132725538895691776	\N	invite_ended	132725572798251008	127.0.0.1	\N	DELETE /invites/:invite	\N	{}	\N	0	\N
100	2027-01-02 06:04:02.646059+00	132725573507088384	\N	user_registered	132725573507088384	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
101	2027-01-02 06:04:02.651501+00	132725573507088384	\N	signed_in	132725573507088384	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
102	2027-01-02 06:04:02.656789+00	132725538895691776	\N	reset_made	132725573507088384	127.0.0.1	\N	POST /admin/users/:user_id/reset	\N	{}	\N	0	\N
103	2027-01-02 06:04:02.663822+00	132725538895691776	\N	user_changed	132725572647256064	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "invited@example.com", "field": "email"}]	0	\N
104	2027-01-02 06:04:03.347909+00	\N	mail	reset_made	132725572647256064		\N	\N	\N	{}	\N	0	\N
105	2027-01-02 06:04:03.424871+00	132725538895691776	\N	invite_made	132725576770256896	127.0.0.1	\N	POST /invites/letters	\N	{}	[{"after": "132725538895691776", "field": "inviter_id"}, {"after": "sent@example.com", "field": "email"}, {"after": "1", "field": "max_uses"}, {"after": "2027-01-09T06:04:03.424870708Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
106	2027-01-02 06:04:04.485453+00	132725538895691776	\N	invite_made	132725581220413440	127.0.0.1	\N	POST /invites/letters	\N	{}	[{"after": "132725538895691776", "field": "inviter_id"}, {"after": "queued@example.com", "field": "email"}, {"after": "1", "field": "max_uses"}, {"after": "2027-01-09T06:04:04.485453320Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
107	2027-01-02 06:04:04.493006+00	132725538895691776	\N	user_changed	132725540879597568	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "hana@example.com", "field": "email"}]	0	\N
108	2027-01-02 06:04:04.642934+00	132725581878919168	\N	user_registered	132725581878919168	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
109	2027-01-02 06:04:04.646488+00	132725581878919168	\N	signed_in	132725581878919168	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
110	2027-01-02 06:04:04.651936+00	132725538895691776	\N	user_deactivated	132725581878919168	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
111	2027-01-02 06:04:04.814692+00	132725582600339456	\N	user_registered	132725582600339456		\N	POST /auth/register	\N	{}	\N	0	\N
112	2027-01-02 06:04:04.819453+00	132725582600339456	\N	signed_in	132725582600339456		\N	POST /auth/register	\N	{}	\N	0	\N
113	2027-01-02 06:04:04.82916+00	132725538895691776	\N	member_added	132725582600339456	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725549335314432}	[{"after": "member", "field": "role"}]	0	\N
114	2027-01-02 06:04:04.845317+00	132725538895691776	\N	hold_made	132725582600339456	127.0.0.1	Case 3	POST /admin/holds	\N	{}	\N	0	\N
115	2027-01-02 06:04:04.850606+00	132725538895691776	\N	member_removed	132725582600339456	127.0.0.1	\N	DELETE /admin/users/:user_id	\N	{132725549335314432}	[{"field": "role", "before": "member"}]	0	\N
116	2027-01-02 06:04:04.850606+00	132725538895691776	\N	user_removed	132725582600339456	127.0.0.1	\N	DELETE /admin/users/:user_id	\N	{}	\N	0	\N
117	2027-01-02 06:04:06.302+00	\N	kodama	api_key_made	read		\N	kodama apikey create	\N	{}	[{"after": "read", "field": "rights"}]	0	\N
118	2027-01-02 06:04:07.891+00	\N	kodama	api_key_made	write		\N	kodama apikey create	\N	{}	[{"after": "write", "field": "rights"}]	0	\N
119	2027-01-02 06:04:09.465+00	\N	kodama	api_key_made	manage		\N	kodama apikey create	\N	{}	[{"after": "manage", "field": "rights"}]	0	\N
120	2027-01-02 06:04:11.040652+00	132725538895691776	\N	room_created	132725608714076160	127.0.0.1	\N	POST /rooms	\N	{132725608714076160}	[{"after": "town square", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725540007182336, 132725540879597568, 132725542637010944", "field": "member_ids"}]	0	\N
121	2027-01-02 06:04:11.055554+00	132725538895691776	\N	slow_mode_changed	132725608714076160	127.0.0.1	3600	PATCH /rooms/:room_id	\N	{132725608714076160}	[{"after": "3600", "field": "slow_mode_s", "before": "0"}]	0	\N
122	2027-01-02 06:04:11.091567+00	132725540879597568	\N	message_reported	132725608927985664	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
123	2027-01-02 06:04:11.101009+00	132725540007182336	\N	message_reported	132725608965734400	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
124	2027-01-02 06:04:11.106797+00	132725538895691776	\N	report_closed	132725608965734400	127.0.0.1	\N	PATCH /admin/reports/:report_id	\N	{}	\N	0	\N
125	2027-01-02 06:04:11.118412+00	132725538895691776	\N	room_created	132725609041231872	127.0.0.1	\N	POST /rooms	\N	{132725609041231872}	[{"after": "Short-lived", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725542637010944", "field": "member_ids"}]	0	\N
126	2027-01-02 06:04:11.130551+00	132725538895691776	\N	retention_changed	132725609041231872	127.0.0.1	days: 36500	PUT /rooms/:room_id/retention	\N	{132725609041231872}	[{"after": "36500", "field": "retention_days"}]	0	\N
127	2027-01-02 06:04:11.149243+00	132725538895691776	\N	message_reported	132725609171255296	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
128	2027-01-02 06:04:11.153746+00	132725538895691776	\N	room_deleted	132725609041231872	127.0.0.1	Short-lived	DELETE /rooms/:room_id	\N	{}	\N	0	\N
129	2027-01-02 06:04:11.173697+00	132725538895691776	\N	user_banned	132725540007182336	127.0.0.1	132725608714076160	PUT /rooms/:room_id/bans/:user_id	\N	{132725608714076160}	[{"after": "2099-01-01T00:00:00Z", "field": "expires_at"}]	0	\N
130	2027-01-02 06:04:11.173697+00	132725538895691776	\N	member_removed	132725540007182336	127.0.0.1	\N	PUT /rooms/:room_id/bans/:user_id	\N	{132725608714076160}	[{"field": "role", "before": "member"}]	0	\N
131	2027-01-02 06:04:11.199769+00	132725540007182336	\N	user_blocked	132725542637010944	127.0.0.1	\N	PUT /blocks/:user_id	\N	{}	\N	0	\N
132	2027-01-02 06:04:11.211426+00	132725540007182336	\N	user_blocked	132725540879597568	127.0.0.1	\N	PUT /blocks/:user_id	\N	{}	\N	0	\N
133	2027-01-02 06:04:11.217921+00	132725540007182336	\N	user_unblocked	132725540879597568	127.0.0.1	\N	DELETE /blocks/:user_id	\N	{}	\N	0	\N
134	2027-01-02 06:04:11.236333+00	132725538895691776	\N	settings_changed		127.0.0.1	blocked_words: 2	PATCH /admin/settings	\N	{}	[{"after": "2", "field": "blocked_words", "before": "0"}, {"after": "jackpot, 禁句", "field": "added_words"}]	0	\N
135	2027-01-02 06:04:11.254279+00	132725538895691776	\N	room_created	132725609611657216	127.0.0.1	\N	POST /rooms	\N	{132725609611657216}	[{"after": "announcements", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725540879597568", "field": "member_ids"}]	0	\N
136	2027-01-02 06:04:11.265595+00	132725538895691776	\N	room_changed	132725609611657216	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132725609611657216}	[{"after": "admins", "field": "posts_from", "before": "members"}]	0	\N
137	2027-01-02 06:04:11.286695+00	132725538895691776	\N	member_role_changed	132725540879597568	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725609611657216}	[{"after": "admin", "field": "role", "before": "member"}]	0	\N
138	2027-01-02 06:04:11.294925+00	132725540879597568	\N	listener_added	132725609611657216	127.0.0.1	http://receiver.invalid/paused	POST /rooms/:room_id/outgoing-webhooks	\N	{132725609611657216}	\N	0	\N
139	2027-01-02 06:04:11.301822+00	132725540879597568	\N	listener_added	132725609611657216	127.0.0.1	http://receiver.invalid/resumed	POST /rooms/:room_id/outgoing-webhooks	\N	{132725609611657216}	\N	0	\N
140	2027-01-02 06:04:11.308501+00	132725538895691776	\N	member_role_changed	132725540879597568	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725609611657216}	[{"after": "member", "field": "role", "before": "admin"}]	0	\N
141	2027-01-02 06:04:11.319412+00	132725538895691776	\N	listener_confirmed	132725609611657216	127.0.0.1	http://receiver.invalid/resumed	POST /rooms/:room_id/outgoing-webhooks/:listener_id/confirm	\N	{132725609611657216}	\N	0	\N
142	2027-01-02 06:04:11.328812+00	132725538895691776	\N	room_created	132725609922035712	127.0.0.1	\N	POST /rooms	\N	{132725609922035712}	[{"after": "Partners", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776", "field": "member_ids"}]	0	\N
143	2027-01-02 06:04:11.536575+00	132725610794450944	\N	user_registered	132725610794450944	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
144	2027-01-02 06:04:11.540868+00	132725610794450944	\N	signed_in	132725610794450944	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
145	2027-01-02 06:04:11.547575+00	132725538895691776	\N	user_changed	132725610794450944	127.0.0.1	guest: true	PATCH /admin/users/:user_id	\N	{}	[{"after": "true", "field": "guest", "before": "false"}]	0	\N
146	2027-01-02 06:04:11.547575+00	132725538895691776	\N	user_changed	132725610794450944	127.0.0.1	expires_at: 2099-01-01T00:00:00Z	PATCH /admin/users/:user_id	\N	{}	[{"after": "2099-01-01T00:00:00Z", "field": "expires_at"}]	0	\N
147	2027-01-02 06:04:11.561312+00	132725538895691776	\N	member_added	132725610794450944	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725609922035712}	[{"after": "member", "field": "role"}]	0	\N
148	2027-01-02 06:04:11.571648+00	132725538895691776	\N	invite_made	132725610941251584	127.0.0.1	\N	POST /invites	\N	{132725609922035712}	[{"after": "132725538895691776", "field": "inviter_id"}, {"after": "2027-01-09T06:04:11.571647813Z", "field": "expires_at"}, {"after": "true", "field": "guest"}, {"after": "86400", "field": "guest_expires_in"}]	0	\N
149	2027-01-02 06:04:11.58279+00	132725538895691776	\N	group_created	132725610995777536	127.0.0.1	designers	POST /admin/groups	\N	{}	[{"after": "デザイン", "field": "name"}]	0	\N
150	2027-01-02 06:04:11.58279+00	132725538895691776	\N	group_changed	132725610995777536	127.0.0.1	designers	POST /admin/groups	\N	{132725609922035712}	[{"after": "132725609922035712", "field": "linked_room_ids"}]	0	\N
151	2027-01-02 06:04:11.601454+00	132725538895691776	\N	group_member_added	132725542637010944	127.0.0.1	designers	PUT /admin/groups/:group_id/members/:user_id	\N	{132725609922035712}	\N	0	\N
152	2027-01-02 06:04:11.665284+00	\N	company	group_created	132725611339710464	127.0.0.1	research	POST /auth/providers/:provider_id/identity	\N	{}	[{"after": "research", "field": "name"}]	0	\N
153	2027-01-02 06:04:11.665284+00	\N	company	group_member_added	132725540879597568	127.0.0.1	research	POST /auth/providers/:provider_id/identity	\N	{}	\N	0	\N
154	2027-01-02 06:04:11.683466+00	132725540879597568	\N	signed_in	132725540879597568	127.0.0.1	\N	POST /auth/identity	\N	{}	\N	0	\N
155	2027-01-02 06:04:11.701473+00	\N	manage	user_created	132725611486511104	127.0.0.1	\N	POST /Users	\N	{}	\N	0	\N
156	2027-01-02 06:04:11.723046+00	\N	manage	user_created	132725611578785792	127.0.0.1	\N	POST /Users	\N	{}	\N	0	\N
157	2027-01-02 06:04:11.738379+00	\N	manage	user_deactivated	132725611578785792	127.0.0.1	\N	DELETE /Users/:id	\N	{}	\N	0	\N
158	2027-01-02 06:04:11.755258+00	\N	manage	group_created	132725611713003520	127.0.0.1	sales	POST /Groups	\N	{}	[{"after": "Sales", "field": "name"}, {"after": "132725611486511104", "field": "member_ids"}]	0	\N
159	2027-01-02 06:04:11.912717+00	132725538895691776	\N	user_created	132725612354732032	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
160	2027-01-02 06:04:11.912717+00	132725538895691776	\N	user_created	132725612354732033	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
161	2027-01-02 06:04:11.912717+00	132725538895691776	\N	user_created	132725612354732034	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
162	2027-01-02 06:04:11.917611+00	132725538895691776	\N	group_created	132725612396675072	127.0.0.1	accounting	\N	\N	{}	[{"after": "accounting", "field": "name"}, {"after": "132725612354732033", "field": "member_ids"}]	0	\N
163	2027-01-02 06:04:11.926433+00	132725538895691776	\N	directory_synced		127.0.0.1	Users: 3 created, 0 updated, 0 deactivated, 0 reactivated. Groups: 1 created, 0 updated, 0 deleted. Problems: 0.	\N	\N	{}	\N	0	\N
164	2027-01-02 06:04:11.951408+00	132725538895691776	\N	user_deactivated	132725612354732032	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
165	2027-01-02 06:04:11.959238+00	132725538895691776	\N	directory_synced		127.0.0.1	Users: 0 created, 0 updated, 1 deactivated, 0 reactivated. Groups: 0 created, 0 updated, 0 deleted. Problems: 0.	\N	\N	{}	\N	0	\N
166	2027-01-02 06:04:12.14861+00	132725612354732033	\N	signed_in	132725612354732033	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
167	2027-01-02 06:04:12.303562+00	132725612354732034	\N	signed_in	132725612354732034	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
168	2027-01-02 06:04:12.309634+00	132725538895691776	\N	admin_named	132725612354732034	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
169	2027-01-02 06:04:12.631128+00	132725612354732034	\N	signed_in	132725612354732034	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
170	2027-01-02 06:04:12.639204+00	132725538895691776	\N	token_issued	132725540007182336	127.0.0.1	expires at 2027-02-01T06:04:12.639203764Z	POST /admin/tokens	\N	{}	\N	0	\N
171	2027-01-02 06:04:12.656655+00	132725538895691776	\N	credential_revoked	132725540007182336	127.0.0.1	132725615416573952	DELETE /admin/users/:user_id/credentials/:credential_id	\N	{}	\N	0	\N
172	2027-01-02 06:04:12.664626+00	132725538895691776	\N	token_issued	132725540007182336	127.0.0.1	expires at 2027-02-01T06:04:12.664625594Z	POST /admin/tokens	\N	{}	\N	0	\N
173	2027-01-02 06:04:12.67169+00	\N	manage	token_issued	132725540007182336	127.0.0.1	expires at 2027-02-01T06:04:12.671690158Z	POST /admin/tokens	\N	{}	\N	0	\N
174	2027-01-02 06:04:12.679519+00	\N	former	token_issued	132725540007182336	127.0.0.1	expires at 2027-02-01T06:04:12.679518625Z	POST /admin/tokens	\N	{}	\N	0	\N
175	2027-01-02 06:04:12.686076+00	132725540007182336	manage	assistant_added	132725540007182336	127.0.0.1	Kiosk	POST /auth/assistants	\N	{}	\N	0	\N
176	2027-01-02 06:04:12.833414+00	132725616234463232	\N	user_registered	132725616234463232	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
177	2027-01-02 06:04:12.840446+00	132725616234463232	\N	signed_in	132725616234463232	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
178	2027-01-02 06:04:12.846257+00	\N	manage	token_issued	132725616234463232	127.0.0.1	expires at 2027-02-01T06:04:12.846256895Z	POST /admin/tokens	\N	{}	\N	0	\N
179	2027-01-02 06:04:12.851929+00	132725616234463232	\N	sign_in_ended	132725616234463232	127.0.0.1	\N	DELETE /auth/sign-ins	\N	{}	\N	0	\N
180	2027-01-02 06:04:13.002313+00	132725542637010944	\N	sign_in_code_created	132725542637010944	127.0.0.1	\N	POST /auth/qr-code	\N	{}	\N	0	\N
181	2027-01-02 06:04:13.054429+00	132725538895691776	\N	rooms_exported		127.0.0.1	\N	POST /admin/exports	\N	{}	[{"after": "132725617144627200", "field": "export_id"}, {"after": "kodama", "field": "format"}]	0	\N
182	2027-01-02 06:04:13.062155+00	132725538895691776	\N	export_downloaded		127.0.0.1	\N	GET /exports/:export_id	\N	{}	[{"after": "132725617144627200", "field": "export_id"}]	0	\N
183	2027-01-02 06:04:13.180215+00	132725538895691776	\N	rooms_exported		127.0.0.1	\N	POST /admin/exports	\N	{}	[{"after": "132725617681498112", "field": "export_id"}, {"after": "kodama", "field": "format"}]	0	\N
184	2027-01-02 06:04:13.213016+00	132725540879597568	\N	assistant_added	132725540879597568	127.0.0.1	confidential client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
185	2027-01-02 06:04:13.265068+00	132725540007182336	manage	assistant_added	132725540007182336	127.0.0.1	public client (OAuth, read, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
186	2027-01-02 06:04:13.282261+00	132725540879597568	\N	assistant_added	132725540879597568	127.0.0.1	public client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
187	2027-01-02 06:04:13.299546+00	\N	\N	assistant_removed	132725540879597568	127.0.0.1	public client (OAuth, write, assistant.example): revoked by the client	POST /revoke	\N	{}	\N	0	\N
188	2027-01-02 06:04:13.310697+00	132725542637010944	\N	assistant_added	132725542637010944	127.0.0.1	public client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
189	2027-01-02 06:04:13.323631+00	132725538895691776	\N	bot_added	132725618289672192	127.0.0.1	ops; rights: read, write, users, rooms; protocol: slack	POST /admin/bots	\N	{}	[{"after": "read, rooms, users, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}]	0	\N
190	2027-01-02 06:04:13.585411+00	132725618289672192	\N	room_created	132725619388579840	127.0.0.1	\N	conversations.create	\N	{132725619388579840}	[{"after": "ownerless", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725618289672192", "field": "owner_id"}, {"after": "132725618289672192", "field": "member_ids"}]	0	\N
191	2027-01-02 06:04:13.601942+00	132725618289672192	\N	room_created	132725619455688704	127.0.0.1	\N	conversations.create	\N	{132725619455688704}	[{"after": "incidents", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725618289672192", "field": "owner_id"}, {"after": "132725618289672192", "field": "member_ids"}]	0	\N
192	2027-01-02 06:04:13.621692+00	132725618289672192	\N	member_added	132725540879597568	127.0.0.1	\N	conversations.invite	\N	{132725619455688704}	[{"after": "member", "field": "role"}]	0	\N
193	2027-01-02 06:04:13.629207+00	132725618289672192	\N	room_handed_over	132725540879597568	127.0.0.1	incidents (132725619455688704)	conversations.invite	\N	{132725619455688704}	[{"after": "132725540879597568", "field": "owner_id"}]	0	\N
194	2027-01-02 06:04:13.649259+00	132725618289672192	\N	room_changed	132725619455688704	127.0.0.1	\N	conversations.setPurpose	\N	{132725619455688704}	[{"field": "topic"}]	0	\N
195	2027-01-02 06:04:14.08182+00	132725538895691776	\N	bot_added	132725621468954624	127.0.0.1	socket	POST /admin/bots	\N	{}	[{"after": "read, write", "field": "rights"}]	0	\N
196	2027-01-02 06:04:14.094651+00	132725540879597568	\N	member_added	132725621468954624	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725619455688704}	[{"after": "member", "field": "role"}]	0	\N
197	2027-01-02 06:04:14.245045+00	132725538895691776	\N	bot_added	132725622156820480	127.0.0.1	tickets; rights: read, write, list_channels; protocol: slack	POST /admin/bots	\N	{}	[{"after": "list_channels, read, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}, {"after": "channel_created", "field": "subscriptions", "before": "*"}, {"after": "file, global_commands, home_tab", "field": "features"}]	0	\N
198	2027-01-02 06:04:14.461056+00	132725538895691776	\N	room_created	132725623062790144	127.0.0.1	\N	POST /rooms	\N	{132725623062790144}	[{"after": "Planning", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725538895691776", "field": "owner_id"}, {"after": "132725538895691776, 132725540007182336, 132725540879597568, 132725542637010944", "field": "member_ids"}]	0	\N
199	2027-01-02 06:04:14.468682+00	132725538895691776	\N	room_changed	132725623062790144	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132725623062790144}	[{"field": "topic"}]	0	\N
200	2027-01-02 06:04:14.477597+00	132725538895691776	\N	member_added	132725556545323008	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725623062790144}	[{"after": "member", "field": "role"}]	0	\N
201	2027-01-02 06:04:14.785286+00	132725538895691776	\N	settings_changed		127.0.0.1	link_previews: true	PATCH /admin/settings	\N	{}	[{"after": "true", "field": "link_previews", "before": "false"}]	0	\N
202	2027-01-02 06:04:17.136934+00	132725540007182336	\N	member_removed	132725540007182336	127.0.0.1	\N	POST /rooms/:room_id/leave	\N	{132725623062790144}	[{"field": "role", "before": "member"}]	0	\N
203	2027-01-02 06:04:17.145755+00	132725538895691776	\N	room_changed	132725623062790144	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132725623062790144}	[{"after": "Spring planning", "field": "name", "before": "Planning"}]	0	\N
204	2027-01-02 06:04:24.32509+00	132725664435404800	\N	user_registered	132725664435404800	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
205	2027-01-02 06:04:24.329857+00	132725664435404800	\N	signed_in	132725664435404800	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
206	2027-01-02 06:04:24.557175+00	132725665408483328	\N	user_registered	132725665408483328	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
207	2027-01-02 06:04:24.561412+00	132725665408483328	\N	signed_in	132725665408483328	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
208	2027-01-02 06:04:24.747019+00	132725666205401088	\N	user_registered	132725666205401088	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
209	2027-01-02 06:04:24.752057+00	132725666205401088	\N	signed_in	132725666205401088	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
210	2027-01-02 06:04:24.903655+00	132725666859712512	\N	user_registered	132725666859712512	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
211	2027-01-02 06:04:24.908519+00	132725666859712512	\N	signed_in	132725666859712512	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
212	2027-01-02 06:04:24.915256+00	132725664435404800	\N	room_created	132725666910044160	127.0.0.1	\N	POST /rooms	\N	{132725666910044160}	[{"after": "Night shift", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725664435404800", "field": "owner_id"}, {"after": "132725664435404800, 132725665408483328, 132725666205401088, 132725666859712512", "field": "member_ids"}]	0	\N
213	2027-01-02 06:04:24.923373+00	132725538895691776	\N	user_changed	132725666205401088	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "jiro@example.com", "field": "email"}]	0	\N
214	2027-01-02 06:04:25.002773+00	132725538895691776	\N	group_created	132725667274948608	127.0.0.1	on-call	POST /admin/groups	\N	{}	[{"after": "On call", "field": "name"}]	0	\N
215	2027-01-02 06:04:25.002773+00	132725538895691776	\N	group_changed	132725667274948608	127.0.0.1	on-call	POST /admin/groups	\N	{132725666910044160}	[{"after": "132725666910044160", "field": "linked_room_ids"}]	0	\N
216	2027-01-02 06:04:25.157799+00	132725667925065728	\N	user_registered	132725667925065728	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
217	2027-01-02 06:04:25.16208+00	132725667925065728	\N	signed_in	132725667925065728	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
218	2027-01-02 06:04:25.168076+00	132725538895691776	\N	group_member_added	132725667925065728	127.0.0.1	on-call	PUT /admin/groups/:group_id/members/:user_id	\N	{132725666910044160}	\N	0	\N
219	2027-01-02 06:04:25.177282+00	132725664435404800	\N	listener_added	132725666910044160	127.0.0.1	http://receiver.invalid/streams	POST /rooms/:room_id/outgoing-webhooks	\N	{132725666910044160}	\N	0	\N
220	2027-01-02 06:04:26.419185+00	132725538895691776	\N	settings_changed		127.0.0.1	name: 森の Team, registration: open, invites: members, emoji: members, edit_window_s: 86400, max_file_size: 50000000, retention_days: 36500, room_retention: owners, email_domains: [example.com], file_quota_per_person: 900000000	PATCH /admin/settings	\N	{}	[{"after": "森の Team", "field": "name", "before": "Kodama"}, {"after": "86400", "field": "edit_window_s", "before": "0"}, {"after": "50000000", "field": "max_file_size", "before": "104857600"}, {"after": "36500", "field": "retention_days", "before": "0"}, {"after": "owners", "field": "room_retention", "before": "admins"}, {"after": "example.com", "field": "email_domains"}, {"after": "900000000", "field": "file_quota_per_person", "before": "0"}]	0	\N
221	2027-01-02 06:04:26.434386+00	132725538895691776	\N	settings_changed		127.0.0.1	\N	PUT /admin/default-channels	\N	{}	[{"after": "132725561624625152", "field": "default_channels"}]	0	\N
222	2027-01-02 06:04:26.447344+00	132725538895691776	\N	settings_changed		127.0.0.1	\N	PATCH /admin/settings	\N	{}	[{"after": "36500", "field": "audit_retention_days", "before": "0"}]	0	\N
223	2027-01-02 06:04:26.455379+00	132725538895691776	\N	settings_changed		127.0.0.1	offline_storage: false	PATCH /admin/settings	\N	{}	[{"after": "false", "field": "offline_storage", "before": "true"}]	0	\N
224	2027-01-02 06:04:26.472024+00	132725538895691776	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"after": "kodama", "field": "openid.partner.client-id"}, {"field": "openid.partner.client-secret"}, {"after": "https://partner.invalid", "field": "openid.partner.issuer"}, {"after": "admins", "field": "permissions.export-rooms", "before": "everyone"}, {"after": "12", "field": "sign-in.min-password-length", "before": "8"}]	0	\N
225	2027-01-02 06:04:28.493748+00	\N	kodama	api_key_revoked	former		\N	kodama apikey revoke	\N	{}	\N	0	\N
226	2027-01-02 06:04:28.577575+00	132725542637010944	\N	room_deleted	132725547796004864	127.0.0.1	old news	DELETE /rooms/:room_id	\N	{}	\N	0	\N
227	2027-01-02 06:04:28.585435+00	132725538895691776	\N	settings_changed		127.0.0.1	meeting_url_template: https://chat.example.com/meet/{id}	PATCH /admin/settings	\N	{}	[{"after": "https://chat.example.com/meet/{id}", "field": "meeting_url_template"}]	0	\N
228	2027-01-02 06:04:28.658914+00	132725664435404800	\N	member_added	132725556545323008	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132725666910044160}	[{"after": "member", "field": "role"}]	0	\N
229	2027-01-02 06:04:30.937441+00	132725538895691776	\N	group_member_removed	132725667925065728	127.0.0.1	on-call	DELETE /admin/groups/:group_id/members/:user_id	\N	{132725666910044160}	\N	0	\N
230	2027-01-02 06:04:30.944725+00	132725538895691776	\N	group_member_added	132725616234463232	127.0.0.1	on-call	PUT /admin/groups/:group_id/members/:user_id	\N	{132725666910044160}	\N	0	\N
\.

COPY audit_log_queue (id, number, queued_at) FROM STDIN;
1	1	2027-01-02 06:03:51.691407+00
2	2	2027-01-02 06:03:53.383071+00
3	3	2027-01-02 06:03:54.397179+00
4	4	2027-01-02 06:03:54.431862+00
5	5	2027-01-02 06:03:54.659672+00
6	6	2027-01-02 06:03:54.668849+00
7	7	2027-01-02 06:03:54.867739+00
8	8	2027-01-02 06:03:54.876474+00
9	9	2027-01-02 06:03:55.068344+00
10	10	2027-01-02 06:03:55.075269+00
11	11	2027-01-02 06:03:55.28694+00
12	12	2027-01-02 06:03:55.294406+00
13	13	2027-01-02 06:03:55.733489+00
14	14	2027-01-02 06:03:55.94243+00
15	15	2027-01-02 06:03:56.276594+00
16	16	2027-01-02 06:03:56.288319+00
17	17	2027-01-02 06:03:56.456194+00
18	18	2027-01-02 06:03:56.48445+00
19	19	2027-01-02 06:03:56.4992+00
20	20	2027-01-02 06:03:56.516973+00
21	21	2027-01-02 06:03:56.549847+00
22	22	2027-01-02 06:03:56.570066+00
23	23	2027-01-02 06:03:56.584163+00
24	24	2027-01-02 06:03:56.824597+00
25	25	2027-01-02 06:03:56.841526+00
26	26	2027-01-02 06:03:56.862332+00
27	27	2027-01-02 06:03:56.87348+00
28	28	2027-01-02 06:03:56.883458+00
29	29	2027-01-02 06:03:57.067661+00
30	30	2027-01-02 06:03:57.484951+00
31	31	2027-01-02 06:03:58.279122+00
32	32	2027-01-02 06:03:58.291671+00
33	33	2027-01-02 06:03:58.307406+00
34	34	2027-01-02 06:03:58.39879+00
35	35	2027-01-02 06:03:58.408285+00
36	36	2027-01-02 06:03:58.416697+00
37	37	2027-01-02 06:03:58.43233+00
38	38	2027-01-02 06:03:58.441619+00
39	39	2027-01-02 06:03:58.449635+00
40	40	2027-01-02 06:03:58.480341+00
41	41	2027-01-02 06:03:58.492652+00
42	42	2027-01-02 06:03:58.521196+00
43	43	2027-01-02 06:03:58.558011+00
44	44	2027-01-02 06:03:58.604151+00
45	45	2027-01-02 06:03:58.650532+00
46	46	2027-01-02 06:03:58.665065+00
47	47	2027-01-02 06:03:58.697533+00
48	48	2027-01-02 06:03:58.752372+00
49	49	2027-01-02 06:03:58.781442+00
50	50	2027-01-02 06:03:58.796545+00
51	51	2027-01-02 06:03:58.809337+00
52	52	2027-01-02 06:03:58.820516+00
53	53	2027-01-02 06:03:58.835422+00
54	54	2027-01-02 06:03:59.26995+00
55	55	2027-01-02 06:03:59.298436+00
56	56	2027-01-02 06:03:59.308395+00
57	57	2027-01-02 06:03:59.319227+00
58	58	2027-01-02 06:03:59.604168+00
59	59	2027-01-02 06:03:59.764261+00
60	60	2027-01-02 06:03:59.775874+00
61	61	2027-01-02 06:03:59.79141+00
62	62	2027-01-02 06:03:59.814143+00
63	63	2027-01-02 06:03:59.84624+00
64	64	2027-01-02 06:04:00.365721+00
65	65	2027-01-02 06:04:00.52499+00
66	66	2027-01-02 06:04:00.549565+00
67	67	2027-01-02 06:04:00.630764+00
68	68	2027-01-02 06:04:00.706296+00
69	69	2027-01-02 06:04:00.726367+00
70	70	2027-01-02 06:04:00.975757+00
71	71	2027-01-02 06:04:00.982485+00
72	72	2027-01-02 06:04:00.991867+00
73	73	2027-01-02 06:04:01.16192+00
74	74	2027-01-02 06:04:01.17215+00
75	75	2027-01-02 06:04:01.180287+00
76	76	2027-01-02 06:04:01.227166+00
77	77	2027-01-02 06:04:01.239163+00
78	78	2027-01-02 06:04:01.316441+00
79	79	2027-01-02 06:04:01.331693+00
80	80	2027-01-02 06:04:01.346352+00
81	81	2027-01-02 06:04:01.361445+00
82	82	2027-01-02 06:04:01.375174+00
83	83	2027-01-02 06:04:01.384832+00
84	84	2027-01-02 06:04:01.395559+00
85	85	2027-01-02 06:04:01.406977+00
86	86	2027-01-02 06:04:01.416912+00
87	86	2027-01-02 06:04:01.428153+00
88	87	2027-01-02 06:04:01.582209+00
89	88	2027-01-02 06:04:01.588624+00
90	89	2027-01-02 06:04:01.758793+00
91	90	2027-01-02 06:04:02.080707+00
92	91	2027-01-02 06:04:02.262988+00
93	92	2027-01-02 06:04:02.270244+00
94	93	2027-01-02 06:04:02.285589+00
95	94	2027-01-02 06:04:02.441616+00
96	95	2027-01-02 06:04:02.441616+00
97	96	2027-01-02 06:04:02.460001+00
98	97	2027-01-02 06:04:02.466503+00
99	98	2027-01-02 06:04:02.477615+00
100	99	2027-01-02 06:04:02.484877+00
101	100	2027-01-02 06:04:02.646203+00
102	101	2027-01-02 06:04:02.651697+00
103	102	2027-01-02 06:04:02.65705+00
104	103	2027-01-02 06:04:02.664442+00
105	104	2027-01-02 06:04:03.348251+00
106	105	2027-01-02 06:04:03.426198+00
107	106	2027-01-02 06:04:04.485598+00
108	107	2027-01-02 06:04:04.49313+00
109	108	2027-01-02 06:04:04.643092+00
110	109	2027-01-02 06:04:04.646623+00
111	110	2027-01-02 06:04:04.653169+00
112	111	2027-01-02 06:04:04.814876+00
113	112	2027-01-02 06:04:04.819647+00
114	113	2027-01-02 06:04:04.829233+00
115	114	2027-01-02 06:04:04.845468+00
116	115	2027-01-02 06:04:04.851176+00
117	116	2027-01-02 06:04:04.851176+00
118	117	2027-01-02 06:04:06.316681+00
119	118	2027-01-02 06:04:07.905851+00
120	119	2027-01-02 06:04:09.478218+00
121	120	2027-01-02 06:04:11.040784+00
122	121	2027-01-02 06:04:11.055554+00
123	122	2027-01-02 06:04:11.09308+00
124	123	2027-01-02 06:04:11.10113+00
125	124	2027-01-02 06:04:11.107463+00
126	125	2027-01-02 06:04:11.118539+00
127	126	2027-01-02 06:04:11.130623+00
128	127	2027-01-02 06:04:11.149353+00
129	128	2027-01-02 06:04:11.153843+00
130	129	2027-01-02 06:04:11.174188+00
131	130	2027-01-02 06:04:11.174188+00
132	131	2027-01-02 06:04:11.200413+00
133	132	2027-01-02 06:04:11.21151+00
134	133	2027-01-02 06:04:11.218028+00
135	134	2027-01-02 06:04:11.236808+00
136	135	2027-01-02 06:04:11.254425+00
137	136	2027-01-02 06:04:11.265595+00
138	137	2027-01-02 06:04:11.286773+00
139	138	2027-01-02 06:04:11.295118+00
140	139	2027-01-02 06:04:11.301994+00
141	140	2027-01-02 06:04:11.308587+00
142	141	2027-01-02 06:04:11.321021+00
143	142	2027-01-02 06:04:11.328931+00
144	143	2027-01-02 06:04:11.53679+00
145	144	2027-01-02 06:04:11.541028+00
146	145	2027-01-02 06:04:11.547722+00
147	146	2027-01-02 06:04:11.547722+00
148	147	2027-01-02 06:04:11.561379+00
149	148	2027-01-02 06:04:11.571857+00
150	149	2027-01-02 06:04:11.585052+00
151	150	2027-01-02 06:04:11.585052+00
152	151	2027-01-02 06:04:11.601904+00
153	152	2027-01-02 06:04:11.666265+00
154	153	2027-01-02 06:04:11.666265+00
155	154	2027-01-02 06:04:11.683625+00
156	155	2027-01-02 06:04:11.697432+00
157	156	2027-01-02 06:04:11.721734+00
158	157	2027-01-02 06:04:11.737249+00
159	158	2027-01-02 06:04:11.755807+00
160	159	2027-01-02 06:04:11.90398+00
161	160	2027-01-02 06:04:11.90398+00
162	161	2027-01-02 06:04:11.90398+00
163	162	2027-01-02 06:04:11.917971+00
164	163	2027-01-02 06:04:11.927545+00
165	164	2027-01-02 06:04:11.951544+00
166	165	2027-01-02 06:04:11.960372+00
167	166	2027-01-02 06:04:12.148765+00
168	167	2027-01-02 06:04:12.303708+00
169	168	2027-01-02 06:04:12.309738+00
170	169	2027-01-02 06:04:12.631284+00
171	170	2027-01-02 06:04:12.63936+00
172	171	2027-01-02 06:04:12.657246+00
173	172	2027-01-02 06:04:12.664758+00
174	173	2027-01-02 06:04:12.672752+00
175	174	2027-01-02 06:04:12.679771+00
176	175	2027-01-02 06:04:12.686237+00
177	176	2027-01-02 06:04:12.833593+00
178	177	2027-01-02 06:04:12.84061+00
179	178	2027-01-02 06:04:12.846457+00
180	179	2027-01-02 06:04:12.852645+00
181	180	2027-01-02 06:04:13.003237+00
182	181	2027-01-02 06:04:13.05497+00
183	182	2027-01-02 06:04:13.062479+00
184	183	2027-01-02 06:04:13.180605+00
185	184	2027-01-02 06:04:13.213849+00
186	185	2027-01-02 06:04:13.265332+00
187	186	2027-01-02 06:04:13.282423+00
188	187	2027-01-02 06:04:13.299659+00
189	188	2027-01-02 06:04:13.31178+00
190	189	2027-01-02 06:04:13.324141+00
191	190	2027-01-02 06:04:13.58553+00
192	191	2027-01-02 06:04:13.602073+00
193	192	2027-01-02 06:04:13.621861+00
194	193	2027-01-02 06:04:13.629796+00
195	194	2027-01-02 06:04:13.649259+00
196	195	2027-01-02 06:04:14.082197+00
197	196	2027-01-02 06:04:14.09527+00
198	197	2027-01-02 06:04:14.245355+00
199	198	2027-01-02 06:04:14.461155+00
200	199	2027-01-02 06:04:14.468682+00
201	200	2027-01-02 06:04:14.477657+00
202	201	2027-01-02 06:04:14.785998+00
203	202	2027-01-02 06:04:17.136995+00
204	203	2027-01-02 06:04:17.145755+00
205	204	2027-01-02 06:04:24.325233+00
206	205	2027-01-02 06:04:24.329995+00
207	206	2027-01-02 06:04:24.55737+00
208	207	2027-01-02 06:04:24.561567+00
209	208	2027-01-02 06:04:24.74715+00
210	209	2027-01-02 06:04:24.752227+00
211	210	2027-01-02 06:04:24.903855+00
212	211	2027-01-02 06:04:24.908758+00
213	212	2027-01-02 06:04:24.915391+00
214	213	2027-01-02 06:04:24.923555+00
215	214	2027-01-02 06:04:25.002865+00
216	215	2027-01-02 06:04:25.002865+00
217	216	2027-01-02 06:04:25.158019+00
218	217	2027-01-02 06:04:25.162233+00
219	218	2027-01-02 06:04:25.168157+00
220	219	2027-01-02 06:04:25.178334+00
221	220	2027-01-02 06:04:26.419308+00
222	221	2027-01-02 06:04:26.434881+00
223	222	2027-01-02 06:04:26.448281+00
224	223	2027-01-02 06:04:26.455473+00
225	224	2027-01-02 06:04:26.472217+00
226	225	2027-01-02 06:04:28.497094+00
227	226	2027-01-02 06:04:28.577647+00
228	227	2027-01-02 06:04:28.58604+00
229	228	2027-01-02 06:04:28.658974+00
230	229	2027-01-02 06:04:30.937498+00
231	230	2027-01-02 06:04:30.94478+00
\.

COPY block_image_key (only_row, secret) FROM STDIN;
t	X_Osrw_GOcrBt1FAL_nSgDd6Hi6tN65UBlao5jsUrI4
\.

COPY bot_events (event_id, subscription_id, after_seq, kind, seq, user_id, detail, happened_at, attempts, retry_reason, due_at) FROM STDIN;
9	1	0	user_changed	\N	132725621468954624	joined	2027-01-02 06:04:14.082937+00	5	http_error	1970-01-01 00:00:00+00
10	4	3	joined	\N	132725621468954624	132725540879597568	2027-01-02 06:04:14.103874+00	5	http_error	1970-01-01 00:00:00+00
11	6	3	joined	\N	132725621468954624	132725540879597568	2027-01-02 06:04:14.103897+00	0		-infinity
12	4	4	reaction_added	4	132725540879597568	:blossom:	2027-01-02 06:04:14.14167+00	0		-infinity
13	6	4	reaction_added	4	132725540879597568	:blossom:	2027-01-02 06:04:14.141695+00	0		-infinity
14	1	0	user_changed	\N	132725622156820480	joined	2027-01-02 06:04:14.246466+00	0		-infinity
16	1	0	user_changed	\N	132725664435404800	joined	2027-01-02 06:04:24.326507+00	0		-infinity
17	1	0	user_changed	\N	132725665408483328	joined	2027-01-02 06:04:24.55838+00	0		-infinity
18	1	0	user_changed	\N	132725666205401088	joined	2027-01-02 06:04:24.748121+00	0		-infinity
19	1	0	user_changed	\N	132725666859712512	joined	2027-01-02 06:04:24.905098+00	0		-infinity
20	1	0	user_changed	\N	132725666205401088	\N	2027-01-02 06:04:24.925465+00	0		-infinity
21	1	0	user_changed	\N	132725667925065728	joined	2027-01-02 06:04:25.159183+00	0		-infinity
\.

COPY bot_socket_tickets (hash, token_id, expires_at) FROM STDIN;
IUDTUPTu2Esm2CpIOj9vmv5i001C609ZnFQX3WxEPd4	132725621468954625	2027-01-02 06:05:14.115748+00
\.

COPY bot_subscriptions (subscription_id, user_id, room_id, queued_seq, due_at, user_events) FROM STDIN;
1	132725618289672192	\N	0	2027-01-02 06:04:45.448775+00	t
3	132725618289672192	132725619388579840	0	2027-01-02 06:04:13.73337+00	t
4	132725618289672192	132725619455688704	3	2027-01-02 06:04:45.449432+00	t
5	132725621468954624	\N	0	-infinity	f
6	132725621468954624	132725619455688704	3	-infinity	t
9	132725622156820480	\N	0	-infinity	f
10	132725622156820480	132725622232317952	1	2027-01-02 06:04:14.38634+00	t
\.

COPY bot_tokens (token_id, hash, user_id, ended_at) FROM STDIN;
132725556545323009	yrUEicQgVuGVTJ0M0NITad1PLM0wj9Vb3VzfR5oPS4g	132725556545323008	2027-01-02 06:03:58.650037+00
132725556742455296	ah7L2MWbuaAYfuNUiez6N7l4oZRdDGhWwoXh8vQ7mBo	132725556545323008	\N
132725618289672193	K7NBYYtu5_XOpJvDd2jKzobXNlywHcKRX_WGbtlsrAM	132725618289672192	\N
132725621468954625	ko8HwdgkFiLcV1FRQTagZuaXWkyvY-TyMWsOjYspSTI	132725621468954624	\N
132725622156820481	SQ_0C0OQteNNbzjPfjVhmrQ-YmOCTIHEND8HvUGgJcA	132725622156820480	\N
\.

COPY bot_views (view_id, bot_id, user_id, root_id, previous_id, position, tab_id, room_id, trigger_id, external_id, version, source, content, submitting_until, expires_at) FROM STDIN;
132725622404284416	132725622156820480	132725540879597568	132725622404284416	\N	1	first	132725622232317952	132725622332981248	first	1	{"type":"modal","callback_id":"","external_id":"first","private_metadata":"ticket-17","clear_on_close":false,"notify_on_close":false,"title":{"type":"plain_text","text":"first","emoji":true},"submit":{"type":"plain_text","text":"Send","emoji":true},"close":null,"blocks":[{"elements":[{"type":"button","action_id":"more","text":{"text":"More","type":"plain_text"}}],"type":"actions","block_id":"e7831c771e35"}]}	{"blocks":[{"type":"actions","elements":[{"type":"button","id":"a8154099cc61","dispatch":true,"label":"More"}]}],"title":"first","submit":"Send"}	-infinity	2027-01-09 06:04:14.306209+00
132725622572056576	132725622156820480	132725540879597568	132725622404284416	132725622404284416	2	first	132725622232317952	132725622496559104	second	2	{"type":"modal","callback_id":"","external_id":"second","private_metadata":"ticket-17","clear_on_close":false,"notify_on_close":false,"title":{"type":"plain_text","text":"second","emoji":true},"submit":{"type":"plain_text","text":"Send","emoji":true},"close":null,"blocks":[{"label":{"text":"Floor","type":"plain_text"},"type":"input","element":{"type":"plain_text_input","action_id":"66eae251fa5d"},"block_id":"6d5012934222"}]}	{"blocks":[{"type":"input","element":{"type":"text_input","id":"1c0a45f5b540"},"label":"Floor"}],"title":"second","submit":"Send"}	-infinity	2027-01-09 06:04:14.344637+00
132725622878240768	132725622156820480	132725540879597568	132725622878240768	\N	3	\N	\N	\N	\N	1	{"type":"home","callback_id":"","external_id":"","private_metadata":"","clear_on_close":false,"notify_on_close":false,"title":null,"submit":null,"close":null,"blocks":[{"slack_file":{"id":"F10AVB1CLR3LT"},"type":"image","alt_text":"Logo","block_id":"c1c2be9357b1"},{"image_url":"http://receiver.invalid/image","type":"image","alt_text":"Chart","block_id":"c7d308b96381"}]}	{"blocks":[{"type":"image","element":{"type":"image","alt":"Logo","url":"/api/v1/block-images/NEkh3z5_iT-hf0dJbQN-tUZEMTMyNzI1NjIyMTU2ODIwNDgwLzEzMjcyNTYyMjc2MDgwMDI1Nw","file_id":"132725622760800257"}},{"type":"image","element":{"type":"image","alt":"Chart","url":"/api/v1/block-images/UwsKKhyHvG5s9IPY6t8SBGmiaHR0cDovLzEyNy4wLjAuMTozNzM3NS9pbWFnZQ"}}]}	-infinity	\N
\.

COPY bots (user_id, url, secret, rights, commands, created_at, used_at, protocol, grants, features) FROM STDIN;
132725556545323008	http://receiver.invalid/bot	whsec_2f1gJea1V4skpazPwdjVphA9lwJx7wm+	{read,write}	[["deploy", "version", "Deploys"]]	2027-01-02 06:03:58.602282+00	2027-01-02 06:03:58.679388+00	kodama	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
132725618289672192	http://receiver.invalid/slack	whsec_7rXR8l14/ej5zS0yOAo7JXHRQCMSP4rg	{read,write}	[["ship", "", ""]]	2027-01-02 06:04:13.323631+00	2027-01-02 06:04:13.340083+00	slack	{users,rooms}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
132725621468954624	\N	\N	{read,write}	[]	2027-01-02 06:04:14.08182+00	2027-01-02 06:04:14.111448+00	slack	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
132725622156820480	http://receiver.invalid/slack-app	whsec_v2qmHrxwVCTi66lZ3GbWMnndrNWVhp11	{read,write}	[]	2027-01-02 06:04:14.245045+00	2027-01-02 06:04:14.297377+00	slack	{list_channels}	{"events": ["channel_created"], "home_tab": true, "shortcuts": [{"name": "File a ticket", "type": "message", "callback_id": "file", "description": "From this message"}], "request_urls": [], "global_commands": true, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
\.

COPY call_participants (call_id, user_id, device_id, session_id, position, member_since, seen_at) FROM STDIN;
132725682366054400	132725664435404800	phone-9	kodama-1-b0d0b05d:4	0	2027-01-02 06:04:24.915256+00	2027-01-02 06:04:28.599198+00
132725682366054400	132725665408483328	phone-10	kodama-1-b0d0b05d:5	1	2027-01-02 06:04:24.915256+00	2027-01-02 06:04:28.615124+00
\.

COPY calls (call_id, room_id, version, starter_id, user_ids, ringing_ids, meeting_url, client_id, started_at, active_at, ended_at, posted_at, declined_ids) FROM STDIN;
132725629454909440	132725623062790144	1	132725540879597568	{132725540879597568}	{132725538895691776,132725540007182336,132725542637010944,132725556545323008}	\N	d6178edd-da0c-4bfc-8718-b39d5fb47cba	2027-01-02 06:04:15.92659+00	\N	2027-01-02 06:04:16.01493+00	2027-01-02 06:04:16.035807+00	{}
132725629731733504	132725623062790144	3	132725540879597568	{132725540879597568,132725542637010944}	{132725556545323008,132725538895691776,132725540007182336}	\N	6728d5ed-c2ae-4de1-b4da-808231bd4154	2027-01-02 06:04:16.047899+00	2027-01-02 06:04:16.063305+00	2027-01-02 06:04:17.083193+00	2027-01-02 06:04:17.093716+00	{}
132725682366054400	132725666910044160	3	132725664435404800	{132725664435404800,132725665408483328}	{132725666205401088,132725667925065728}	https://chat.example.com/meet/74peabu6you7mn20dczuzw704owgj7i	358a3b57-c239-4531-8d95-f9f8aca7a3bd	2027-01-02 06:04:28.599198+00	2027-01-02 06:04:28.615124+00	\N	\N	{132725666859712512}
\.

COPY change_log (xid, topic, ids) FROM STDIN;
860	audit	\N
860	credentials	\N
861	audit	\N
861	credentials	\N
862	audit	\N
862	permission_holders	\N
863	audit	\N
864	audit	\N
865	audit	\N
866	audit	\N
867	audit	\N
868	audit	\N
869	audit	\N
870	audit	\N
871	audit	\N
872	audit	\N
872	credentials	\N
873	audit	\N
874	audit	\N
875	audit	\N
875	credentials	\N
877	profiles	\N
878	rooms	{132725547229773824}
879	rooms	{132725547473043456}
880	audit	\N
880	rooms	{132725547540152320}
881	audit	\N
881	rooms	{132725547661787136}
882	audit	\N
882	rooms	{132725547720507392}
883	audit	\N
883	rooms	{132725547796004864}
884	audit	\N
884	rooms	{132725547720507392}
884	rooms	{132725547720507392}
885	audit	\N
885	rooms	{132725547720507392}
885	rooms	{132725547720507392}
886	audit	\N
886	rooms	{132725547720507392}
886	rooms	{132725547720507392}
887	rooms	{132725547540152320}
888	rooms	{132725547540152320}
889	rooms	{132725547540152320}
890	rooms	{132725547540152320}
891	rooms	{132725547540152320}
892	rooms	{132725547540152320}
893	rooms	{132725547540152320}
894	rooms	{132725547540152320}
895	rooms	{132725547540152320}
896	rooms	{132725547540152320}
898	rooms	{132725547540152320}
899	rooms	{132725547540152320}
900	rooms	{132725547540152320}
901	rooms	{132725547229773824}
902	rooms	{132725547229773824}
903	rooms	{132725547661787136}
904	rooms	{132725547720507392}
905	rooms	{132725547796004864}
908	audit	\N
908	rooms	{132725547540152320}
909	audit	\N
909	rooms	{132725547720507392}
909	rooms	{132725547720507392}
910	audit	\N
910	room_access	\N
910	rooms	{132725547720507392}
910	rooms	{132725547720507392}
911	audit	\N
911	room_access	\N
911	rooms	{132725547540152320}
911	rooms	{132725547540152320}
912	audit	\N
912	rooms	{132725549335314432}
913	profiles	\N
914	profiles	\N
915	audit	\N
917	rooms	{132725549335314432}
917	rooms	{132725549335314432}
918	rooms	{132725549335314432}
919	rooms	{132725549335314432}
920	rooms	{132725549335314432}
921	rooms	{132725549335314432}
922	rooms	{132725549335314432}
923	rooms	{132725549335314432}
924	rooms	{132725549335314432}
925	rooms	{132725549335314432}
926	rooms	{132725549335314432}
927	saved_messages	\N
928	rooms	{132725549335314432}
929	rooms	{132725549335314432}
930	rooms	{132725549335314432}
932	rooms	{132725549335314432}
932	rooms	{132725549335314432}
933	rooms	{132725549335314432}
933	rooms	{132725549335314432}
939	audit	\N
939	rooms	{132725549335314432}
942	storage_usage	\N
944	storage_usage	\N
946	storage_usage	\N
947	rooms	{132725549335314432}
948	storage_usage	\N
952	audit	\N
952	rooms	{132725555186368512}
953	audit	\N
954	audit	\N
956	storage_usage	\N
957	rooms	{132725555186368512}
957	rooms	{132725555186368512}
958	rooms	{132725555186368512}
959	rooms	{132725555186368512}
960	rooms	{132725555186368512}
961	rooms	{132725555186368512}
961	storage_usage	\N
962	audit	\N
962	rooms	{132725555689684992}
963	audit	\N
964	audit	\N
964	room_access	{132725555689684992}
964	rooms	{132725555689684992}
965	audit	\N
966	audit	\N
967	audit	\N
967	rooms	{132725555903594496}
968	rooms	{132725555903594496}
969	audit	\N
969	room_access	{132725555903594496}
969	rooms	{132725555903594496}
970	audit	\N
970	rooms	{132725556083949568}
971	audit	\N
974	audit	\N
974	rooms	{132725556335607808}
975	audit	\N
975	credentials	\N
976	audit	\N
976	credentials	\N
977	audit	\N
977	rooms	{132725556083949568}
977	rooms	{132725556083949568}
979	rooms	{132725556083949568}
979	rooms	{132725556083949568}
981	audit	\N
985	audit	\N
985	rooms	{132725556083949568}
985	rooms	{132725556083949568}
986	rooms	{132725556083949568}
988	audit	\N
988	rooms	{132725556083949568}
988	rooms	{132725556083949568}
989	rooms	{132725556083949568}
990	audit	\N
991	audit	\N
992	audit	\N
993	audit	\N
994	rooms	{132725556083949568}
1001	audit	\N
1008	audit	\N
1009	audit	\N
1011	audit	\N
1016	rooms	{132725560160813056}
1019	storage_usage	\N
1021	rooms	{132725560160813056}
1021	rooms	{132725560160813056}
1023	rooms	{132725560160813056}
1023	rooms	{132725560160813056}
1025	audit	\N
1025	rooms	{132725560160813056}
1025	rooms	{132725560160813056}
1027	audit	\N
1028	audit	\N
1029	audit	\N
1029	credentials	\N
1029	permission_holders	\N
1030	audit	\N
1030	rooms	{132725561624625152}
1031	audit	\N
1031	credentials	\N
1031	profiles	\N
1033	letters	\N
1034	letters	\N
1037	letters	\N
1039	audit	\N
1041	audit	\N
1041	credentials	\N
1043	audit	\N
1046	audit	\N
1046	runtime_settings	\N
1048	storage_usage	\N
1049	rooms	{132725561624625152}
1049	rooms	{132725561624625152}
1050	audit	\N
1050	runtime_settings	\N
1051	audit	\N
1051	credentials	\N
1053	audit	\N
1054	audit	\N
1055	audit	\N
1056	audit	\N
1056	credentials	\N
1057	audit	\N
1058	audit	\N
1058	rooms	{132725561624625152}
1058	rooms	{132725561624625152}
1059	rooms	{132725561624625152}
1060	rooms	{132725561624625152}
1061	audit	\N
1062	audit	\N
1063	audit	\N
1064	audit	\N
1065	audit	\N
1066	audit	\N
1067	audit	\N
1068	audit	\N
1069	audit	\N
1070	audit	\N
1071	audit	\N
1072	audit	\N
1073	audit	\N
1074	audit	\N
1076	audit	\N
1079	audit	\N
1081	audit	\N
1082	audit	\N
1083	audit	\N
1084	audit	\N
1084	rooms	{132725549335314432}
1084	rooms	{132725549335314432}
1085	audit	\N
1086	audit	\N
1087	audit	\N
1088	audit	\N
1089	audit	\N
1090	audit	\N
1091	audit	\N
1092	audit	\N
1093	letters	\N
1094	letters	\N
1096	letters	\N
1098	letters	\N
1101	audit	\N
1103	letters	\N
1105	audit	\N
1105	letters	\N
1112	letters	\N
1115	letters	\N
1117	audit	\N
1117	letters	\N
1118	audit	\N
1119	audit	\N
1120	audit	\N
1121	audit	\N
1121	credentials	\N
1121	permission_holders	\N
1121	profiles	\N
1122	audit	\N
1123	audit	\N
1124	audit	\N
1124	rooms	{132725549335314432}
1124	rooms	{132725549335314432}
1125	rooms	{132725549335314432}
1126	audit	\N
1127	audit	\N
1127	credentials	\N
1127	permission_holders	\N
1127	profiles	\N
1127	room_access	\N
1127	rooms	{132725549335314432}
1127	rooms	{132725549335314432}
1128	letters	\N
1131	letters	\N
1134	audit	\N
1134	credentials	\N
1135	audit	\N
1135	credentials	\N
1136	audit	\N
1136	credentials	\N
1144	audit	\N
1144	rooms	{132725608714076160}
1145	audit	\N
1145	rooms	{132725608714076160}
1145	sending_rules	\N
1146	rooms	{132725608714076160}
1146	sending_rules	\N
1147	audit	\N
1148	audit	\N
1149	audit	\N
1150	audit	\N
1150	rooms	{132725609041231872}
1151	audit	\N
1152	rooms	{132725609041231872}
1153	audit	\N
1154	audit	\N
1154	room_access	{132725609041231872}
1154	rooms	{132725609041231872}
1155	audit	\N
1155	room_access	\N
1155	rooms	{132725608714076160}
1155	rooms	{132725608714076160}
1156	rooms	{132725609347416064}
1157	audit	\N
1157	sending_rules	\N
1158	audit	\N
1159	audit	\N
1161	audit	\N
1161	sending_rules	\N
1161	storage_usage	\N
1162	audit	\N
1162	rooms	{132725609611657216}
1163	audit	\N
1163	rooms	{132725609611657216}
1163	sending_rules	\N
1166	audit	\N
1166	rooms	{132725609611657216}
1166	sending_rules	\N
1167	audit	\N
1168	audit	\N
1169	audit	\N
1169	rooms	{132725609611657216}
1169	sending_rules	\N
1170	audit	\N
1171	audit	\N
1171	rooms	{132725609922035712}
1172	audit	\N
1173	audit	\N
1174	account_expiry	\N
1174	audit	\N
1174	credentials	\N
1174	permission_holders	\N
1174	profiles	\N
1175	audit	\N
1175	rooms	{132725609922035712}
1175	rooms	{132725609922035712}
1176	audit	\N
1177	audit	\N
1177	sending_rules	\N
1178	audit	\N
1178	group_sync_queue	\N
1178	permission_holders	\N
1179	group_sync_queue	\N
1179	rooms	{132725609922035712}
1179	rooms	{132725609922035712}
1180	rooms	{132725609922035712}
1180	rooms	{132725609922035712}
1182	audit	\N
1182	permission_holders	\N
1182	sending_rules	\N
1184	audit	\N
1187	audit	\N
1188	audit	\N
1189	audit	\N
1189	credentials	\N
1189	permission_holders	\N
1189	profiles	\N
1191	audit	\N
1191	permission_holders	\N
1191	sending_rules	\N
1196	audit	\N
1198	audit	\N
1198	permission_holders	\N
1198	sending_rules	\N
1199	audit	\N
1202	audit	\N
1202	credentials	\N
1202	profiles	\N
1204	audit	\N
1205	audit	\N
1206	audit	\N
1207	audit	\N
1207	credentials	\N
1207	permission_holders	\N
1209	audit	\N
1210	audit	\N
1211	audit	\N
1211	credentials	\N
1212	audit	\N
1213	audit	\N
1214	audit	\N
1215	audit	\N
1216	audit	\N
1217	audit	\N
1218	audit	\N
1219	audit	\N
1219	credentials	\N
1220	audit	\N
1222	storage_usage	\N
1223	rooms	{132725549335314432}
1225	audit	\N
1226	audit	\N
1231	audit	\N
1233	audit	\N
1241	audit	\N
1244	audit	\N
1247	audit	\N
1248	audit	\N
1249	audit	\N
1249	credentials	\N
1251	audit	\N
1251	rooms	{132725619388579840}
1253	audit	\N
1253	rooms	{132725619455688704}
1255	audit	\N
1255	rooms	{132725619455688704}
1255	rooms	{132725619455688704}
1257	audit	\N
1257	rooms	{132725619455688704}
1258	audit	\N
1258	rooms	{132725619455688704}
1264	rooms	{132725619455688704}
1264	rooms	{132725619455688704}
1278	rooms	{132725619455688704}
1278	rooms	{132725619455688704}
1281	rooms	{132725619455688704}
1282	rooms	{132725619455688704}
1287	storage_usage	\N
1292	rooms	{132725619455688704}
1302	audit	\N
1302	credentials	\N
1303	audit	\N
1303	rooms	{132725619455688704}
1303	rooms	{132725619455688704}
1306	rooms	{132725619455688704}
1307	rooms	{132725619455688704}
1318	audit	\N
1318	credentials	\N
1319	rooms	{132725622232317952}
1321	rooms	{132725622232317952}
1339	storage_usage	\N
1348	rooms	{132725547229773824}
1349	audit	\N
1349	rooms	{132725623062790144}
1350	audit	\N
1350	rooms	{132725623062790144}
1351	audit	\N
1351	rooms	{132725623062790144}
1351	rooms	{132725623062790144}
1352	rooms	{132725623062790144}
1352	rooms	{132725623062790144}
1353	rooms	{132725623062790144}
1355	rooms	{132725623062790144}
1356	rooms	{132725623062790144}
1357	push_notices	\N
1359	rooms	{132725623062790144}
1360	push_notices	\N
1361	rooms	{132725623062790144}
1363	rooms	{132725623062790144}
1364	rooms	{132725623062790144}
1365	rooms	{132725623062790144}
1366	rooms	{132725623062790144}
1367	rooms	{132725623062790144}
1368	rooms	{132725623062790144}
1369	rooms	{132725623062790144}
1371	push_notices	\N
1374	storage_usage	\N
1375	rooms	{132725560160813056}
1377	rooms	{132725623062790144}
1377	storage_usage	\N
1380	rooms	{132725560160813056}
1380	storage_usage	\N
1381	audit	\N
1381	storage_usage	\N
1383	link_preview_jobs	\N
1383	rooms	{132725623062790144}
1384	rooms	{132725623062790144}
1385	link_preview_jobs	\N
1385	rooms	{132725623062790144}
1388	link_preview_jobs	\N
1390	link_preview_jobs	\N
1391	link_preview_jobs	\N
1405	rooms	{132725623062790144}
1406	link_preview_jobs	\N
1408	rooms	{132725623062790144}
1409	rooms	{132725623062790144}
1413	saved_messages	\N
1414	saved_messages	\N
1421	direct_pushes	\N
1421	saved_messages	\N
1422	rooms	{132725623062790144}
1423	direct_pushes	\N
1425	calls	\N
1425	direct_pushes	\N
1426	direct_pushes	\N
1428	calls	\N
1428	direct_pushes	\N
1429	rooms	{132725623062790144}
1430	calls	\N
1432	calls	\N
1432	direct_pushes	\N
1433	calls	\N
1435	direct_pushes	\N
1437	direct_pushes	\N
1442	calls	\N
1443	calls	\N
1443	direct_pushes	\N
1444	rooms	{132725623062790144}
1445	calls	\N
1446	scheduled_messages	\N
1447	scheduled_messages	\N
1448	scheduled_messages	\N
1449	scheduled_messages	\N
1450	audit	\N
1450	room_access	\N
1450	rooms	{132725623062790144}
1450	rooms	{132725623062790144}
1451	audit	\N
1451	rooms	{132725623062790144}
1451	rooms	{132725623062790144}
1454	scheduled_messages	\N
1455	direct_pushes	\N
1457	direct_pushes	\N
1460	scheduled_messages	\N
1463	rooms	{132725623062790144}
1464	scheduled_messages	\N
1481	scheduled_messages	\N
1484	storage_usage	\N
1486	keywords	\N
1487	rooms	{132725623062790144}
1496	rooms	{132725644445351936}
1497	rooms	{132725644445351936}
1503	letters	\N
1506	letters	\N
1519	rooms	{132725623062790144}
1524	audit	\N
1525	audit	\N
1529	audit	\N
1530	audit	\N
1531	audit	\N
1532	audit	\N
1533	push_notices	\N
1534	audit	\N
1535	audit	\N
1536	audit	\N
1536	rooms	{132725666910044160}
1537	audit	\N
1540	rooms	{132725666910044160}
1540	rooms	{132725666910044160}
1541	saved_messages	\N
1543	storage_usage	\N
1544	scheduled_messages	\N
1545	scheduled_messages	\N
1546	scheduled_messages	\N
1547	audit	\N
1547	sending_rules	\N
1549	push_notices	\N
1551	audit	\N
1552	audit	\N
1553	audit	\N
1553	group_sync_queue	\N
1553	permission_holders	\N
1554	group_sync_queue	\N
1554	rooms	{132725666910044160}
1554	rooms	{132725666910044160}
1555	audit	\N
1557	push_notices	\N
1560	push_notices	\N
1564	audit	\N
1564	storage_usage	\N
1567	audit	\N
1568	audit	\N
1568	storage_usage	\N
1569	audit	\N
1569	storage_usage	\N
1570	audit	\N
1570	runtime_settings	\N
1575	audit	\N
1575	credentials	\N
1576	audit	\N
1576	room_access	{132725547796004864}
1576	rooms	{132725547796004864}
1578	audit	\N
1578	storage_usage	\N
1580	calls	\N
1580	direct_pushes	\N
1581	calls	\N
1581	direct_pushes	\N
1582	calls	\N
1583	link_preview_jobs	\N
1583	rooms	{132725666910044160}
1584	direct_pushes	\N
1586	direct_pushes	\N
1588	audit	\N
1588	rooms	{132725666910044160}
1588	rooms	{132725666910044160}
1591	rooms	{132725666910044160}
1600	scheduled_messages	\N
1603	push_notices	\N
1605	link_preview_jobs	\N
1618	scheduled_messages	\N
1621	audit	\N
1621	group_sync_queue	\N
1621	permission_holders	\N
1622	audit	\N
1622	group_sync_queue	\N
1622	permission_holders	\N
\.

COPY code_uses (code_id, user_id) FROM STDIN;
132725571992944640	132725572647256064
\.

COPY codes (code_id, kind, hash, user_id, room_ids, uses_left, created_at, expires_at, email, undeliverable, issuer, for_guests, guest_seconds) FROM STDIN;
2	reset	UEWanyHS4Vcu32aCA52DXChOehajMnplTEwcJWebCDo	132725573507088384	{}	1	2027-01-02 06:04:02.656789+00	2027-01-03 06:04:02.656789+00	\N	\N	i132725538895691776_0_132725539046686720	f	\N
3	reset	iDOtA-C90bhpf2JIVl9zrl5y7hjsnczHK0XhFmt4CWA	132725572647256064	{}	1	2027-01-02 06:04:03.347909+00	2027-01-03 06:04:03.347909+00	\N	\N		f	\N
132725571992944640	invite	e35dWJh9F2ie_p6Gq7v-W1dA993a75wzx_7HFMFMfOA	132725538895691776	{132725549335314432}	2	2027-01-02 06:04:02.284759+00	2027-01-09 06:04:02.284759+00	\N	\N		f	\N
132725572752113664	invite	WkdahYAtmVjGCs4toXALeFxu2rhm0XfO4XcFIGDjT0A	132725540879597568	{}	\N	2027-01-02 06:04:02.466294+00	2027-01-09 06:04:02.466294+00	\N	\N		f	\N
132725572798251008	invite	LN5mfOA8jE9lUNO9hcZVojyaONjORZlvRiYkCewh8n8	132725538895691776	{}	\N	2027-01-02 06:04:02.477333+00	2027-01-02 06:04:02.484014+00	\N	\N		f	\N
132725576770256896	invite	_cbwehUG4Xg-BJsvlkWcZkRsCQvkhG2tNTTXXcwdmJ8	132725538895691776	{}	1	2027-01-02 06:04:03.424871+00	2027-01-09 06:04:03.424871+00	sent@example.com	\N		f	\N
132725581220413440	invite	OBQ1HFdF_aOF1SpmK_dGxxRMEeCgQz-AoYzQxMHZn3c	132725538895691776	{}	1	2027-01-02 06:04:04.485453+00	2027-01-09 06:04:04.485453+00	queued@example.com	\N		f	\N
132725610941251584	invite	VTTYtBNHT7pHlHoKJ3VmU7ZESI6upI5HC4WoFDw3Svg	132725538895691776	{132725609922035712}	\N	2027-01-02 06:04:11.571648+00	2027-01-09 06:04:11.571648+00	\N	\N		t	86400
\.

COPY default_channels (room_id) FROM STDIN;
132725561624625152
\.

COPY deleted_rooms (room_id, deleted_at, last_seq, held_seq, last_rev) FROM STDIN;
132725547796004864	2027-01-02 06:04:28.577647+00	1	0	0
\.

COPY device_cursors (user_id, device_id, room_id, last_seq, updated_at) FROM STDIN;
132725540007182336	phone-1	132725547229773824	1	2027-01-02 06:04:14.426619+00
132725540007182336	phone-1	132725547540152320	7	2027-01-02 06:04:14.426619+00
\.

COPY direct_pushes (push_id, user_id, device_id, room_id, seq, created_at, due_at, attempts, outcome, detail, call_id, caller_id, stop_reason, is_leased) FROM STDIN;
1	132725540879597568	phone-2	132725623062790144	10	2027-01-02 06:04:15.872655+00	\N	1	accepted	\N	\N	\N	\N	f
2	132725538895691776	phone-0	132725623062790144	\N	2027-01-02 06:04:15.926343+00	\N	0	pending	\N	132725629454909440	132725540879597568	missed	f
3	132725538895691776	phone-0	132725623062790144	\N	2027-01-02 06:04:16.047735+00	\N	2	accepted	\N	132725629731733504	132725540879597568	missed	f
4	132725665408483328	phone-10	132725666910044160	\N	2027-01-02 06:04:28.599123+00	\N	0	pending	\N	132725682366054400	132725664435404800	answered	f
5	132725666205401088	phone-11	132725666910044160	\N	2027-01-02 06:04:28.599123+00	2027-01-02 06:05:13.599123+00	1	accepted	\N	132725682366054400	132725664435404800	\N	f
\.

COPY drafts (user_id, room_id, thread_seq, rev, body, files, file_ids, device_ids, write_seqs) FROM STDIN;
132725540879597568	132725623062790144	1	1	{"content":"書きかけ","inRoom":false,"confirm":false}	[[132725643405164544,"a.bin","application/octet-stream",1,0,0,0]]	{132725643405164544}	{laptop}	{1}
\.

COPY email_changes (user_id, email, language, code_hash, expires_at) FROM STDIN;
132725561414909952	helpdesk@example.com	en	xhLGjebKTU9CqoJ_aTUWKvHI4Tg23VlMYPkZFeNZw54	2027-01-03 06:04:00.060939+00
\.

COPY email_recipients (user_id, enabled, language, unsubscribe_token, next_at, time_zone) FROM STDIN;
132725540007182336	f	ja	98600b98-71c2-4c18-9332-b5abf9dcc5be	1970-01-01 00:00:00+00	\N
132725540879597568	t	\N	4fda560e-c6f0-4cdd-af0e-666548dd439b	2027-01-02 07:04:15.773+00	\N
132725542637010944	t	pt-BR	7f46d5ed-dcae-40a7-8852-8d395f8a0d06	1970-01-01 00:00:00+00	America/Sao_Paulo
132725666205401088	t	\N	ad6667e8-88d4-4a84-82fe-aecdc2eb4296	2027-01-02 06:09:26.398+00	\N
\.

COPY email_usage (user_id, kind, expires_at) FROM STDIN;
132725561414909952	verify	2027-01-02 07:04:00.060939+00
132725572647256064	reset	2027-01-02 07:04:03.337405+00
\.

COPY emoji (name, picture_id, content_type, picture, user_id, created_at) FROM STDIN;
blossom	WfwkK807AURNT9JJsmVwRw	image/png	\\x89504e470d0a1a0a0000000d4948445200000020000000200806000000737a7af4000000a749444154785ea5cc2112c0300cc0b03e7d3fef8263a42b90a1cffdee7d715eeda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50dd73ee8bf36a9aa9c8504d331519aa69a6224335cd5464a8a6998a0cd5345391a19a662a3254d34c45866a9aa9c8504d331519aa69a6224335cd5464a8a6998a0cd5345391a19a662a32443fb980f87955a887bc0000000049454e44ae426082	132725538895691776	2027-01-02 06:03:57.066232+00
\.

COPY expected_identities (identity_id, provider, subject, email, user_id, created_at) FROM STDIN;
132725571930030080	company	subject-of-ken	\N	132725542637010944	2027-01-02 06:04:02.270099+00
\.

COPY export_runs (export_id, format, state, claimed, rooms, all_rooms, messages, updated_at) FROM STDIN;
132725617144627200	kodama	done	t	17	17	39	2027-01-02 06:04:13.175277+00
132725617681498112	kodama	running	f	0	0	0	2027-01-02 06:04:13.178732+00
\.

COPY external_ids (kind, external_id, id) FROM STDIN;
room	ticket:7	132725556335607808
user	crm:42	132725556184612864
\.

COPY file_copies (file_id, blob_id) FROM STDIN;
132725624316887040	132725624052645888
\.

COPY file_figures (kind, id, files, bytes) FROM STDIN;
all	0	11	11096
person	132725540879597568	4	6965
person	132725542637010944	2	3917
person	132725560022401024	1	8
person	132725561414909952	1	1
person	132725618289672192	1	3
person	132725622156820480	1	196
person	132725664435404800	1	6
room	132725549335314432	3	6964
room	132725555186368512	1	6
room	132725560160813056	1	8
room	132725561624625152	1	1
room	132725620562984961	1	3
room	132725622760800257	1	196
room	132725623062790144	2	3912
room	132725666910044160	1	6
\.

COPY files (file_id, room_id, user_id, seq, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, title, is_clean, embedded_at) FROM STDIN;
132725552292298752	132725549335314432	132725540879597568	8	桜.png	image/png	6948	\\x3a65d5cc03c06427af7de006270dc821815abaa286a693ba61c23e9b7bffa28e	900	900	\N	{360}	2027-01-02 06:03:58.161+00	\N	\N	\N
132725554741772288	132725549335314432	132725540879597568	8	notes.txt	text/plain	10	\\xf05b80fc09f14f600c158f9a3c7fc2fdd48e3e51008d0d75e5ea38a0c4476c79	\N	\N	\N	{}	2027-01-02 06:03:58.183+00	\N	\N	\N
132725560257282048	132725560160813056	132725560022401024	1	plan.txt	text/plain	8	\\xaab8f06fecd1c041e9a3d5a86114f9e522b546918db8503a045fe4a423b3642a	\N	\N	\N	{}	2027-01-02 06:03:59.537+00	\N	\N	\N
132725565147840512	132725561624625152	132725561414909952	1	clean.bin	application/octet-stream	1	\\x4bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459a	\N	\N	\N	{}	2027-01-02 06:04:00.666+00	\N	t	\N
132725616985243648	132725549335314432	132725542637010944	10	linked.txt	text/plain	6	\\x2272bea616a05ae194c58b63752b39924a7beed67597c20dcb5586d1ee517290	\N	\N	\N	{}	2027-01-02 06:04:13.019+00	\N	\N	\N
132725620562984961	132725619455688704	132725618289672192	3	log.txt	text/plain	3	\\x836ff184e7b41b1e13cb5fd89fa1de98dbbab99e9d2918913ff43b86a5c7c213	\N	\N	\N	{}	2027-01-02 06:04:13.883+00	Build log	\N	\N
132725622760800257	132725622760800257	132725622156820480	\N	logo.png	image/png	196	\\xc90fd87d2f5d134e2838871f63a6cad7a4152bee658bfcde1acf179fc261a08e	32	32	\N	{}	2027-01-02 06:04:14.4+00	\N	\N	2027-01-02 06:04:14.410873+00
132725624316887040	132725623062790144	132725542637010944	6	map.png	image/png	3911	\\x3de987ccd2a101a30c170dc81a77bdb6ff5b4b5f8d3df3b8bf1bf457fc49cc64	600	600	\N	{360}	2027-01-02 06:04:14.75819+00	\N	\N	\N
132725643405164544	132725623062790144	132725540879597568	\N	a.bin	application/octet-stream	1	\\x4bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459a	\N	\N	\N	{}	infinity	\N	\N	\N
132725667128147968	132725666910044160	132725664435404800	\N	agenda.txt	text/plain	6	\\xdf71fb0bd94cb72795bae4dce7bb6bd33efa6f7aa7ad11d78bfd6f734ca30e0b	\N	\N	\N	{}	infinity	\N	\N	\N
\.

COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM STDIN;
1	1	schema	SQL	V1__schema.sql	33182772	kodama	2027-01-02 06:03:47.499968	33	t
2	2	departures	SQL	V2__departures.sql	668353517	kodama	2027-01-02 06:03:47.499968	2	t
3	3	push	SQL	V3__push.sql	-1041594556	kodama	2027-01-02 06:03:47.499968	17	t
4	4	sign ins	SQL	V4__sign_ins.sql	-1381695362	kodama	2027-01-02 06:03:47.499968	2	t
5	5	push payload	SQL	V5__push_payload.sql	1017466689	kodama	2027-01-02 06:03:47.499968	2	t
6	6	room events	SQL	V6__room_events.sql	-352448457	kodama	2027-01-02 06:03:47.499968	3	t
7	8	people	SQL	V8__people.sql	1022976212	kodama	2027-01-02 06:03:47.499968	16	t
8	8.1	search keys	SQL	V8_1__search_keys.sql	-358791742	kodama	2027-01-02 06:03:47.499968	4	t
9	9	message changes	SQL	V9__message_changes.sql	1750188368	kodama	2027-01-02 06:03:47.499968	11	t
10	10	saved messages	SQL	V10__saved_messages.sql	-1493180948	kodama	2027-01-02 06:03:47.499968	4	t
11	11	marked unread	SQL	V11__marked_unread.sql	-593286440	kodama	2027-01-02 06:03:47.499968	1	t
12	12	threads	SQL	V12__threads.sql	-2045066855	kodama	2027-01-02 06:03:47.499968	13	t
13	13	profiles	SQL	V13__profiles.sql	1148636297	kodama	2027-01-02 06:03:47.499968	11	t
14	14	followers	SQL	V14__followers.sql	-1423997583	kodama	2027-01-02 06:03:47.499968	8	t
15	15	identities	SQL	V15__identities.sql	1680114033	kodama	2027-01-02 06:03:47.499968	7	t
16	16	mentions	SQL	V16__mentions.sql	1525862078	kodama	2027-01-02 06:03:47.499968	6	t
17	17	named by edits	SQL	V17__named_by_edits.sql	-157546770	kodama	2027-01-02 06:03:47.499968	1	t
18	18	second steps	SQL	V18__second_steps.sql	-323725300	kodama	2027-01-02 06:03:47.499968	5	t
19	19	letters	SQL	V19__letters.sql	-709117323	kodama	2027-01-02 06:03:47.499968	7	t
20	20	passkeys	SQL	V20__passkeys.sql	-49525787	kodama	2027-01-02 06:03:47.499968	5	t
21	21	archived rooms	SQL	V21__archived_rooms.sql	465329681	kodama	2027-01-02 06:03:47.499968	3	t
22	21.1	email domains	SQL	V21_1__email_domains.sql	-2130252879	kodama	2027-01-02 06:03:47.499968	2	t
23	21.2	expected identities	SQL	V21_2__expected_identities.sql	1875658855	kodama	2027-01-02 06:03:47.499968	5	t
24	22	retention	SQL	V22__retention.sql	-901826555	kodama	2027-01-02 06:03:47.499968	17	t
25	24	quiet days	SQL	V24__quiet_days.sql	332365328	kodama	2027-01-02 06:03:47.499968	1	t
26	25	files	SQL	V25__files.sql	-1781271649	kodama	2027-01-02 06:03:47.499968	13	t
27	26	uploads	SQL	V26__uploads.sql	-221190461	kodama	2027-01-02 06:03:47.499968	6	t
28	27	file figures	SQL	V27__file_figures.sql	-1895004386	kodama	2027-01-02 06:03:47.499968	11	t
29	28	emoji	SQL	V28__emoji.sql	-1501151050	kodama	2027-01-02 06:03:47.499968	4	t
30	29	applications	SQL	V29__applications.sql	-1552935959	kodama	2027-01-02 06:03:47.499968	7	t
31	30	imports	SQL	V30__imports.sql	-858945848	kodama	2027-01-02 06:03:47.499968	7	t
32	31	webhooks	SQL	V31__webhooks.sql	917850344	kodama	2027-01-02 06:03:47.499968	6	t
33	32	assistants	SQL	V32__assistants.sql	1290705154	kodama	2027-01-02 06:03:47.499968	4	t
34	33	listeners	SQL	V33__listeners.sql	1708791254	kodama	2027-01-02 06:03:47.499968	7	t
35	34	import runs	SQL	V34__import_runs.sql	225358839	kodama	2027-01-02 06:03:47.499968	3	t
36	35	bots	SQL	V35__bots.sql	-1624654982	kodama	2027-01-02 06:03:47.499968	12	t
37	36	imported files	SQL	V36__imported_files.sql	-1389025519	kodama	2027-01-02 06:03:47.499968	3	t
38	37	events from	SQL	V37__events_from.sql	-2059204171	kodama	2027-01-02 06:03:47.499968	1	t
39	38	plain messages	SQL	V38__plain_messages.sql	1089628188	kodama	2027-01-02 06:03:47.499968	6	t
40	39	oldest messages	SQL	V39__oldest_messages.sql	-1620842287	kodama	2027-01-02 06:03:47.499968	1	t
41	40	remote messages	SQL	V40__remote_messages.sql	-1046159809	kodama	2027-01-02 06:03:47.499968	8	t
42	41	remote rev	SQL	V41__remote_rev.sql	-606480278	kodama	2027-01-02 06:03:47.499968	3	t
43	42	credentials	SQL	V42__credentials.sql	734357925	kodama	2027-01-02 06:03:47.499968	11	t
44	45	paused listeners	SQL	V45__paused_listeners.sql	-1687052117	kodama	2027-01-02 06:03:47.499968	8	t
45	46	bot accounts	SQL	V46__bot_accounts.sql	616241327	kodama	2027-01-02 06:03:47.499968	4	t
46	47	change times	SQL	V47__change_times.sql	-116594928	kodama	2027-01-02 06:03:47.499968	3	t
47	50	email limits	SQL	V50__email_limits.sql	-1939113132	kodama	2027-01-02 06:03:47.499968	4	t
48	52	export runs	SQL	V52__export_runs.sql	1640739403	kodama	2027-01-02 06:03:47.499968	4	t
49	53	former room names	SQL	V53__former_room_names.sql	-1305615987	kodama	2027-01-02 06:03:47.499968	6	t
50	54	unread mentions	SQL	V54__unread_mentions.sql	-230083102	kodama	2027-01-02 06:03:47.499968	4	t
51	55	guests	SQL	V55__guests.sql	1880275612	kodama	2027-01-02 06:03:47.499968	8	t
52	56	groups	SQL	V56__groups.sql	1031141263	kodama	2027-01-02 06:03:47.499968	15	t
53	57	moderation	SQL	V57__moderation.sql	-149645175	kodama	2027-01-02 06:03:47.499968	25	t
54	58	ldap	SQL	V58__ldap.sql	-1287443421	kodama	2027-01-02 06:03:47.499968	5	t
55	59	scim	SQL	V59__scim.sql	268545788	kodama	2027-01-02 06:03:47.499968	4	t
56	60	group mentions	SQL	V60__group_mentions.sql	927098236	kodama	2027-01-02 06:03:47.499968	4	t
57	61	polls and forwards	SQL	V61__polls_and_forwards.sql	-57864490	kodama	2027-01-02 06:03:47.499968	9	t
58	62	topics and sidebars	SQL	V62__topics_and_sidebars.sql	2007481422	kodama	2027-01-02 06:03:47.499968	7	t
59	63	scheduled messages	SQL	V63__scheduled_messages.sql	-1123244908	kodama	2027-01-02 06:03:47.499968	11	t
60	64	notifications	SQL	V64__notifications.sql	765074557	kodama	2027-01-02 06:03:47.499968	24	t
61	65	sign in codes	SQL	V65__sign_in_codes.sql	-12016650	kodama	2027-01-02 06:03:47.499968	3	t
62	66	link previews	SQL	V66__link_previews.sql	1853408073	kodama	2027-01-02 06:03:47.499968	9	t
63	67	calls	SQL	V67__calls.sql	-1629126733	kodama	2027-01-02 06:03:47.499968	8	t
64	68	call notifications	SQL	V68__call_notifications.sql	1304112115	kodama	2027-01-02 06:03:47.499968	4	t
65	69	slack api	SQL	V69__slack_api.sql	-44380645	kodama	2027-01-02 06:03:47.499968	6	t
66	70	file titles	SQL	V70__file_titles.sql	672930454	kodama	2027-01-02 06:03:47.499968	0	t
67	71	bot events	SQL	V71__bot_events.sql	1167123911	kodama	2027-01-02 06:03:47.499968	23	t
68	72	bot protocol and grants	SQL	V72__bot_protocol_and_grants.sql	-1014191667	kodama	2027-01-02 06:03:47.499968	1	t
69	73	streams	SQL	V73__streams.sql	1298097748	kodama	2027-01-02 06:03:47.499968	3	t
70	74	oauth	SQL	V74__oauth.sql	1054409460	kodama	2027-01-02 06:03:47.499968	10	t
71	75	job attempts	SQL	V75__job_attempts.sql	1076684342	kodama	2027-01-02 06:03:47.499968	4	t
72	76	full backup archives	SQL	V76__full_backup_archives.sql	612113740	kodama	2027-01-02 06:03:47.499968	2	t
73	77	health	SQL	V77__health.sql	-2114997139	kodama	2027-01-02 06:03:47.499968	7	t
74	78	thumbnail jobs	SQL	V78__thumbnail_jobs.sql	-162194255	kodama	2027-01-02 06:03:47.499968	2	t
75	79	comments	SQL	V79__comments.sql	-749111893	kodama	2027-01-02 06:03:47.499968	31	t
76	80	erasure and expiry	SQL	V80__erasure_and_expiry.sql	-718895954	kodama	2027-01-02 06:03:47.499968	5	t
77	81	membership sources	SQL	V81__membership_sources.sql	450118647	kodama	2027-01-02 06:03:47.499968	3	t
78	82	anonymous vote origin	SQL	V82__anonymous_vote_origin.sql	-514297681	kodama	2027-01-02 06:03:47.499968	2	t
79	83	message records	SQL	V83__message_records.sql	-914752536	kodama	2027-01-02 06:03:47.499968	17	t
80	84	audit changes	SQL	V84__audit_changes.sql	-891738240	kodama	2027-01-02 06:03:47.499968	2	t
81	85	room state rev	SQL	V85__room_state_rev.sql	1932857378	kodama	2027-01-02 06:03:47.499968	7	t
82	89	followed thread state	SQL	V89__followed_thread_state.sql	-1373180736	kodama	2027-01-02 06:03:47.499968	4	t
83	90	mention lists	SQL	V90__mention_lists.sql	-285079020	kodama	2027-01-02 06:03:47.499968	8	t
84	91	profile changes	SQL	V91__profile_changes.sql	2051733653	kodama	2027-01-02 06:03:47.499968	2	t
85	92	offline storage	SQL	V92__offline_storage.sql	-1468700066	kodama	2027-01-02 06:03:47.499968	1	t
86	92.1	backfill procedure	SQL	V92_1__backfill_procedure.sql	1654976970	kodama	2027-01-02 06:03:47.499968	1	t
87	92.2	backfills and indexes	SQL	V92_2__backfills_and_indexes.sql	1606558948	kodama	2027-01-02 06:03:48.47905	40	t
88	94	change log	SQL	V94__change_log.sql	796736969	kodama	2027-01-02 06:03:48.491077	25	t
89	95	job leases	SQL	V95__job_leases.sql	486270933	kodama	2027-01-02 06:03:48.521699	5	t
90	96	search replicas	SQL	V96__search_replicas.sql	324940555	kodama	2027-01-02 06:03:48.532282	5	t
91	97	own messages	SQL	V97__own_messages.sql	-560376629	kodama	2027-01-02 06:03:48.544313	10	t
92	103	open channels	SQL	V103__open_channels.sql	-798265076	kodama	2027-01-02 06:03:48.560346	9	t
93	104	validate room pairs	SQL	V104__validate_room_pairs.sql	98425788	kodama	2027-01-02 06:03:48.579332	4	t
94	107	drafts	SQL	V107__drafts.sql	412478013	kodama	2027-01-02 06:03:48.583959	9	t
95	109	notification options	SQL	V109__notification_options.sql	-1938241008	kodama	2027-01-02 06:03:48.601028	13	t
96	110	keyword mentions	SQL	V110__keyword_mentions.sql	1552975060	kodama	2027-01-02 06:03:48.620206	6	t
97	111	declined calls	SQL	V111__declined_calls.sql	-1992749013	kodama	2027-01-02 06:03:48.632212	4	t
98	113	mention times	SQL	V113__mention_times.sql	-26676692	kodama	2027-01-02 06:03:48.641081	4	t
99	114	mention time indexes	SQL	V114__mention_time_indexes.sql	486349744	kodama	2027-01-02 06:03:48.662151	12	t
100	115	runtime settings	SQL	V115__runtime_settings.sql	-1680345558	kodama	2027-01-02 06:03:48.665638	5	t
101	116	sign in policy	SQL	V116__sign_in_policy.sql	1413444715	kodama	2027-01-02 06:03:48.680634	11	t
102	117	api key expiry	SQL	V117__api_key_expiry.sql	1182610874	kodama	2027-01-02 06:03:48.697161	3	t
103	118	audit log queue	SQL	V118__audit_log_queue.sql	1368315758	kodama	2027-01-02 06:03:48.70594	6	t
104	119	provider session index	SQL	V119__provider_session_index.sql	-560861295	kodama	2027-01-02 06:03:48.722848	5	t
105	120	user managers	SQL	V120__user_managers.sql	-370214497	kodama	2027-01-02 06:03:48.72649	5	t
106	121	permission holders	SQL	V121__permission_holders.sql	1027760204	kodama	2027-01-02 06:03:48.73718	4	t
107	122	file scans	SQL	V122__file_scans.sql	619663491	kodama	2027-01-02 06:03:48.745988	3	t
108	123	account changes	SQL	V123__account_changes.sql	-1646587127	kodama	2027-01-02 06:03:48.755224	15	t
109	124	usage statistics	SQL	V124__usage_statistics.sql	1697595813	kodama	2027-01-02 06:03:48.777367	12	t
110	125	refresh token use index	SQL	V125__refresh_token_use_index.sql	572581095	kodama	2027-01-02 06:03:48.803146	6	t
111	128	bot views	SQL	V128__bot_views.sql	-2077375584	kodama	2027-01-02 06:03:48.807448	11	t
112	129	bot features	SQL	V129__bot_features.sql	-769760381	kodama	2027-01-02 06:03:48.824758	7	t
113	130	bot subscriptions	SQL	V130__bot_subscriptions.sql	1917874548	kodama	2027-01-02 06:03:48.840326	3	t
114	131	slack directory	SQL	V131__slack_directory.sql	1866102435	kodama	2027-01-02 06:03:48.844699	6	t
115	134	block images	SQL	V134__block_images.sql	2012111107	kodama	2027-01-02 06:03:48.855889	5	t
116	135	agent threads	SQL	V135__agent_threads.sql	1511114078	kodama	2027-01-02 06:03:48.867017	10	t
117	137	group search keys	SQL	V137__group_search_keys.sql	1055847790	kodama	2027-01-02 06:03:48.886142	4	t
118	138	state rev once	SQL	V138__state_rev_once.sql	658632474	kodama	2027-01-02 06:03:48.889496	2	t
119	139	append cost	SQL	V139__append_cost.sql	-1179846755	kodama	2027-01-02 06:03:48.897328	6	t
120	140	batch triggers	SQL	V140__batch_triggers.sql	-943907493	kodama	2027-01-02 06:03:48.910656	5	t
\.

COPY followers (room_id, seq, taken_until, name, rev) FROM STDIN;
132725547229773824	3	\N	push	0
132725547473043456	0	\N	keywords	0
132725547473043456	0	\N	push	0
132725547540152320	13	\N	push	0
132725547661787136	1	\N	push	0
132725547720507392	1	\N	push	0
132725549335314432	10	\N	keywords	10
132725549335314432	10	\N	push	10
132725555186368512	1	\N	push	4
132725555903594496	1	\N	push	0
132725556083949568	4	\N	push	0
132725560160813056	2	\N	keywords	1
132725608714076160	1	\N	keywords	0
132725608714076160	1	\N	push	0
132725609347416064	0	\N	keywords	0
132725609611657216	0	\N	push	0
132725609922035712	1	\N	keywords	0
132725609922035712	1	\N	push	0
132725619455688704	4	\N	push	4
132725622232317952	1	\N	push	0
132725623062790144	13	\N	push	11
132725623062790144	15	\N	keywords	11
132725644445351936	1	\N	push	0
132725666910044160	1	\N	push	0
\.

COPY former_room_names (room_id, user_id, left_at, name) FROM STDIN;
132725623062790144	132725540007182336	2027-01-02 06:04:17.136934+00	Planning
\.

COPY former_usernames (username_key, user_id, replaced_at) FROM STDIN;
helper	132725561414909952	2027-01-02 06:03:59.84624+00
\.

COPY group_members (group_id, user_id) FROM STDIN;
132725610995777536	132725542637010944
132725611339710464	132725540879597568
132725611713003520	132725611486511104
132725612396675072	132725612354732033
132725667274948608	132725616234463232
\.

COPY group_room_grants (room_id, user_id) FROM STDIN;
132725609922035712	132725542637010944
132725666910044160	132725667925065728
\.

COPY group_rooms (group_id, room_id) FROM STDIN;
132725610995777536	132725609922035712
132725667274948608	132725666910044160
\.

COPY group_sync_queue (room_id, entry_id, user_id, revoked, queued_at) FROM STDIN;
132725666910044160	3	132725667925065728	t	2027-01-02 06:04:30.937498+00
132725666910044160	4	132725616234463232	f	2027-01-02 06:04:30.94478+00
\.

COPY held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews) FROM STDIN;
132725555349946368	132725555186368512	132725540879597568	contract.txt	text/plain	6	\N	\N	\N	{}
\.

COPY held_members (room_id, user_id) FROM STDIN;
132725555689684992	132725538895691776
132725555689684992	132725540879597568
\.

COPY held_messages (number, room_id, seq, message_id, user_id, message_type, content, accepted_at, replaced_at, snapshot) FROM STDIN;
1	132725555186368512	1	132725555425443840	132725540879597568	text	original wording	2027-01-02 06:03:58.334+00	2027-01-02 06:03:58.361239+00	{"details": {"seq": 1, "files": [[132725555349946368, "contract.txt", "text/plain", 6, 0, 0, 0]], "quiet": false, "deleted": false, "in_room": false, "room_id": 132725555186368512}, "version": 1, "client_id": "75861fe7-a27b-4a6d-a547-da56d6a9e4cb"}
2	132725555186368512	1	132725555425443840	132725540879597568	text	later wording	2027-01-02 06:03:58.334+00	2027-01-02 06:03:58.386481+00	{"details": {"rev": 3, "seq": 1, "files": [[132725555349946368, "contract.txt", "text/plain", 6, 0, 0, 0]], "quiet": false, "deleted": false, "in_room": false, "room_id": 132725555186368512, "edited_at": "2027-01-02T06:03:58.36+00:00", "changed_at": "2027-01-02T06:03:58.379492+00:00"}, "version": 1, "client_id": "75861fe7-a27b-4a6d-a547-da56d6a9e4cb"}
\.

COPY held_people (user_id, username, display_name, email) FROM STDIN;
132725582600339456	former	former	\N
\.

COPY held_responses (number, room_id, seq, author_id, user_id, kind, choices, rev, ended_at) FROM STDIN;
1	132725555186368512	1	132725540879597568	132725538895691776	ok	1	2	2027-01-02 06:03:58.377595+00
\.

COPY identities (identity_id, issuer, subject, user_id, provider, label, created_at, last_used_at, room_ids, gave_admin) FROM STDIN;
132725564606775296	http://provider.invalid	subject-of-helper	132725561414909952	company	subject-of-helper	2027-01-02 06:04:00.524469+00	2027-01-02 06:04:00.557026+00	{}	f
132725571896475648	http://provider.invalid	subject-of-hana	132725540879597568	company	subject-of-hana	2027-01-02 06:04:02.262321+00	2027-01-02 06:04:11.687951+00	{}	f
\.

COPY import_runs (run_id, state, told, report, updated_at) FROM STDIN;
132725559527473152	done		{"counted":{"people":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"guests":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"rooms":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"messages":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"files":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"emoji":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"replies":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"reactions":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"edited":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"pinned":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"other":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0}},"named":[]}	2027-01-02 06:03:59.577401+00
\.

COPY imported (kind, external_id, id, is_open) FROM STDIN;
room	mattermost:a/old	132725560160813056	t
user	mattermost:yuzu	132725560022401024	t
\.

COPY imported_files (file_id, source_id) FROM STDIN;
132725560257282048	04ec28cd-4c34-3d67-a8c2-7893cce7e944
\.

COPY imported_messages (room_id, client_id, seq) FROM STDIN;
132725560160813056	f3f64260-d016-30ff-a98f-99cca6b9a9a5	1
\.

COPY installation (key, value) FROM STDIN;
files.link-key	Z1XOrFx62Bb0LwRVEfC2+VtFjfPlIO0J7cJ7PY7OD/U=
ingest.partitions	8
mail.missed-since	2027-01-02T06:03:49.188614001Z
push.reports-since	2027-01-02T06:03:49.940666849Z
push.vapid-key	54ALOlFO9mvAAbrq4evs3mEbhvno-n6L-srUflKyPh8.BGQWL1YPI85s0j6B72pP8hE3ELyTlZ5z4s6fSqfW0nNHEHjdl31hpWnDhj5Ry_RWEvv9pt1LX9wl1BBR1FLpOBc
slack.ts-cutover	1970-01-01T00:00:00Z
\.

COPY issued_tokens (token_id, user_id, issuer, created_at, expires_at, revoked, sign_in_method, authenticated_at) FROM STDIN;
132725567542788096	132725566498406400	i132725538895691776_0_132725539046686720	2027-01-02 06:04:01.226392+00	2027-01-02 07:04:01.226392+00	f	password	2027-01-02 06:03:54.420618+00
132725615416573952	132725540007182336	i132725538895691776_0_132725539046686720	2027-01-02 06:04:12.639204+00	2027-02-01 06:04:12.639204+00	t	two_factor	2027-01-02 06:03:54.420618+00
132725615525625856	132725540007182336	i132725538895691776_0_132725539046686720	2027-01-02 06:04:12.664626+00	2027-02-01 06:04:12.664626+00	f	two_factor	2027-01-02 06:03:54.420618+00
132725615554985984	132725540007182336	k6	2027-01-02 06:04:12.67169+00	2027-02-01 06:04:12.67169+00	f	application	\N
132725615588540416	132725540007182336	k2	2027-01-02 06:04:12.679519+00	2027-02-01 06:04:12.679519+00	f	application	\N
\.

COPY job_attempts (job, item, attempts, started_at) FROM STDIN;
link-previews	3	1	2027-01-02 06:04:28.903525+00
scheduled-messages	132725666910044160/132725665408483328	1	2027-01-02 06:04:30.934711+00
\.

COPY ldap_sync (singleton, lease_owner, lease_until, synced_at, last_sync, last_dry_run) FROM STDIN;
t	\N	\N	2027-01-02 06:04:11.959238+00	{"state":"done","finished_at":"2027-01-02T06:04:11.959Z","users":{"created":0,"updated":0,"deactivated":1,"reactivated":0},"groups":{"created":0,"updated":0,"deleted":0},"changes":["Deactivate user absent"],"problems":[],"problems_count":0}	{"state":"done","finished_at":"2027-01-02T06:04:11.853Z","users":{"created":3,"updated":0,"deactivated":0,"reactivated":0},"groups":{"created":1,"updated":0,"deleted":0},"changes":["Create user absent","Create user noriko","Create user operator","Create group accounting"],"problems":[],"problems_count":0}
\.

COPY ldap_users (user_id, external_id, login, suspended, fallback_hash, has_email) FROM STDIN;
132725612354732032	e5671794-bf87-3bab-aa0d-5e0ded530e68	absent	t	\N	f
132725612354732033	59ac338f-5f5a-3e81-82f6-ba942c4c2137	noriko	f	\N	t
132725612354732034	4b583376-b276-3b92-bc3e-1da60d10de59	operator	f	$argon2id$v=19$m=19456,t=2,p=1$7NItMQa1O3sklwWku32Xqw$JaXHYvXvT6N5EKWxm74GrN2T1VDF+k50GcpjIYaiyl0	f
\.

COPY legal_holds (hold_id, room_id, user_id, name, reason, created_at, released_at) FROM STDIN;
1	132725555186368512	\N	Legal	Case 1	2027-01-02 06:03:58.306636+00	\N
2	132725555689684992	\N	Evidence	Case 4	2027-01-02 06:03:58.408117+00	\N
4	\N	132725582600339456	former (@former)	Case 3	2027-01-02 06:04:04.845317+00	\N
\.

COPY letters (letter_id, kind, typed, user_id, code_id, language, attempts, created_at, due_at) FROM STDIN;
5	invite	\N	\N	132725581220413440	en	2	2027-01-02 06:04:04.485453+00	2027-01-02 06:04:50.516989+00
\.

COPY link_images (token, room_id, seq, jpeg) FROM STDIN;
eebc55f7-f077-4f63-b106-3a10cfe3f0f9	132725623062790144	8	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00fffe00116372633332633d3866653065396163ffd9
\.

COPY link_preview_jobs (job_id, room_id, seq, queued_at, due_at) FROM STDIN;
3	132725666910044160	2	2027-01-02 06:04:28.63919+00	2027-01-02 06:06:27.902347+00
\.

COPY listeners (listener_id, room_id, url, secret, made_by, created_at, done_seq, done_rev, due_at, attempts, error, paused, resumed_at, streaming_seqs) FROM STDIN;
132725557455486976	132725556083949568	http://receiver.invalid/events	whsec_i007QYTXeBhZDbSObHlOsS6CnJNZbWny	132725538895691776	2027-01-02 06:03:58.819498+00	4	0	2027-01-02 06:03:59.28551+00	0	\N	\N	\N	{}
132725557522595840	132725556083949568	http://receiver.invalid/failing	whsec_bGY7EhP6zZa7vhGshTpxA9u1AFsWGTdB	132725538895691776	2027-01-02 06:03:58.835185+00	4	0	2027-01-02 06:04:10.354727+00	0	\N	\N	\N	{}
132725609779429376	132725609611657216	http://receiver.invalid/paused	whsec_pYoUVgXtMZnCJgWDNGTd2auJjHNhHlXI	132725540879597568	2027-01-02 06:04:11.294925+00	0	0	infinity	0	\N	owner_lost_access	\N	{}
132725609808789504	132725609611657216	http://receiver.invalid/resumed	whsec_BK+SnVXFQ3XrrZnNjSDyRg+AfGHhdIqc	132725538895691776	2027-01-02 06:04:11.301822+00	0	0	2027-01-02 06:04:11.319412+00	0	\N	\N	2027-01-02 06:04:11.319412+00	{}
132725668008951808	132725666910044160	http://receiver.invalid/streams	whsec_0VZC/NSslrvYsbF3hBUuFf9+s+nH4STc	132725664435404800	2027-01-02 06:04:25.177282+00	3	0	2027-01-02 06:04:28.689121+00	0	\N	\N	\N	{3}
\.

COPY mentions (room_id, seq, user_id, message_id, rev, is_on, position, author_id, via_groups, sent_at, via_keyword) FROM STDIN;
132725549335314432	1	132725540879597568	132725550241284096	\N	f	2	132725540007182336	\N	2027-01-02 06:03:57.097+00	f
132725549335314432	1	132725542637010944	132725550241284096	1	t	2	132725540007182336	\N	2027-01-02 06:03:57.097+00	f
132725549335314432	3	132725540879597568	132725551185002496	\N	t	\N	132725538895691776	\N	2027-01-02 06:03:57.323+00	f
132725609922035712	1	132725542637010944	132725611188715520	\N	t	\N	132725538895691776	{132725610995777536}	2027-01-02 06:04:11.629+00	f
132725623062790144	9	132725540879597568	132725627735244800	\N	t	\N	132725542637010944	\N	2027-01-02 06:04:15.575+00	f
132725623062790144	10	132725540879597568	132725627793965056	\N	t	\N	132725542637010944	\N	2027-01-02 06:04:15.587+00	f
132725623062790144	11	132725540879597568	132725629102587904	\N	t	\N	132725538895691776	{0}	2027-01-02 06:04:15.901+00	f
132725623062790144	11	132725542637010944	132725629102587904	\N	t	\N	132725538895691776	{0}	2027-01-02 06:04:15.901+00	f
132725623062790144	15	132725542637010944	132725643577131008	\N	t	\N	132725538895691776	\N	2027-01-02 06:04:19.352+00	t
132725666910044160	1	132725666205401088	132725667044261888	\N	t	\N	132725664435404800	\N	2027-01-02 06:04:24.947+00	f
\.

COPY message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, thread_seq, in_room, quiet, mentions, replies, skipped, shown_seq, files, buttons, sent_by, sent_at, changed_at, extras) FROM STDIN;
132725549335314432	1	8	2027-01-02 06:03:57.145+00	2027-01-02 06:03:57.283+00	f	[["👍", 2, 132725540879597568, 132725538895691776], [":blossom:", 1, 132725542637010944]]	\N	\N	f	f	{20,24,132725542637010944}	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:57.283+00	\N
132725549335314432	2	2	\N	\N	t	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:57.217278+00	\N
132725549335314432	3	\N	\N	\N	f	\N	1	\N	f	f	{0,5,132725540879597568}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132725549335314432	4	\N	\N	\N	f	\N	\N	\N	f	t	\N	\N	1	\N	\N	\N	\N	\N	\N	\N
132725549335314432	5	10	\N	\N	f	\N	\N	\N	\N	\N	\N	{2,7,1798869837420,132725540007182336,132725540879597568}	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:57.428536+00	\N
132725549335314432	6	\N	\N	\N	f	\N	\N	5	f	f	\N	\N	2	5	\N	\N	\N	\N	\N	\N
132725549335314432	7	\N	\N	\N	f	\N	\N	5	t	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
132725549335314432	8	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132725552292298752, "桜.png", "image/png", 6948, 900, 900, 0, 360], [132725554741772288, "notes.txt", "text/plain", 10, 0, 0, 0]]	\N	\N	\N	\N	\N
132725549335314432	10	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132725616985243648, "linked.txt", "text/plain", 6, 0, 0, 0]]	\N	\N	\N	\N	\N
132725555186368512	1	4	\N	\N	t	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:58.388115+00	\N
132725556083949568	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	[["approve", "Approve", "primary"]]	\N	\N	\N	\N
132725560160813056	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132725560257282048, "plan.txt", "text/plain", 8, 0, 0, 0]]	\N	\N	\N	\N	\N
132725560160813056	2	1	\N	\N	t	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:14.77853+00	\N
132725561624625152	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132725565147840512, "clean.bin", "application/octet-stream", 1, 0, 0, 0]]	\N	\N	\N	\N	\N
132725561624625152	2	1	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:01.216923+00	{"poll": {"closed": false, "options": [["Yes", 0, []], ["No", 1, []]], "multiple": false, "anonymous": true}}
132725609922035712	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"groups": [[9, 19, 132725610995777536]]}
132725619455688704	1	3	\N	2027-01-02 06:04:13.825+00	f	[["🚀", 1, 132725618289672192]]	\N	\N	f	f	\N	{1,2,1798869853770,132725618289672192}	\N	\N	\N	[["ship", "Ship", ""]]	\N	\N	2027-01-02 06:04:13.825+00	{"blocks": "[{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"**Ship** it?\\",\\"markdown\\":true}},{\\"type\\":\\"actions\\",\\"elements\\":[{\\"type\\":\\"button\\",\\"id\\":\\"e1f813834b98\\",\\"dispatch\\":true,\\"label\\":\\"Ship\\"}]}]", "source": "{\\"text\\":\\"Ship it?\\",\\"blocks\\":[{\\"text\\":{\\"text\\":\\"*Ship* it?\\",\\"type\\":\\"mrkdwn\\"},\\"type\\":\\"section\\",\\"block_id\\":\\"bdee1273b0e3\\"},{\\"elements\\":[{\\"type\\":\\"button\\",\\"value\\":\\"build-17\\",\\"text\\":{\\"text\\":\\"Ship\\",\\"type\\":\\"plain_text\\"},\\"action_id\\":\\"ship\\"}],\\"type\\":\\"actions\\",\\"block_id\\":\\"8f111dbbe593\\"}]}"}
132725619455688704	2	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	1	1	\N	\N	\N	\N	\N	{"blocks": "[{\\"type\\":\\"attachment\\",\\"blocks\\":[{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"**Tests**\\",\\"markdown\\":true}},{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"All passed\\",\\"markdown\\":true}}],\\"color\\":\\"#2eb886\\"}]", "source": "{\\"attachments\\":[{\\"title\\":\\"Tests\\",\\"text\\":\\"All passed\\",\\"color\\":\\"good\\"}]}"}
132725619455688704	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132725620562984961, "log.txt", "text/plain", 3, 0, 0, 0]]	\N	\N	\N	\N	\N
132725619455688704	4	4	\N	\N	f	[[":blossom:", 1, 132725540879597568]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:14.140618+00	\N
132725623062790144	1	1	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:14.516986+00	{"stream_end": 1, "interrupted": false}
132725623062790144	2	11	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:24.176387+00	{"stream_end": 11, "interrupted": true}
132725623062790144	3	3	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:14.570858+00	{"poll": {"closed": false, "options": [["寿司", 2, [132725538895691776, 132725542637010944]], ["Ramen", 0, []], ["Curry", 1, [132725542637010944]]], "multiple": true, "anonymous": false}}
132725623062790144	4	5	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:14.619492+00	{"poll": {"closed": true, "options": [["寿司", 0, []], ["Ramen", 1, []], ["Curry", 0, []]], "multiple": false, "anonymous": true}}
132725623062790144	5	8	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:14.6591+00	{"confirmations": 1}
132725623062790144	6	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"forwarded": {"at": 1798869854742, "seq": 2, "room": 132725560160813056, "user": 132725542637010944, "files": [[132725624316887040, "map.png", "image/png", 3911, 600, 600, null, [360]]], "content": "The map"}}
132725623062790144	7	9	\N	\N	f	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:14.809002+00	{"links_removed": true}
132725623062790144	8	10	\N	\N	f	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:15.561174+00	{"links": [["http://receiver.invalid/page", "Cherry forecast", "満開", "Weather", "/api/v1/link-images/eebc55f7-f077-4f63-b106-3a10cfe3f0f9"]]}
132725623062790144	9	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,132725540879597568}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132725623062790144	10	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,132725540879597568}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132725623062790144	11	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"groups": [[0, 5, 0]]}
132725623062790144	12	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"call": {"users": [132725540879597568], "missed": true, "seconds": 0}}
132725623062790144	13	\N	\N	\N	f	\N	\N	\N	f	t	\N	\N	1	\N	\N	\N	\N	\N	\N	{"call": {"users": [132725540879597568, 132725542637010944], "missed": false, "seconds": 1}}
132725666910044160	1	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,132725666205401088}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132725666910044160	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"streaming": true}
\.

COPY message_responses (room_id, seq, user_id, rev, choices, kind, vote_scope, credential) FROM STDIN;
132725561624625152	2	132725566498406400	1	2	/vote	67cc7bff-caf4-4ff9-aea2-5b783d3f4ed0	132725566498406400_s_132725567320489984
132725623062790144	3	132725538895691776	3	1	/vote	00000000-0000-0000-0000-000000000000	
132725623062790144	3	132725542637010944	2	5	/vote	00000000-0000-0000-0000-000000000000	
132725623062790144	4	132725542637010944	4	2	/vote	00000000-0000-0000-0000-000000000000	132725542637010944_s_132725545388474368
132725623062790144	5	132725540879597568	8	0	/confirmation	00000000-0000-0000-0000-000000000000	
132725623062790144	5	132725542637010944	6	1	/confirmation	00000000-0000-0000-0000-000000000000	
\.

COPY messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) FROM STDIN;
132725547229773824	1	132725548802637824	132725538895691776	231a1f5d-0aba-36ea-8aa2-9181c37d7ee7	text	just the two of us	2027-01-02 06:03:56.756+00
132725547229773824	2	132725548831997952	132725540007182336	5cd774ce-38cf-3187-b745-9ca4bf9dc219	text	はい	2027-01-02 06:03:56.763+00
132725547229773824	3	132725623020847104	132725540007182336	e3aa2d41-bbf5-49ea-bec2-5e0bba04a7bd	text	a notification is pending	2027-01-02 06:04:14.45+00
132725547540152320	1	132725548274155520	132725538895691776	29d7ddb0-5952-3bb1-a3fd-99baa8d2eb16	text	Good morning!	2027-01-02 06:03:56.618+00
132725547540152320	2	132725548387401728	132725540007182336	b5f40e1a-bba8-361d-bc50-8713fd8ef844	text	おはようございます。今日の花見は何時からですか？	2027-01-02 06:03:56.657+00
132725547540152320	3	132725548433539072	132725540879597568	f3f00961-e0f2-3037-8b8e-d3cdf45efc56	text	🌸 12時に上野公園で👨‍👩‍👧‍👦	2027-01-02 06:03:56.667+00
132725547540152320	4	132725548467093504	132725538895691776	e0baf2c1-7211-37bd-9ceb-ec5c6453da24	text	İstanbul'dan selamlar, ẞ, ﬁ, Ω ≠ Ω	2027-01-02 06:03:56.676+00
132725547540152320	5	132725548500647936	132725540007182336	9b2eea11-13f8-3b29-93a1-71a206e243e8	text	مرحبا بالجميع، שלום	2027-01-02 06:03:56.684+00
132725547540152320	6	132725548538396672	132725540879597568	da34da6e-363d-3b71-afed-410d1bfe37f2	text	tabs\there, "quotes", back\\slash, C:\\new\\table	2027-01-02 06:03:56.693+00
132725547540152320	7	132725548571951104	132725538895691776	cbe2af65-5f33-374d-87d5-87ea8d1c7a96	text	two\nlines\r\nand a third	2027-01-02 06:03:56.701+00
132725547540152320	8	132725548605505536	132725540007182336	bc1c9a0a-7585-396b-8e4a-ae4912a47294	text	が and é, two characters each; が and é, one each	2027-01-02 06:03:56.709+00
132725547540152320	9	132725548634865664	132725540879597568	c90dba97-2beb-3878-abd8-5b6dd0ea41ff	text	\\. \\N and a line of\n\\.\nits own	2027-01-02 06:03:56.716+00
132725547540152320	10	132725548668420096	132725538895691776	1b2ff3d4-796d-31f6-be0b-4814bba6db1f	text	𠮷野家で𩸽を食べた	2027-01-02 06:03:56.724+00
132725547540152320	11	132725548701974528	132725540007182336	38871603-0d4a-3792-98ce-1bd664eb5b90	text	zero​width, no break	2027-01-02 06:03:56.732+00
132725547540152320	12	132725548739723264	132725540879597568	e6ef0f90-9d00-3b2c-9588-7318b50d1d5c	text	xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx	2027-01-02 06:03:56.741+00
132725547540152320	13	132725548777472000	132725542637010944	88fdc576-b11d-30d1-8ca7-7e9b5ad8f556	poll	{"question":"弁当？","options":[1,2]}	2027-01-02 06:03:56.75+00
132725547661787136	1	132725548861358080	132725540879597568	9a76a66a-f041-315c-ab4b-22286f937193	text	a room without a name	2027-01-02 06:03:56.769+00
132725547720507392	1	132725548894912512	132725542637010944	f78dc041-708d-3460-b441-c2c1c2dd889b	text	I am leaving	2027-01-02 06:03:56.778+00
132725547796004864	1	132725548928466944	132725542637010944	097e1a8f-6eee-3ea7-a6eb-c0cb18216733	text	soon gone	2027-01-02 06:03:56.786+00
132725549335314432	1	132725550241284096	132725540007182336	bb0a7ce0-cae0-4038-a888-ede7ebb07417	text	final blueprint for @ken	2027-01-02 06:03:57.097+00
132725549335314432	2	132725550618771456	132725540879597568	d006dec2-d5e1-4571-8a11-024291045e24	deleted	—	2027-01-02 06:03:57.188+00
132725549335314432	3	132725551185002496	132725538895691776	f0d5a722-616d-49a3-be2f-c905207cd20e	text	@hana agreed?	2027-01-02 06:03:57.323+00
132725549335314432	4	132725551281471488	132725538895691776	72ea2504-cfcc-49eb-932b-834de858187a	text	no hurry	2027-01-02 06:03:57.347+00
132725549335314432	5	132725551369551872	132725538895691776	70d367ec-61f3-4a38-8298-b7843fa38e4b	text	Where do we meet?	2027-01-02 06:03:57.368+00
132725549335314432	6	132725551470215168	132725540879597568	a6c6a6a6-d38a-46fd-b0b3-5bf6ef98ac4c	text	上野	2027-01-02 06:03:57.391+00
132725549335314432	7	132725551587655680	132725540007182336	53f78cdc-2075-4a54-8367-a1f9e7023284	text	Yes	2027-01-02 06:03:57.42+00
132725549335314432	8	132725554930515968	132725540879597568	a4a34f41-b69a-4692-b999-8c8df029288d	file	桜.png\nnotes.txt	2027-01-02 06:03:58.216+00
132725549335314432	9	132725582709391360	132725582600339456	00000000-0000-0000-0000-000000000001	text	Goodbye	2027-01-02 06:04:04.84+00
132725549335314432	10	132725617048158208	132725542637010944	e2d21deb-344c-4d52-96b1-db3f867a48a7	file	linked.txt	2027-01-02 06:04:13.026+00
132725555186368512	1	132725555425443840	132725540879597568	75861fe7-a27b-4a6d-a547-da56d6a9e4cb	deleted	—	2027-01-02 06:03:58.334+00
132725555903594496	1	132725555958120448	132725540879597568	31fc0463-5a16-4066-955c-8cc4a97e8e4f	text	That was all.	2027-01-02 06:03:58.462+00
132725556083949568	1	132725556885061632	132725556545323008	00000000-0000-0000-0000-000000000002	text	Deploy now?	2027-01-02 06:03:58.683+00
132725556083949568	2	132725557254160384	132725557132525568	f4b614df-ebf7-4c90-a118-3ebc403ec630	text	Build **passed**	2027-01-02 06:03:58.77+00
132725556083949568	3	132725557329657856	132725557283520512	f6ad9351-d17f-47ae-b457-4e89601f1127	text	Disk	2027-01-02 06:03:58.789+00
132725556083949568	4	132725557560344576	132725540879597568	afbe03e5-2864-4ecb-b7fd-97bc53df1c7b	text	delivered once	2027-01-02 06:03:58.843+00
132725560160813056	1	132725560492163072	132725560022401024	f3f64260-d016-30ff-a98f-99cca6b9a9a5	text	from before	2026-05-01 01:46:40+00
132725560160813056	2	132725624241389568	132725542637010944	eddeb941-9798-4c48-8436-570951719c13	deleted	—	2027-01-02 06:04:14.742+00
132725561624625152	1	132725565252698112	132725561414909952	fcd977f3-f209-45a1-a663-52c5c4cfc534	file	clean.bin	2027-01-02 06:04:00.677+00
132725561624625152	2	132725567404376064	132725561414909952	39be56a9-9f2a-4801-9394-35b014df312a	text	Satisfied?	2027-01-02 06:04:01.191+00
132725608714076160	1	132725608865071104	132725542637010944	e4b64449-f7d4-4aca-8262-75f8816bf247	text	Buy now!	2027-01-02 06:04:11.076+00
132725609922035712	1	132725611188715520	132725538895691776	2e178bfc-7def-45b6-a0fc-d7678da086cc	text	Welcome, @designers	2027-01-02 06:04:11.629+00
132725619455688704	1	132725619841564672	132725618289672192	346ea97d-2365-4854-a3e8-183c65e9f042	text	**Ship** it?	2027-01-02 06:04:13.693+00
132725619455688704	2	132725620168720384	132725618289672192	e030bdb2-3561-4d42-91d4-3a1a160cba02	text	**Tests**\nAll passed	2027-01-02 06:04:13.77+00
132725619455688704	3	132725620722368512	132725618289672192	f391eb0a-65c7-3374-83cb-238de795b78f	file	log.txt	2027-01-02 06:04:13.903+00
132725619455688704	4	132725621649309696	132725540879597568	49cc215a-f427-4fe8-8b9b-b75deaab3886	text	while the bots were offline	2027-01-02 06:04:14.124+00
132725622232317952	1	132725622274260992	132725540879597568	a8110b5b-ed07-4c8a-b34c-047eb5fd8691	text	The printer is jammed	2027-01-02 06:04:14.273+00
132725623062790144	1	132725623176036352	132725556545323008	7cec9c99-f1a7-4145-bb96-b262f7b88894	text	The build has passed.	2027-01-02 06:04:14.488+00
132725623062790144	2	132725623364780032	132725556545323008	49251549-d4e2-4959-a0b2-58a7c8b99d40	text	The build	2027-01-02 06:04:14.533+00
132725623062790144	3	132725623410917376	132725540879597568	5dfd8af9-c259-43a5-8535-dd5538095a4e	text	Lunch?	2027-01-02 06:04:14.544+00
132725623062790144	4	132725623545135104	132725540879597568	824c0d2d-bff9-4faf-bd72-b37504200e67	text	Dinner?	2027-01-02 06:04:14.576+00
132725623062790144	5	132725623759044608	132725538895691776	337c1505-a2da-4d4c-93e9-ed80c0ea9402	text	Please confirm	2027-01-02 06:04:14.627+00
132725623062790144	6	132725624304304128	132725542637010944	25fc7266-2b46-47ec-9996-7bb0afbe8aef	text	FYI	2027-01-02 06:04:14.757+00
132725623062790144	7	132725624455299072	132725540879597568	556b42b3-f941-4529-bbf0-6935e3b217bd	text	http://receiver.invalid/page	2027-01-02 06:04:14.793+00
132725623062790144	8	132725624551768064	132725540879597568	1967a215-8b64-4372-a26a-d74709edc203	text	http://receiver.invalid/page	2027-01-02 06:04:14.816+00
132725623062790144	9	132725627735244800	132725542637010944	b2dda80a-d441-48ec-8a84-5e12b7e34db8	text	@hana first	2027-01-02 06:04:15.575+00
132725623062790144	10	132725627793965056	132725542637010944	9a978e33-1c3a-47ce-922f-374937429785	text	@hana second	2027-01-02 06:04:15.587+00
132725623062790144	11	132725629102587904	132725538895691776	a42ab221-7f74-4cd0-8478-797ed61fa5dc	text	@here can we talk?	2027-01-02 06:04:15.901+00
132725623062790144	12	132725629639458816	132725540879597568	d6178edd-da0c-4bfc-8718-b39d5fb47cba	call	Missed call	2027-01-02 06:04:16.027+00
132725623062790144	13	132725634089615360	132725540879597568	6728d5ed-c2ae-4de1-b4da-808231bd4154	call	Call ended (0:01)	2027-01-02 06:04:17.089+00
132725623062790144	14	132725634936864768	132725542637010944	d6347b19-d51e-43cd-9e7f-7f89ffddaec8	text	Sent on schedule	2027-01-02 06:04:17.24+00
132725623062790144	15	132725643577131008	132725538895691776	ef722f37-d687-4cc1-a663-bf88b90257a7	text	来期の予算です	2027-01-02 06:04:19.352+00
132725644445351936	1	132725644474712064	132725540879597568	6c64b1e3-2ebb-4646-a059-0391b3349d9e	text	A note to self	2027-01-02 06:04:19.565+00
132725666910044160	1	132725667044261888	132725664435404800	1ec66464-3818-4f31-ba39-5bc53276aae1	text	@jiro are you there?	2027-01-02 06:04:24.947+00
132725666910044160	2	132725682525437952	132725664435404800	657b21bf-0262-45a8-9ff7-47b627f1f816	text	http://receiver.invalid/page	2027-01-02 06:04:28.638+00
132725666910044160	3	132725682651267072	132725556545323008	6569d713-0378-4438-bd73-ed38c0458605	text	Writing…	2027-01-02 06:04:28.668+00
\.

COPY missed_message_checkpoints (room_id, seq, rev) FROM STDIN;
132725547229773824	3	0
132725547540152320	13	0
132725547661787136	1	0
132725547720507392	1	0
132725547796004864	1	0
132725549335314432	10	10
132725555186368512	1	4
132725555903594496	1	0
132725556083949568	4	0
132725560160813056	2	1
132725561624625152	2	1
132725608714076160	1	0
132725609922035712	1	0
132725619455688704	4	4
132725622232317952	1	0
132725623062790144	15	11
132725644445351936	1	0
132725666910044160	3	0
\.

COPY missed_messages (missed_id, user_id, room_id, after_seq, to_seq, not_before, due_at) FROM STDIN;
1	132725540879597568	132725622232317952	0	1	2027-01-02 06:03:49.188614+00	2027-01-02 06:04:15.766+00
2	132725540879597568	132725623062790144	8	9	2027-01-02 06:03:49.188614+00	2027-01-02 06:04:16.774+00
3	132725540879597568	132725623062790144	9	10	2027-01-02 06:03:49.188614+00	2027-01-02 06:04:16.774+00
4	132725540879597568	132725623062790144	10	11	2027-01-02 06:03:49.188614+00	2027-01-02 06:04:17.781+00
5	132725540879597568	132725644445351936	0	1	2027-01-02 06:03:49.188614+00	2027-01-02 06:04:20.801+00
6	132725666205401088	132725666910044160	0	1	2027-01-02 06:03:49.188614+00	2027-01-02 06:04:26.391+00
\.

COPY notification_options (user_id, paused_until, large_channel_level, keywords, keywords_since, keywords_changed_at, keywords_rev) FROM STDIN;
132725542637010944	2027-01-03 06:04:19.543+00	all	{予算}	2027-01-02 06:04:19.343+00	2027-01-02 06:04:19.343+00	1798869859346557
\.

COPY notification_rule_history (user_id, rule, subject_id, thread_seq, notify, muted_until, follows, valid_from, valid_until) FROM STDIN;
132725540007182336	room_members	132725547540152320	\N	\N	\N	\N	\N	2027-01-02 06:04:14.434185+00
132725540007182336	user_blocks	132725540879597568	\N	\N	\N	\N	2027-01-02 06:04:11.21151+00	2027-01-02 06:04:11.219363+00
132725540879597568	room_members	132725609611657216	\N	none	2099-01-01 00:00:00+00	\N	\N	2027-01-02 06:04:11.282329+00
132725540879597568	room_members	132725609611657216	\N	\N	\N	\N	\N	2027-01-02 06:04:11.277665+00
132725540879597568	thread_followers	132725549335314432	5	\N	\N	t	\N	2027-01-02 06:03:57.45354+00
132725542637010944	notification_options	\N	\N	\N	2027-01-03 06:04:19.543+00	\N	\N	2027-01-02 06:04:19.552813+00
132725542637010944	notification_options	\N	\N	\N	\N	\N	\N	2027-01-02 06:04:19.547966+00
\.

COPY notification_settings (user_id, notify, quiet_from, quiet_to, time_zone, quiet_days, inserted_at) FROM STDIN;
132725538895691776	mentions	22:00:00	07:00:00	Asia/Tokyo	\N	2027-01-02 06:04:14.430715+00
132725540879597568	all	23:00:00	06:00:00	UTC	67	2027-01-02 06:03:57.090574+00
\.

COPY oauth_clients (client_id, name, redirect_uris, secret_hash, expires_at) FROM STDIN;
qejx6b8g6wcyl10ptxsdbbkspdux5k8	confidential client	{https://assistant.example/callback}	pBlS6FFMNUTj7I-jhAoqdBEVfo-6085Ru7xCa25GUf0	2028-01-02 06:04:13.252688+00
rajefxitk4ol48ay5biyfpn9iyw0qea	public client	{https://assistant.example/callback}	\N	2028-01-02 06:04:13.293638+00
\.

COPY oauth_grants (token_id, client_id, code_challenge, not_after, family_hash, generation, rotated_at, retries) FROM STDIN;
132725617824104448	qejx6b8g6wcyl10ptxsdbbkspdux5k8	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	\N	DapkyoeCkRM0qGs2RWI9pT3aru-eAcF5GQbHNaEBbk4	1	2027-01-02 06:04:13.242391+00	1
132725618046402560	rajefxitk4ol48ay5biyfpn9iyw0qea	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	2027-02-01 06:04:12+00	2nPkmI6QAEHEZPib2cHvP4_mZs7KluD24Y61Y7KigIg	0	\N	0
132725618235146240	rajefxitk4ol48ay5biyfpn9iyw0qea	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	\N	\N	0	\N	0
\.

COPY oauth_tokens (access_hash, refresh_hash, token_id, generation, scope, access_expires_at) FROM STDIN;
0VUc_pEuyrHQoxDBViDVDOxMR-nyTCt2xC0DunDr2S4	2LGXvd5m_2C0dqEQKNa391nhC5mQP7v_vZncN9_2qxY	132725617824104448	1	write	2027-01-02 07:04:13.250563+00
_gdwskeWYNMqTQu110iVmGY8NxWvMjVIWgHlP7Tu5DU	mOGsVri9_dfDcscDgs58Z2k4K4Z_Y4j_WNpxY3menH4	132725618046402560	0	read	2027-01-02 07:04:13.27413+00
acU1m2HC1zJyjGexUZQEXKU2XNzohjxBc01L9PeioxQ	eWNN6jEnNN6Jl7_JngR_A18XVJU_ZfF8j7OK0mfdSQ4	132725617824104448	1	write	2027-01-02 07:04:13.242334+00
gExCAElgiUR-AeGpz2RO5wbUUmPqcC-YJkWHv92Dxe8	780If43Owdb3DZSOWoVwh0sqCPYz2RKdrx6hPJDHMkg	132725617824104448	0	write	2027-01-02 07:04:13.231407+00
\.

COPY passkeys (passkey_id, user_id, credential_id, public_key, sign_count, backup_eligible, name, created_at, last_used_at) FROM STDIN;
132725571128918016	132725538895691776	oo_aQd7c0K9LnyTOboUuuQ	AAAAAAAAAAAAAAAAAAAAAAAQoo_aQd7c0K9LnyTOboUuuaUBAgMmIAEhWCAbBB-Uu5p4Pdg2R2GbInJLh_2497sIvnjmLyWk7YI75yJYIMZhepkv4KDXC_I2Ext0MssiVsDdI6Tp87zS3NCAA_Nt	1	f	Java-http-client/25.0.3	2027-01-02 06:04:02.079216+00	\N
\.

COPY pictures (picture_id, user_id, small, large) FROM STDIN;
Dt1U9GtS2CrAAahdPw9b3A	132725540879597568	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9
\.

COPY profiles (user_id, reading, status_emoji, status_text, status_until, work_days, work_from, work_to, time_zone, picture_id) FROM STDIN;
132725540879597568	はな	🌴	休暇中	2027-01-03 06:03:56.891065+00	123	09:00:00	17:30:00	Asia/Tokyo	Dt1U9GtS2CrAAahdPw9b3A
\.

COPY push_devices (user_id, device_id, kind, address, public_key, secret, language, sign_in, created_at, payload, inserted_at) FROM STDIN;
132725538895691776	phone-0	log	phone-0	\N	\N	en	phone-0	2027-01-02 06:04:14.446418+00	notification	2027-01-02 06:04:14.446517+00
132725540879597568	phone-2	log	phone-2	\N	\N	en	phone-2	2027-01-02 06:04:15.610563+00	notification	2027-01-02 06:04:15.610727+00
132725541722652672	phone-3	webpush	https://push.invalid/kenta	BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4	BTBZMqHH6r4Tts7J_aSIgg	ja	phone-3	2027-01-02 06:04:14.440579+00	notification	2027-01-02 06:04:14.441057+00
132725665408483328	phone-10	log	phone-10	\N	\N	en	phone-10	2027-01-02 06:04:24.932352+00	notification	2027-01-02 06:04:24.93252+00
132725666205401088	phone-11	log	phone-11	\N	\N	en	phone-11	2027-01-02 06:04:24.939496+00	notification	2027-01-02 06:04:24.939616+00
\.

COPY push_log (user_id, room_id, device_id, entries, updated_at) FROM STDIN;
132725538895691776	132725547229773824	phone-0	[["accepted", null, 1798869836763, 3, 1798869854683]]	2027-01-02 06:04:14.683+00
132725665408483328	132725666910044160	phone-10	[["accepted", null, 1798869864947, 1, 1798869865445]]	2027-01-02 06:04:25.445+00
132725666205401088	132725666910044160	phone-11	[["accepted", null, 1798869864947, 1, 1798869865445]]	2027-01-02 06:04:25.445+00
\.

COPY push_notices (room_id, user_id, device_id, newest_seq, told_seq, since, due_at, attempts, named_seq) FROM STDIN;
132725666910044160	132725665408483328	phone-10	1	1	2027-01-02 06:04:25.446+00	2027-01-02 06:04:35.445+00	0	\N
132725666910044160	132725666205401088	phone-11	2	1	2027-01-02 06:04:28.638+00	2027-01-02 06:04:35.445+00	0	\N
\.

COPY reactions (room_id, seq, user_id, reaction, rev, is_on) FROM STDIN;
132725549335314432	1	132725538895691776	👍	3	t
132725549335314432	1	132725540879597568	👍	4	t
132725549335314432	1	132725542637010944	:blossom:	7	t
132725549335314432	1	132725542637010944	👍	6	f
132725619455688704	1	132725618289672192	🚀	2	t
132725619455688704	4	132725540879597568	:blossom:	4	t
\.

COPY recovery_codes (user_id, hash) FROM STDIN;
132725569040154624	5rwex8Z0Xcwk4E3zs_CTlAzMX21DFkFSyw-dG3AzLxc
132725569040154624	9YRS9dKLgpLwkruugwmMnJ4CyW2ZlLiE0MSaWP-rGgA
132725569040154624	Fhe9h7oLtOrJE4QiPDB4oIOle1fy4E7Wc82NWzqqPiA
132725569040154624	Wvjh5Uo511enH1tpuWWhZHN6EwCJ7Cijv7rjUX-TxOM
132725569040154624	_OuxaUR52gsBSADrneTUBLzW3ln6C8zwfNPfvwgq-u4
132725569040154624	_bRgi207f4h_h3AyPMfnhlEnkKUfpLkIkhTxAZV0cWo
132725569040154624	b8BGy3rzpA_w2OwGslaKnN_wc2H5iI5e-bHBzlLbHd4
132725569040154624	i8c9HLVSWRjgAudmPjwDlwMmIeEzxCIpPLmJA1Qr2Ns
132725569040154624	lQ4LhxAZH6uF3NVLjKGWpBMZqcRXRnIbLa9jy2LV4sk
132725569040154624	shyICWwUn-x9qDGLgI6zjHrKtsZHOHCiqQT57FWxfY4
\.

COPY refresh_families (family_id, user_id, device_id, created_at, revoked_at, client, network, sign_in_method, authenticated_at, provider, provider_session_id) FROM STDIN;
132725539046686720	132725538895691776	phone-0	2027-01-02 06:03:54.43039+00	\N	Java-http-client/25.0.3	127.0.0.1	two_factor	2027-01-02 06:03:54.420618+00	\N	\N
132725540044931072	132725540007182336	phone-1	2027-01-02 06:03:54.668559+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:03:54.665985+00	\N	\N
132725540917346304	132725540879597568	phone-2	2027-01-02 06:03:54.876189+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:03:54.873632+00	\N	\N
132725541752012800	132725541722652672	phone-3	2027-01-02 06:03:55.075001+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:03:55.072639+00	\N	\N
132725542670565376	132725542637010944	phone-4	2027-01-02 06:03:55.294133+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:03:55.291615+00	\N	\N
132725545388474368	132725542637010944	phone-4	2027-01-02 06:03:55.942145+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:03:55.936795+00	\N	\N
132725546789371904	132725542637010944	borrowed	2027-01-02 06:03:56.276156+00	2027-01-02 06:03:56.287396+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:03:56.273785+00	\N	\N
132725561465241600	132725561414909952	phone-5	2027-01-02 06:03:59.7756+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:03:59.770908+00	\N	\N
132725564711632896	132725561414909952	cf363f1e-9f35-4000-8629-0d5658d8f38c	2027-01-02 06:04:00.549253+00	\N	Java-http-client/25.0.3	127.0.0.1	sso	2027-01-02 06:04:00.546275+00	company	session-of-helper
132725566527766528	132725566498406400	phone-6	2027-01-02 06:04:00.982193+00	2027-01-02 06:04:01.161269+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:00.979824+00	\N	\N
132725567320489984	132725566498406400	2ada3c49-4248-43bc-a696-13c0ad87f0ac	2027-01-02 06:04:01.171804+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:01.170499+00	\N	\N
132725569069514752	132725569040154624	334e0077-ff90-4861-b352-3a407c09f474	2027-01-02 06:04:01.588449+00	\N	Java-http-client/25.0.3	127.0.0.1	two_factor	2027-01-02 06:04:01.585959+00	\N	\N
132725572722753536	132725572647256064	57020add-c2fa-437d-af9d-c593f926a300	2027-01-02 06:04:02.45909+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:02.456159+00	\N	\N
132725573528059904	132725573507088384	314aa094-464b-4949-96fa-e90c75560ce1	2027-01-02 06:04:02.651501+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:02.650905+00	\N	\N
132725581895696384	132725581878919168	619ea750-23e9-42e6-a481-9f17d673da84	2027-01-02 06:04:04.646488+00	2027-01-02 06:04:04.651936+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:04.645793+00	\N	\N
132725610811228160	132725610794450944	phone-7	2027-01-02 06:04:11.540868+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:11.540098+00	\N	\N
132725611411013632	132725540879597568	37cbf6e6-7a38-4385-bee0-139f89393656	2027-01-02 06:04:11.683466+00	\N	Java-http-client/25.0.3	127.0.0.1	sso	2027-01-02 06:04:11.679187+00	company	\N
132725613361364992	132725612354732033	e988eb3a-54d2-4c03-9ae4-b030a9b75637	2027-01-02 06:04:12.14861+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:12.145232+00	\N	\N
132725614011482112	132725612354732034	2d19b8d3-aeed-4b52-b298-db4541520fb1	2027-01-02 06:04:12.303562+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:12.301084+00	\N	\N
132725615387213824	132725612354732034	70f24ff6-e1e4-4aa9-8e49-1e7c649dd35b	2027-01-02 06:04:12.631128+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:12.628335+00	\N	\N
132725616263823360	132725616234463232	phone-8	2027-01-02 06:04:12.840446+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:12.838004+00	\N	\N
132725664452182016	132725664435404800	phone-9	2027-01-02 06:04:24.329857+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:24.329177+00	\N	\N
132725665425260544	132725665408483328	phone-10	2027-01-02 06:04:24.561412+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:24.560518+00	\N	\N
132725666226372608	132725666205401088	phone-11	2027-01-02 06:04:24.752057+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:24.750643+00	\N	\N
132725666880684032	132725666859712512	phone-12	2027-01-02 06:04:24.908519+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:24.907742+00	\N	\N
132725667946037248	132725667925065728	phone-13	2027-01-02 06:04:25.16208+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:04:25.161268+00	\N	\N
\.

COPY refresh_tokens (hash, family_id, expires_at, used_at) FROM STDIN;
41zsb6sdLSPguw1Nw7NUhB60E8QUlx2Qd87nFJPKpMA	132725540917346304	2027-02-01 06:03:54.876189+00	2027-01-02 06:03:56.295217+00
6O7p-1AGYFGRC9LZOFESrgcsbQUq7gBIPvIIQy1MLxg	132725540917346304	2027-02-01 06:03:56.295217+00	\N
7D3H99bjG3NBJ-Cmet1-q8kUuindwExo8Nkd0WSdIbs	132725573528059904	2027-02-01 06:04:02.651501+00	\N
7th1bcCqEanRNK-uP_62_h1kg0ekZW2BfSDWW-Vg76Q	132725541752012800	2027-02-01 06:03:55.075001+00	\N
9C1lNCn4NDe-0UQ4CHylNsFekIEnNYRYQV2zsLip_fI	132725567320489984	2027-02-01 06:04:01.171804+00	\N
G-av3FlCyB0jVhaVpEI0HnTqUWCgZ7jvjVsexHCdxSw	132725540044931072	2027-02-01 06:03:54.668559+00	\N
J9rPQQHdbrDRmjoiJumAipmkmvv8WkkV1OXyTm7hT04	132725569069514752	2027-02-01 06:04:01.588449+00	\N
Mi5B4Rte2zqn4eQ2YcSMBL2MvobSLsY46kW5HMWdqts	132725545388474368	2027-02-01 06:03:55.942145+00	\N
OMuFItJB25mFiFi5OOOEYfqjYvfGHQ225XIlpS8o0qo	132725611411013632	2027-02-01 06:04:11.683466+00	\N
VHxjbVvXxRjTZnIauZyaJqwUyjkzVRGR5UQjy2rKBaQ	132725665425260544	2027-02-01 06:04:24.561412+00	\N
XtarNCbmd4ON68_sg6eRYkQMxKtdpL-Z2pEcHGvzfn0	132725546789371904	2027-02-01 06:03:56.276156+00	\N
_QMbijFYrxq6iEcYD7gpQ91yInUXoelBRHceq2er3-I	132725616263823360	2027-02-01 06:04:12.840446+00	\N
aa3l59tnk5lte8K2jxmvpYLyaGS1o1S8CjHT05YT4eA	132725539046686720	2027-02-01 06:03:54.43039+00	\N
bqMq4HjT2iJNl32U87hQmc5-uQ9A_0CStyjNHF-mSoI	132725566527766528	2027-02-01 06:04:00.982193+00	\N
fYfamyB162zGcJHccG93C7TbNgD60hN2J0-ZFNlbUB4	132725664452182016	2027-02-01 06:04:24.329857+00	\N
g4xv1owXznQjbvs1rymR1yaAC4Ctgx6ynP6bUqbKFcs	132725610811228160	2027-02-01 06:04:11.540868+00	\N
h56fEYk1jJivl_1N4eahksglwYR69IKWTBJtFo6MFfM	132725561465241600	2027-02-01 06:03:59.7756+00	\N
m3AAR_TcoQyFRKFsCmGpvx3k9zd4W2zEY-w4rQl_-I4	132725581895696384	2027-02-01 06:04:04.646488+00	\N
mh9rV7fhrnKYt9SkePKDrfWVcHbMoN_iFr8HZNyz96Y	132725542670565376	2027-02-01 06:03:55.294133+00	\N
nNnm4djy0IfOInRxzFZ33ZGaLm2ItZCQRoDbnJDGHmc	132725666880684032	2027-02-01 06:04:24.908519+00	\N
pazschQdCSsVQdnNHTUMtMLKZ7klQZSJdpaYeRVaQbc	132725667946037248	2027-02-01 06:04:25.16208+00	\N
qddKtThE3onXP5vCBjLyoVifSI22RYNdcsPRY-sBquE	132725613361364992	2027-02-01 06:04:12.14861+00	\N
tebwo68p4s2rxQa2UuvpDVg0pMoWidshHbapIqG3qAA	132725614011482112	2027-02-01 06:04:12.303562+00	\N
tkaCPeiBLDFei46csbuc8xj45Din9Y6BEfQzeNyUJxc	132725572722753536	2027-02-01 06:04:02.45909+00	\N
uvyF_rPRujgPIZhEB7vqLKM_6hO5FsitDjOebql-gs0	132725615387213824	2027-02-01 06:04:12.631128+00	\N
xHCqH-BYdJTEk4e0WFYW4PnHLZjFdHubltgVqSZUi4U	132725564711632896	2027-02-01 06:04:00.549253+00	\N
yv0rAZ0CnKHyUpwjRyjCRDIS2rMBMsCnW52-JK5YXtE	132725666226372608	2027-02-01 06:04:24.752057+00	\N
\.

COPY removed_files (file_id, removed_at) FROM STDIN;
132725554813075456	2027-01-02 06:03:58.238562+00
132725624052645888	2027-01-02 06:04:14.777061+00
\.

COPY reports (report_id, room_id, seq, message_id, author_id, message_type, content, accepted_at, reporter_id, reason, state, created_at, room_deleted, retention_days, state_changed_at, snapshot) FROM STDIN;
132725608927985664	132725608714076160	1	132725608865071104	132725542637010944	text	Buy now!	2027-01-02 06:04:11.076+00	132725540879597568	Spam	open	2027-01-02 06:04:11.091567+00	f	\N	2027-01-02 06:04:11.09308+00	{"version": 1, "client_id": "e4b64449-f7d4-4aca-8262-75f8816bf247"}
132725608965734400	132725608714076160	1	132725608865071104	132725542637010944	text	Buy now!	2027-01-02 06:04:11.076+00	132725540007182336	広告	closed	2027-01-02 06:04:11.101009+00	f	\N	2027-01-02 06:04:11.107463+00	{"version": 1, "client_id": "e4b64449-f7d4-4aca-8262-75f8816bf247"}
132725609171255296	132725609041231872	1	132725609120923648	132725542637010944	text	An insult	2027-01-02 06:04:11.137+00	132725538895691776	Rude	open	2027-01-02 06:04:11.149243+00	t	36500	2027-01-02 06:04:11.149353+00	{"version": 1, "client_id": "6914cdd5-ccf5-4b03-b077-9a528c571a09"}
\.

COPY room_bans (room_id, user_id, until, banned_at) FROM STDIN;
132725608714076160	132725540007182336	2099-01-01 00:00:00+00	2027-01-02 06:04:11.173697+00
\.

COPY room_events (room_id, number, after_seq, kind, user_id, by_user_id, name, at) FROM STDIN;
132725547540152320	1	13	left	132725542637010944	132725538895691776	\N	2027-01-02 06:03:56.873387+00
132725547720507392	1	0	joined	132725540007182336	\N	\N	2027-01-02 06:03:56.548789+00
132725547720507392	2	0	joined	132725540879597568	\N	\N	2027-01-02 06:03:56.569929+00
132725547720507392	3	0	joined	132725542637010944	\N	\N	2027-01-02 06:03:56.584071+00
132725547720507392	4	1	renamed	132725538895691776	\N	General 総合	2027-01-02 06:03:56.839508+00
132725547720507392	5	1	left	132725542637010944	\N	\N	2027-01-02 06:03:56.861786+00
132725549335314432	1	8	joined	132725572647256064	132725538895691776	\N	2027-01-02 06:04:02.441431+00
132725549335314432	2	8	joined	132725582600339456	132725538895691776	\N	2027-01-02 06:04:04.82916+00
132725549335314432	3	9	left	132725582600339456	\N	\N	2027-01-02 06:04:04.850606+00
132725556083949568	1	0	joined	132725556545323008	132725538895691776	\N	2027-01-02 06:03:58.66455+00
132725556083949568	2	1	joined	132725557132525568	132725538895691776	\N	2027-01-02 06:03:58.752235+00
132725556083949568	3	2	joined	132725557283520512	132725538895691776	\N	2027-01-02 06:03:58.781365+00
132725560160813056	1	1	joined	132725542637010944	\N	\N	2027-01-02 06:03:59.604086+00
132725561624625152	1	1	joined	132725566498406400	\N	\N	2027-01-02 06:04:01.180216+00
132725608714076160	1	1	left	132725540007182336	132725538895691776	\N	2027-01-02 06:04:11.173697+00
132725609922035712	1	0	joined	132725610794450944	132725538895691776	\N	2027-01-02 06:04:11.561312+00
132725609922035712	2	0	joined	132725542637010944	\N	\N	2027-01-02 06:04:11.611341+00
132725619455688704	1	0	joined	132725540879597568	132725618289672192	\N	2027-01-02 06:04:13.621692+00
132725619455688704	2	3	joined	132725621468954624	132725540879597568	\N	2027-01-02 06:04:14.094651+00
132725623062790144	1	0	joined	132725556545323008	132725538895691776	\N	2027-01-02 06:04:14.477597+00
132725623062790144	2	13	left	132725540007182336	\N	\N	2027-01-02 06:04:17.136934+00
132725623062790144	3	13	renamed	132725538895691776	\N	Spring planning	2027-01-02 06:04:17.145662+00
132725666910044160	1	1	joined	132725667925065728	\N	\N	2027-01-02 06:04:25.176462+00
132725666910044160	2	2	joined	132725556545323008	132725664435404800	\N	2027-01-02 06:04:28.658914+00
\.

COPY room_members (room_id, user_id, role, joined_at, left_at, read_seq, notify, muted_until, furthest_seq, mention_floor, seen_mentions, via_group) FROM STDIN;
132725547229773824	132725538895691776	member	2027-01-02 06:03:56.381756+00	\N	0	\N	\N	\N	\N	\N	f
132725547229773824	132725540007182336	member	2027-01-02 06:03:56.381756+00	\N	0	\N	\N	\N	\N	\N	f
132725547473043456	132725538895691776	member	2027-01-02 06:03:56.439536+00	\N	0	\N	\N	\N	\N	\N	f
132725547473043456	132725542637010944	member	2027-01-02 06:03:56.439536+00	\N	0	\N	\N	\N	\N	\N	f
132725547540152320	132725538895691776	owner	2027-01-02 06:03:56.455438+00	\N	0	\N	\N	\N	\N	\N	f
132725547540152320	132725540007182336	member	2027-01-02 06:03:56.455438+00	\N	5	none	2099-01-01 00:00:00+00	\N	0	\N	f
132725547540152320	132725540879597568	admin	2027-01-02 06:03:56.455438+00	\N	0	\N	\N	\N	\N	\N	f
132725547540152320	132725541722652672	member	2027-01-02 06:03:56.455438+00	\N	12	\N	\N	\N	0	\N	f
132725547540152320	132725542637010944	member	2027-01-02 06:03:56.455438+00	2027-01-02 06:03:56.873387+00	0	\N	\N	\N	\N	\N	f
132725547661787136	132725540879597568	owner	2027-01-02 06:03:56.484267+00	\N	0	\N	\N	\N	\N	\N	f
132725547661787136	132725541722652672	member	2027-01-02 06:03:56.484267+00	\N	0	\N	\N	\N	\N	\N	f
132725547720507392	132725538895691776	owner	2027-01-02 06:03:56.499008+00	\N	0	\N	\N	\N	\N	\N	f
132725547720507392	132725540007182336	member	2027-01-02 06:03:56.548789+00	\N	0	\N	\N	\N	\N	\N	f
132725547720507392	132725540879597568	member	2027-01-02 06:03:56.569929+00	\N	0	\N	\N	\N	\N	\N	f
132725547720507392	132725542637010944	member	2027-01-02 06:03:56.584071+00	2027-01-02 06:03:56.861786+00	0	\N	\N	\N	\N	\N	f
132725549335314432	132725538895691776	owner	2027-01-02 06:03:56.883325+00	\N	0	\N	\N	\N	\N	\N	f
132725549335314432	132725540007182336	member	2027-01-02 06:03:56.883325+00	\N	0	\N	\N	\N	\N	\N	f
132725549335314432	132725540879597568	member	2027-01-02 06:03:56.883325+00	\N	0	\N	\N	\N	\N	\N	f
132725549335314432	132725542637010944	member	2027-01-02 06:03:56.883325+00	\N	2	\N	\N	5	1	\N	f
132725549335314432	132725572647256064	member	2027-01-02 06:04:02.441431+00	\N	8	\N	\N	\N	\N	\N	f
132725549335314432	132725582600339456	member	2027-01-02 06:04:04.82916+00	2027-01-02 06:04:04.850606+00	8	\N	\N	\N	\N	\N	f
132725555186368512	132725538895691776	owner	2027-01-02 06:03:58.278977+00	\N	0	\N	\N	\N	\N	\N	f
132725555186368512	132725540879597568	member	2027-01-02 06:03:58.278977+00	\N	0	\N	\N	\N	\N	\N	f
132725555903594496	132725540879597568	owner	2027-01-02 06:03:58.449476+00	\N	0	\N	\N	\N	\N	\N	f
132725556083949568	132725538895691776	owner	2027-01-02 06:03:58.492501+00	\N	0	\N	\N	\N	\N	\N	f
132725556083949568	132725540879597568	member	2027-01-02 06:03:58.492501+00	\N	0	\N	\N	\N	\N	\N	f
132725556083949568	132725556545323008	member	2027-01-02 06:03:58.66455+00	\N	0	\N	\N	\N	\N	\N	f
132725556083949568	132725557132525568	member	2027-01-02 06:03:58.752235+00	\N	1	\N	\N	\N	\N	\N	f
132725556083949568	132725557283520512	member	2027-01-02 06:03:58.781365+00	\N	2	\N	\N	\N	\N	\N	f
132725556335607808	132725556184612864	owner	2027-01-02 06:03:58.552527+00	\N	0	\N	\N	\N	\N	\N	f
132725560160813056	132725542637010944	member	2027-01-02 06:03:59.604086+00	\N	1	\N	\N	\N	\N	\N	f
132725560160813056	132725560022401024	owner	2026-05-01 01:46:40+00	\N	1	\N	\N	\N	\N	\N	f
132725561624625152	132725561414909952	owner	2027-01-02 06:03:59.813959+00	\N	0	\N	\N	\N	\N	\N	f
132725561624625152	132725566498406400	member	2027-01-02 06:04:01.180216+00	\N	1	\N	\N	\N	\N	\N	f
132725608714076160	132725538895691776	owner	2027-01-02 06:04:11.040652+00	\N	0	\N	\N	\N	\N	\N	f
132725608714076160	132725540007182336	member	2027-01-02 06:04:11.040652+00	2027-01-02 06:04:11.173697+00	0	\N	\N	\N	\N	\N	f
132725608714076160	132725540879597568	member	2027-01-02 06:04:11.040652+00	\N	0	\N	\N	\N	\N	\N	f
132725608714076160	132725542637010944	member	2027-01-02 06:04:11.040652+00	\N	0	\N	\N	\N	\N	\N	f
132725609347416064	132725540007182336	member	2027-01-02 06:04:11.191231+00	\N	0	\N	\N	\N	\N	\N	f
132725609347416064	132725542637010944	member	2027-01-02 06:04:11.191231+00	\N	0	\N	\N	\N	\N	\N	f
132725609611657216	132725538895691776	owner	2027-01-02 06:04:11.254279+00	\N	0	\N	\N	\N	\N	\N	f
132725609611657216	132725540879597568	member	2027-01-02 06:04:11.254279+00	\N	0	all	\N	\N	\N	\N	f
132725609922035712	132725538895691776	owner	2027-01-02 06:04:11.328812+00	\N	0	\N	\N	\N	\N	\N	f
132725609922035712	132725542637010944	member	2027-01-02 06:04:11.611341+00	\N	0	\N	\N	\N	\N	\N	t
132725609922035712	132725610794450944	member	2027-01-02 06:04:11.561312+00	\N	0	\N	\N	\N	\N	\N	f
132725619388579840	132725618289672192	member	2027-01-02 06:04:13.585411+00	\N	0	\N	\N	\N	\N	\N	f
132725619455688704	132725540879597568	owner	2027-01-02 06:04:13.621692+00	\N	0	\N	\N	\N	\N	\N	f
132725619455688704	132725618289672192	member	2027-01-02 06:04:13.601942+00	\N	0	\N	\N	\N	\N	\N	f
132725619455688704	132725621468954624	member	2027-01-02 06:04:14.094651+00	\N	3	\N	\N	\N	\N	\N	f
132725622232317952	132725540879597568	member	2027-01-02 06:04:14.263338+00	\N	0	\N	\N	\N	\N	\N	f
132725622232317952	132725622156820480	member	2027-01-02 06:04:14.263338+00	\N	0	\N	\N	\N	\N	\N	f
132725623062790144	132725538895691776	owner	2027-01-02 06:04:14.461056+00	\N	0	\N	\N	\N	\N	\N	f
132725623062790144	132725540007182336	member	2027-01-02 06:04:14.461056+00	2027-01-02 06:04:17.136934+00	0	\N	\N	\N	\N	\N	f
132725623062790144	132725540879597568	member	2027-01-02 06:04:14.461056+00	\N	0	\N	\N	\N	8	{10}	f
132725623062790144	132725542637010944	member	2027-01-02 06:04:14.461056+00	\N	0	\N	\N	\N	\N	\N	f
132725623062790144	132725556545323008	member	2027-01-02 06:04:14.477597+00	\N	0	\N	\N	\N	\N	\N	f
132725644445351936	132725540879597568	member	2027-01-02 06:04:19.559429+00	\N	0	\N	\N	\N	\N	\N	f
132725666910044160	132725556545323008	member	2027-01-02 06:04:28.658914+00	\N	2	\N	\N	\N	\N	\N	f
132725666910044160	132725664435404800	owner	2027-01-02 06:04:24.915256+00	\N	0	\N	\N	\N	\N	\N	f
132725666910044160	132725665408483328	member	2027-01-02 06:04:24.915256+00	\N	0	\N	\N	\N	\N	\N	f
132725666910044160	132725666205401088	member	2027-01-02 06:04:24.915256+00	\N	0	\N	\N	\N	\N	\N	f
132725666910044160	132725666859712512	member	2027-01-02 06:04:24.915256+00	\N	0	\N	\N	\N	\N	\N	f
132725666910044160	132725667925065728	member	2027-01-02 06:04:25.176462+00	\N	1	\N	\N	\N	\N	\N	t
\.

COPY room_retention (room_id, days) FROM STDIN;
132725555186368512	36500
\.

COPY rooms (room_id, room_type, name, name_key, direct_low, direct_high, members_count, last_seq, last_message_at, created_at, search_key, last_rev, has_details, archived_at, expired_seq, events_from, oldest_at, remote_rev, slow_mode_s, topic, admins_only, state_rev, own_unread_until) FROM STDIN;
132725547229773824	direct	\N	\N	132725538895691776	132725540007182336	2	3	2027-01-02 06:04:14.45+00	2027-01-02 06:03:56.381756+00	\N	0	f	\N	0	\N	\N	0	0		f	1886251737557238638	\N
132725547473043456	direct	\N	\N	132725538895691776	132725542637010944	2	0	\N	2027-01-02 06:03:56.439536+00	\N	0	f	\N	0	\N	\N	0	0		f	1886251737615958895	\N
132725547540152320	group	花見 Hanami 🌸	花見 hanami 🌸	\N	\N	4	13	2027-01-02 06:03:56.75+00	2027-01-02 06:03:56.455438+00	\n花見 hanami 🌸\n	0	f	\N	0	\N	\N	0	0		f	1886251738068943759	\N
132725547661787136	group	\N	\N	\N	\N	2	1	2027-01-02 06:03:56.769+00	2027-01-02 06:03:56.484267+00	\N	0	f	\N	0	\N	\N	0	0		f	1886251737661047665	\N
132725547720507392	channel	General 総合	general 総合	\N	\N	3	1	2027-01-02 06:03:56.778+00	2027-01-02 06:03:56.499008+00	\ngeneral 総合\n	0	f	\N	0	\N	\N	0	0		f	1886251738057409422	\N
132725549335314432	group	Design	design	\N	\N	5	10	2027-01-02 06:04:13.026+00	2027-01-02 06:03:56.883325+00	\ndesign\n	10	t	\N	0	admins	\N	0	0		f	1886251746434483303	\N
132725555186368512	group	Legal	legal	\N	\N	2	1	2027-01-02 06:03:58.334+00	2027-01-02 06:03:58.278977+00	\nlegal\n	4	t	\N	0	\N	\N	0	0		f	1886251739543241656	\N
132725555903594496	channel	last year	last year	\N	\N	1	1	2027-01-02 06:03:58.462+00	2027-01-02 06:03:58.449476+00	\nlast year\n	0	f	2027-01-02 06:03:58.478056+00	0	\N	\N	0	0		f	1886251739722548167	\N
132725556083949568	group	Alerts	alerts	\N	\N	5	4	2027-01-02 06:03:58.843+00	2027-01-02 06:03:58.492501+00	\nalerts\n	0	t	\N	0	\N	\N	0	0		f	1886251740069626844	\N
132725556335607808	group	\N	\N	\N	\N	1	0	\N	2027-01-02 06:03:58.552527+00	\N	0	f	\N	0	\N	\N	0	0		f	1886251739835794382	\N
132725560160813056	channel	Imported	imported	\N	\N	2	2	2027-01-02 06:04:14.742+00	2026-05-01 01:46:40+00	\nimported\n	1	t	\N	0	\N	\N	0	0		f	1886251740932604929	\N
132725561624625152	channel	lobby	lobby	\N	\N	2	2	2027-01-02 06:04:01.191+00	2027-01-02 06:03:59.813959+00	\nlobby\n	1	t	\N	0	\N	\N	0	0		f	1886251742585160738	\N
132725608714076160	channel	town square	town square	\N	\N	3	1	2027-01-02 06:04:11.076+00	2027-01-02 06:04:11.040652+00	\ntown square\n	0	f	\N	0	\N	\N	0	3600		f	1886251753064629379	\N
132725609347416064	direct	\N	\N	132725540007182336	132725542637010944	2	0	\N	2027-01-02 06:04:11.191231+00	\N	0	f	\N	0	\N	\N	0	0		f	1886251753083503748	\N
132725609611657216	channel	announcements	announcements	\N	\N	2	0	\N	2027-01-02 06:04:11.254279+00	\nannouncements\n	0	f	\N	0	\N	\N	0	0		t	1886251753206187153	\N
132725609922035712	group	Partners	partners	\N	\N	3	1	2027-01-02 06:04:11.629+00	2027-01-02 06:04:11.328812+00	\npartners\n	0	t	\N	0	\N	\N	0	0		f	1886251753523905691	\N
132725619388579840	channel	ownerless	ownerless	\N	\N	1	0	\N	2027-01-02 06:04:13.585411+00	\nownerless\n	0	f	\N	0	\N	\N	0	0		f	1886251755593794787	\N
132725619455688704	channel	incidents	incidents	\N	\N	3	4	2027-01-02 06:04:14.124+00	2027-01-02 06:04:13.601942+00	\nincidents\n	4	t	\N	0	\N	\N	0	0	Outages	f	1886251756127520023	\N
132725622232317952	direct	\N	\N	132725540879597568	132725622156820480	2	1	2027-01-02 06:04:14.273+00	2027-01-02 06:04:14.263338+00	\N	0	f	\N	0	\N	\N	0	0		f	1886251756304729383	\N
132725623062790144	group	Spring planning	spring planning	\N	\N	4	15	2027-01-02 06:04:19.352+00	2027-01-02 06:04:14.461056+00	\nspring planning\n	11	t	\N	0	\N	\N	0	0	春の計画	f	1886251759326725547	\N
132725644445351936	direct	\N	\N	132725540879597568	132725540879597568	1	1	2027-01-02 06:04:19.565+00	2027-01-02 06:04:19.559429+00	\N	0	f	\N	0	\N	\N	0	0		f	1886251761857988056	\N
132725666910044160	group	Night shift	night shift	\N	\N	6	3	2027-01-02 06:04:28.668+00	2027-01-02 06:04:24.915256+00	\nnight shift\n	0	t	\N	0	\N	\N	0	0		f	1886251771398981172	\N
\.

COPY runtime_settings (key, value, destination) FROM STDIN;
openid.partner.client-id	kodama	
openid.partner.client-secret	not a real secret	{openid.partner.issuer=https%3A%2F%2Fpartner.invalid}
openid.partner.issuer	https://partner.invalid	
permissions.export-rooms	admins	
sign-in.min-password-length	12	
\.

COPY saved_messages (room_id, seq, user_id, number, remind_at, reminded_at) FROM STDIN;
132725549335314432	1	132725540879597568	1	\N	\N
132725623062790144	10	132725540879597568	3	\N	2027-01-02 06:04:15.632342+00
132725666910044160	1	132725665408483328	4	2027-01-03 06:04:24.959+00	\N
\.

COPY scheduled_messages (scheduled_id, room_id, user_id, client_id, send_at, state, version, body, file_ids, reason, draft, appends, due_at) FROM STDIN;
1	132725623062790144	132725542637010944	d9b2dbdd-0812-4fed-9661-8306a9fe5fca	2027-01-03 06:04:17.1+00	cancelled	0	\N	{}	\N	\N	0	\N
2	132725623062790144	132725542637010944	d6347b19-d51e-43cd-9e7f-7f89ffddaec8	2027-01-03 06:04:17.121+00	sent	0	\N	{}	\N	\N	0	\N
3	132725623062790144	132725540007182336	43fce13f-32c6-40f9-af9e-8491cb422272	2027-01-03 06:04:17.129+00	failed	0	{"content": "Too late", "client_id": "43fce13f-32c6-40f9-af9e-8491cb422272"}	{}	not_found	\N	0	\N
4	132725666910044160	132725664435404800	db752642-4b4f-45af-9154-f80de2edcb9d	2027-01-03 06:04:24.976+00	waiting	1	{"content": "Still waiting", "file_ids": ["132725667128147968"], "client_id": "db752642-4b4f-45af-9154-f80de2edcb9d"}	{132725667128147968}	\N	\N	0	2027-01-03 06:04:24.976+00
5	132725666910044160	132725665408483328	90393ac1-ef2f-4f4f-98f5-080cce49d75e	2027-01-02 06:04:30.696+00	sending	1	{"content": "Being sent", "client_id": "90393ac1-ef2f-4f4f-98f5-080cce49d75e"}	{}	\N	{"roomId":{"value":132725666910044160},"userId":{"value":132725665408483328},"clientId":"90393ac1-ef2f-4f4f-98f5-080cce49d75e","messageType":"text","content":"Being sent","acceptedAt":"2027-01-02T06:04:30.928Z","origin":null,"placement":{"quoteSeq":null,"threadSeq":null,"inRoom":false,"quiet":false},"fileIds":[],"buttons":[],"extras":{"groupMentions":[],"poll":null,"confirmations":null,"forwarded":null,"links":[],"linksRemoved":false,"call":null,"stream":null,"source":null,"blocks":null},"imported":false,"keepsThreadUnread":false}	0	2027-01-02 06:04:30.928848+00
\.

COPY scim_users (user_id, user_name_key, attributes, search, modified_at, deleted_external_id) FROM STDIN;
132725611486511104	aoi@example.com	{"name": {"givenName": "aoi", "familyName": "森"}, "userName": "aoi@example.com", "externalId": "idp-aoi", "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "Sales"}}	{"id": "132725611486511104", "name": {"givenName": "aoi", "familyName": "森"}, "userName": "aoi@example.com", "externalId": "idp-aoi", "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "sales"}}	2027-01-02 06:04:11.707746+00	\N
132725611578785792	\N	\N	\N	2027-01-02 06:04:11.746855+00	idp-retired
\.

COPY second_steps (user_id, secret, last_code, created_at) FROM STDIN;
132725569040154624	EUAD74LUN2IFMXU7A3ECUYDUVJHLCR2R	59962328	2027-01-02 06:04:01.750282+00
\.

COPY sending_rule_changes (room_id, version) FROM STDIN;
0	1798869851240653
132725608714076160	1798869851058759
132725609347416064	1798869851202805
132725609611657216	1798869851312623
\.

COPY sidebars (user_id, rev, layout) FROM STDIN;
132725540879597568	1	{"sections":[{"name":"仕事","rooms":[132725623062790144],"collapsed":true}],"favorites":[132725549335314432]}
\.

COPY sign_in_codes (family_id, hash, epoch, expires_at) FROM STDIN;
132725545388474368	MTk5NFJOhvDEEGKiIZg2qpF5lKs5c307d_XOx52e1E0	1	2027-01-02 06:06:13.002313+00
\.

COPY slack_channels (room_id, creator_id, awaits_owner, purpose) FROM STDIN;
132725619388579840	132725618289672192	t	
132725619455688704	132725618289672192	f	Outages
\.

COPY slack_unsupported_methods (user_id, method, calls, last_called_at) FROM STDIN;
132725618289672192	dialog.open	1	2027-01-02 06:04:13.660551+00
\.

COPY slow_mode_posts (room_id, user_id, client_id, accepted_at, stored_at) FROM STDIN;
132725608714076160	132725542637010944	e4b64449-f7d4-4aca-8262-75f8816bf247	2027-01-02 06:04:11.076+00	2027-01-02 06:04:11.077816+00
\.

COPY spent_tickets (hash, expires_at) FROM STDIN;
1MAB6T9Yk-HW7kl337wT71ld_5VzOdJosD-MQZq4yrs	2027-01-02 06:14:01.754239+00
1a_Ex_MvU3K6SS5FaouJQGZDdYkQLLQt7rHqGVacSJs	2027-01-02 06:14:11.678429+00
A7eUAJCZ4VNzmn65R-_-VKr9jOVz9_0RERhH30D9dWA	2027-01-02 06:14:02.092107+00
LzIAESY6doJk8oLCqXk9R9xEnJayHWjMs8CcIzSlS_E	2027-01-02 06:14:00.442517+00
Sj_exgrV09fb2zzLTaz6WauMCNFqjJqa88ic_2IPORg	2027-01-02 06:14:01.982494+00
fitsRiAydMMOwkH4O3YYqlmSgC5bvc5k1DHV4VCnsrg	2027-01-02 06:14:00.545034+00
uxX6wcoiR0m6nhJt-IuT0ySKbHajAK1ASBk4_sbb79I	2027-01-02 06:14:11.646878+00
\.

COPY team_settings (only_row, name, registration, invites, emoji, edit_window_s, max_file_size, email_domains, retention_days, room_retention, file_quota, file_quota_per_person, blocked_words, link_previews, meeting_url_template, audit_retention_days, offline_storage) FROM STDIN;
t	森の Team	open	members	members	86400	50000000	{example.com}	36500	owners	\N	900000000	{jackpot,禁句}	t	https://chat.example.com/meet/{id}	36500	f
\.

COPY thread_followers (user_id, room_id, thread_seq, follows, read_seq, inserted_at, last_reply_ms, unread_replies) FROM STDIN;
132725538895691776	132725549335314432	5	t	5	2027-01-02 06:03:57.392706+00	1798869837420	2
132725540007182336	132725549335314432	5	t	7	2027-01-02 06:03:57.421119+00	1798869837420	0
132725540879597568	132725549335314432	5	f	6	2027-01-02 06:03:57.392706+00	\N	0
132725542637010944	132725549335314432	5	t	6	2027-01-02 06:03:57.383718+00	1798869837420	1
132725618289672192	132725619455688704	1	t	2	2027-01-02 06:04:13.771321+00	1798869853770	0
\.

COPY untold (listener_id, seq, rev, given_up_at, error, again) FROM STDIN;
132725557522595840	4	0	2027-01-02 06:04:10.351387+00	503 	f
\.

COPY upload_parts (upload_id, first_byte, part) FROM STDIN;
132725555094093824	0	132725555123453952
\.

COPY uploads (upload_id, room_id, user_id, length, metadata, received, turn, file_id, expires_at) FROM STDIN;
132725555094093824	132725549335314432	132725540879597568	11	filename aGFsZi50eHQ=	6	1	\N	2027-01-03 06:03:58.264432+00
\.

COPY usage_cursors (room_id, seq) FROM STDIN;
132725547229773824	3
132725547540152320	13
132725547661787136	1
132725547720507392	1
132725547796004864	1
132725549335314432	10
132725555186368512	1
132725555903594496	1
132725556083949568	4
132725560160813056	2
132725561624625152	2
132725608714076160	1
132725609922035712	1
132725619455688704	4
132725622232317952	1
132725623062790144	15
132725644445351936	1
132725666910044160	1
\.

COPY usage_days (day, active_users, messages, file_bytes, database_bytes) FROM STDIN;
2026-05-01	1	1	\N	\N
2027-01-02	20	62	11096	16750271
\.

COPY user_activity (user_id, days, last_seen_at) FROM STDIN;
132725538895691776	{[2027-01-02,2027-01-03)}	2027-01-02 06:03:54.43039+00
132725540007182336	{[2027-01-02,2027-01-03)}	2027-01-02 06:03:54.668559+00
132725540879597568	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:26.490576+00
132725541722652672	{[2027-01-02,2027-01-03)}	2027-01-02 06:03:55.075001+00
132725542637010944	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:26.49058+00
132725560022401024	{[2026-05-01,2026-05-02)}	\N
132725561414909952	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:00.549253+00
132725566498406400	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:01.171804+00
132725569040154624	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:01.588449+00
132725572647256064	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:02.45909+00
132725573507088384	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:02.651501+00
132725581878919168	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:04.646488+00
132725610794450944	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:11.540868+00
132725612354732033	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:12.14861+00
132725612354732034	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:12.631128+00
132725616234463232	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:12.840446+00
132725664435404800	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:24.329857+00
132725665408483328	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:24.561412+00
132725666205401088	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:24.752057+00
132725666859712512	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:24.908519+00
132725667925065728	{[2027-01-02,2027-01-03)}	2027-01-02 06:04:25.16208+00
\.

COPY user_blocks (user_id, blocked_id, created_at) FROM STDIN;
132725540007182336	132725542637010944	2027-01-02 06:04:11.200413+00
\.

COPY user_erasures (user_id, due_at) FROM STDIN;
132725582600339456	2027-01-02 06:05:04.851176+00
\.

COPY user_groups (group_id, handle, handle_key, name, source, external_id, search_key, created_at, is_large) FROM STDIN;
132725610995777536	designers	designers	デザイン	local	\N	\nでざいん\ndesigners\n	2027-01-02 06:04:11.58279+00	f
132725611339710464	research	research	research	openid	company:research	\nresearch\n	2027-01-02 06:04:11.665284+00	f
132725611713003520	sales	sales	Sales	scim	idp-sales	\nsales\n	2027-01-02 06:04:11.755258+00	f
132725612396675072	accounting	accounting	accounting	ldap	d4c143f0-04d8-3b72-86e6-f999dea9d0d7	\naccounting\n	2027-01-02 06:04:11.917611+00	f
132725667274948608	on-call	on-call	On call	local	\N	\non call\non-call\n	2027-01-02 06:04:25.002773+00	f
\.

COPY users (user_id, username, username_key, display_name, display_key, password_hash, is_admin, created_at, email, deactivated, former, standing_at, search_key, shown_at, is_bot, credential_epoch, kept_credential, is_guest, expires_at, vote_scope, profile_xid, is_user_manager, self_renamed) FROM STDIN;
132725538895691776	sakura	sakura	桜 Sakura	桜 sakura	$argon2id$v=19$m=19456,t=2,p=1$n43AUMV6auU1R2I8O2DdTQ$9LhRdZTOsirqLMJCAuJ94eVLC3Xj2dioI+DdP98q/Lg	t	2027-01-02 06:03:54.395246+00	\N	f	f	\N	\n桜 sakura\nsakura\n	2027-01-02 06:03:56.332187+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	877	f	f
132725540007182336	Ren.Ito	ren.ito	Ren Itō	ren itō	$argon2id$v=19$m=19456,t=2,p=1$DuHdczTSbISCdtc0VGASZA$/2lmxkz4c5y/gGXIsbsC5oMWpCrKuPzNjpcIJXnNtAk	f	2027-01-02 06:03:54.65943+00	\N	f	f	\N	\nren ito\nren.ito\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725540879597568	hana	hana	花	花	$argon2id$v=19$m=19456,t=2,p=1$KD0dUm/3nFGMDb11zQOsMw$IXgFZrhDvgIHVPEFvXghUpFOKN8vxO/tFB6pLKi47qo	f	2027-01-02 06:03:54.867496+00	hana@example.com	f	f	\N	\n花\nhana\nはな\n	2027-01-02 06:03:57.037575+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	914	f	f
132725541722652672	健太	健太	健太	健太	$argon2id$v=19$m=19456,t=2,p=1$cWdbf9bRxKaDf3Sh6iGldQ$oMQ+XGpYqdyFCnpQV3mB7iokcy4xD3M1wHaro+4PjCQ	f	2027-01-02 06:03:55.06812+00	\N	f	f	\N	\n健太\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725542637010944	ken	ken	ken	ken	$argon2id$v=19$m=19456,t=2,p=1$Gsz5lz9qUsZgtFP1GUm8+g$nriWeTvUFZH6qtVQw3gW0zo+63gJNPDMxtGSYcIvcIE	f	2027-01-02 06:03:55.286698+00	\N	f	f	2027-01-02 06:03:55.739088+00	\nken\n	\N	f	1	132725542670565376	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725556184612864	customer	customer	customer	customer	\N	f	2027-01-02 06:03:58.514404+00	\N	f	f	\N	\ncustomer\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725556545323008	deployer	deployer	Deployer	deployer	\N	f	2027-01-02 06:03:58.602282+00	\N	f	f	\N	\ndeployer\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	975	f	f
132725557132525568	CI-132725557132525568	ci-132725557132525568	CI	ci	\N	f	2027-01-02 06:03:58.74246+00	\N	f	f	\N	\nci\nci-132725557132525568\nci 132725557132525568\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725557283520512	Grafana-132725557283520512	grafana-132725557283520512	Grafana	grafana	\N	f	2027-01-02 06:03:58.778917+00	\N	f	f	\N	\ngrafana\ngrafana-132725557283520512\ngrafana 132725557283520512\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725560022401024	yuzu	yuzu	yuzu	yuzu	\N	f	2027-01-02 06:03:59.431478+00	\N	f	f	\N	\nyuzu\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725561414909952	helpdesk	helpdesk	helper	helper	$argon2id$v=19$m=19456,t=2,p=1$SHMmtauDeZV35V0YaO5AMQ$z3wHk6cwjjTbAvwZBL3E6pBa5MxYE0tVz8GYhLtFwRs	f	2027-01-02 06:03:59.763954+00	\N	f	f	2027-01-02 06:03:59.796275+00	\nhelper\nhelpdesk\n	2027-01-02 06:03:59.853325+00	f	0	0	f	\N	\N	1031	t	t
132725566498406400	voter	voter	voter	voter	$argon2id$v=19$m=19456,t=2,p=1$4q0kDh65FHmACeqhJcI9pg$VFKp85+akj80BXxOiuZUJocNU2mh/z57S5e9wD8210k	f	2027-01-02 06:04:00.975525+00	\N	f	f	2027-01-02 06:04:01.164122+00	\nvoter\n	\N	f	1	0	f	\N	67cc7bff-caf4-4ff9-aea2-5b783d3f4ed0	\N	f	f
132725569040154624	careful	careful	careful	careful	$argon2id$v=19$m=19456,t=2,p=1$ZRJ4bSb0VpCDV5GhndDa+g$miqgiuRY8r/A+rZ8TIVE4XqOn6VaEoLSUpTlmOA5Lys	f	2027-01-02 06:04:01.581899+00	\N	f	f	\N	\ncareful\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725572647256064	invited	invited	invited	invited	$argon2id$v=19$m=19456,t=2,p=1$8TjXthUYgBCx2qNP7M6BdA$wKNbQ8KGleXT4l5IVlZqbzBl7osD6Pon3NFoTe0X1kc	f	2027-01-02 06:04:02.441431+00	invited@example.com	f	f	\N	\ninvited\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725573507088384	forgetful	forgetful	forgetful	forgetful	$argon2id$v=19$m=19456,t=2,p=1$7NOWfGpc+rsz3drL3rIjHQ$zbE5D3fb7qErBuB1inImayfhnzWFfdaqObW6zWCPM0o	f	2027-01-02 06:04:02.646059+00	\N	f	f	\N	\nforgetful\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725581878919168	deactivated	deactivated	deactivated	deactivated	$argon2id$v=19$m=19456,t=2,p=1$8HcHPF+6YSHwbdc9z6w7JQ$1buCyEQJMekJ6A9hfhjZhf4g5ykndWCsIXbPJIpGR4k	f	2027-01-02 06:04:04.642934+00	\N	t	f	2027-01-02 06:04:04.655771+00	\ndeactivated\n	2027-01-02 06:04:04.654397+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1121	f	f
132725582600339456		􏿿132725582600339456	—	􏿿	\N	f	2027-01-02 06:04:04.814692+00	\N	t	t	2027-01-02 06:04:04.885975+00	\N	2027-01-02 06:04:04.885879+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1127	f	f
132725610794450944	partner	partner	partner	partner	$argon2id$v=19$m=19456,t=2,p=1$nEFiNJyt46yETCh5lCEr5Q$Z8oE8wpzuOm25fj1mKywJ9F62dmaiZfVCgq2Z95LYto	f	2027-01-02 06:04:11.536575+00	\N	f	f	2027-01-02 06:04:11.550608+00	\npartner\n	2027-01-02 06:04:11.550608+00	f	0	0	t	2099-01-01 00:00:00+00	00000000-0000-0000-0000-000000000000	1174	f	f
132725611486511104	aoi	aoi	aoi 森	aoi 森	\N	f	2027-01-02 06:04:11.701473+00	\N	f	f	\N	\naoi 森\naoi\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725611578785792	retired	retired	retired 森	retired 森	\N	f	2027-01-02 06:04:11.723046+00	\N	t	f	2027-01-02 06:04:11.742738+00	\nretired 森\nretired\n	2027-01-02 06:04:11.740699+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1189	f	f
132725612354732032	absent	absent	absent	absent	\N	f	2027-01-02 06:04:11.908287+00	\N	t	f	2027-01-02 06:04:11.953976+00	\nabsent\n	2027-01-02 06:04:11.952667+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1202	f	f
132725612354732033	noriko	noriko	noriko	noriko	\N	f	2027-01-02 06:04:11.908287+00	noriko@example.com	f	f	\N	\nnoriko\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725612354732034	operator	operator	operator	operator	\N	t	2027-01-02 06:04:11.908287+00	\N	f	f	2027-01-02 06:04:12.310921+00	\noperator\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725616234463232	wary	wary	wary	wary	$argon2id$v=19$m=19456,t=2,p=1$B9XOcV3oRdLLbidA52Dcqw$CWlB9Mx4llzKXjPmYt9W3bIRpLDv+KQ+gBtRWFLxLBQ	f	2027-01-02 06:04:12.833414+00	\N	f	f	2027-01-02 06:04:12.853507+00	\nwary\n	\N	f	1	132725616263823360	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725618289672192	ops	ops	Ops	ops	\N	f	2027-01-02 06:04:13.323631+00	\N	f	f	\N	\nops\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1249	f	f
132725621468954624	socket	socket	Socket	socket	\N	f	2027-01-02 06:04:14.08182+00	\N	f	f	\N	\nsocket\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1302	f	f
132725622156820480	tickets	tickets	tickets	tickets	\N	f	2027-01-02 06:04:14.245045+00	\N	f	f	\N	\ntickets\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1318	f	f
132725664435404800	mio	mio	mio	mio	$argon2id$v=19$m=19456,t=2,p=1$5s95vC2klOf8CjKgO5ZPCQ$rZ9vMH447O1zAYcQ/0SC6uFhY2JsiTOcJh1e70589BI	f	2027-01-02 06:04:24.32509+00	\N	f	f	\N	\nmio\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725665408483328	taro	taro	taro	taro	$argon2id$v=19$m=19456,t=2,p=1$eTjxk2t9nZEWUhT5RA4K5w$OjKsdWq5ic1ko0EFxd6hdNIMXz7GUUYe5FIr0pCEQPg	f	2027-01-02 06:04:24.557175+00	\N	f	f	\N	\ntaro\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725666205401088	jiro	jiro	jiro	jiro	$argon2id$v=19$m=19456,t=2,p=1$KNKlV1nc/uBvVrGomNt0mg$B47dwG2x+grrYkbYIQ3U5gC0U3JuOI/O5RcpO44Rt24	f	2027-01-02 06:04:24.747019+00	jiro@example.com	f	f	\N	\njiro\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725666859712512	busy	busy	busy	busy	$argon2id$v=19$m=19456,t=2,p=1$JVRmIrtZK7f34HMiA1nGDA$esDCyXOikwZD95xV/ExEmssiee19DF5maH0pUw6fmn0	f	2027-01-02 06:04:24.903655+00	\N	f	f	\N	\nbusy\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725667925065728	leaving	leaving	leaving	leaving	$argon2id$v=19$m=19456,t=2,p=1$BX0KI1+9p1xyaWXg00W3EQ$3gQnMddON5dTVtxszfpVnYmAGXXRHohYuC1LCNyJmyc	f	2027-01-02 06:04:25.157799+00	\N	f	f	\N	\nleaving\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
\.

COPY webhook_writers (webhook_id, name, user_id) FROM STDIN;
132725556939587584	CI	132725557132525568
132725556939587584	Grafana	132725557283520512
\.

COPY webhooks (webhook_id, hash, room_id, name, made_by, created_at, used_at, url, secret) FROM STDIN;
132725556939587584	ASmaWudqzBG74bx0BNnB4TQmMR9D4m0hBfLfPHSzsx8	132725556083949568	CI	132725538895691776	2027-01-02 06:03:58.696948+00	2027-01-02 06:03:58.71169+00	\N	\N
\.

RESET session_replication_role;
