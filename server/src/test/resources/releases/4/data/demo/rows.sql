SET session_replication_role = replica;
TRUNCATE agent_threads, api_keys, arriving_files, assistant_tokens, audit_log, audit_log_queue, block_image_key, bot_events, bot_socket_calls, bot_socket_tickets, bot_subscriptions, bot_tokens, bot_views, bots, call_participants, calls, change_log, code_uses, codes, default_channels, deleted_rooms, device_cursors, direct_pushes, drafts, email_changes, email_recipients, email_usage, emoji, expected_identities, export_runs, external_ids, file_copies, file_figures, file_moves, files, flyway_schema_history, followers, former_room_names, former_usernames, group_members, group_room_grants, group_rooms, group_sync_queue, health_findings, health_incidents, health_notifications, held_files, held_members, held_messages, held_people, held_responses, identities, import_runs, imported, imported_files, imported_messages, installation, issued_tokens, job_attempts, job_leases, ldap_sync, ldap_users, legal_holds, letters, link_images, link_preview_jobs, listeners, mentions, message_changes, message_responses, messages, missed_message_checkpoints, missed_messages, notification_options, notification_rule_history, notification_settings, oauth_clients, oauth_grants, oauth_tokens, passkeys, pictures, profiles, push_devices, push_log, push_notices, queued_forwards, reactions, recovery_codes, refresh_families, refresh_tokens, remote_authors, remote_departures, remote_erasures, removed_files, reports, room_bans, room_events, room_members, room_retention, rooms, runtime_settings, saved_messages, scheduled_messages, scim_users, search_replicas, second_steps, sending_rule_changes, sidebars, sign_in_codes, slack_channels, slack_unsupported_methods, slow_mode_posts, spent_tickets, team_settings, thread_followers, thumbnail_jobs, untold, upload_parts, uploads, usage_cursors, usage_days, user_activity, user_blocks, user_erasures, user_groups, users, webhook_writers, webhooks;
SELECT setval('api_keys_key_id_seq', 2);
SELECT setval('audit_log_number_seq', 27);
SELECT setval('audit_log_queue_id_seq', 27);
SELECT setval('file_moves_number_seq', 2);

COPY api_keys (hash, name, created_at, revoked_at, rights, key_id, expires_at) FROM STDIN;
56Gx30PVcj12J35zeGb2VPsCn3mECC8klC1WQ7sXeqk	backend	2027-01-01 20:54:22.963+00	\N	{read,write,manage}	1	\N
IBmg__iR1gmI0ELYU1qonnTmejQNNSLvG_hqxczyp8U	former	2027-01-01 20:54:28.358+00	2027-01-01 20:54:33.936315+00	{read,write,manage}	2	\N
\.

COPY audit_log (number, at, user_id, application, action, target, address, detail, operation, issuer_id, room_ids, changes, repeats, last_repeated_at) FROM STDIN;
1	2027-01-01 20:54:16.292125+00	132587218697977856	\N	user_registered	132587218697977856		\N	\N	\N	{}	\N	0	\N
2	2027-01-01 20:54:16.369381+00	\N	kodama	signed_in	132587218697977856		\N	\N	\N	{}	\N	0	\N
3	2027-01-01 20:54:16.402965+00	\N	kodama	signed_out	132587218697977856		\N	\N	\N	{}	\N	0	\N
4	2027-01-01 20:54:16.949669+00	132587221466218496	\N	user_registered	132587221466218496		\N	\N	\N	{}	\N	0	\N
5	2027-01-01 20:54:16.963709+00	\N	kodama	signed_in	132587221466218496		\N	\N	\N	{}	\N	0	\N
6	2027-01-01 20:54:16.974459+00	\N	kodama	signed_out	132587221466218496		\N	\N	\N	{}	\N	0	\N
7	2027-01-01 20:54:17.387877+00	132587223303323648	\N	user_registered	132587223303323648		\N	\N	\N	{}	\N	0	\N
8	2027-01-01 20:54:17.401606+00	\N	kodama	signed_in	132587223303323648		\N	\N	\N	{}	\N	0	\N
9	2027-01-01 20:54:17.405747+00	\N	kodama	signed_out	132587223303323648		\N	\N	\N	{}	\N	0	\N
10	2027-01-01 20:54:17.764989+00	132587224884576256	\N	user_registered	132587224884576256		\N	\N	\N	{}	\N	0	\N
11	2027-01-01 20:54:17.779269+00	\N	kodama	signed_in	132587224884576256		\N	\N	\N	{}	\N	0	\N
12	2027-01-01 20:54:17.786655+00	\N	kodama	signed_out	132587224884576256		\N	\N	\N	{}	\N	0	\N
13	2027-01-01 20:54:17.830264+00	\N	kodama	room_created	132587225161400320		\N	\N	\N	{132587225161400320}	[{"after": "general", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587218697977856", "field": "owner_id"}, {"after": "132587218697977856, 132587221466218496, 132587223303323648, 132587224884576256", "field": "member_ids"}]	0	\N
14	2027-01-01 20:54:18.027802+00	\N	kodama	room_changed	132587225161400320		\N	\N	\N	{132587225161400320}	[{"field": "topic"}]	0	\N
15	2027-01-01 20:54:17.830264+00	\N	kodama	settings_changed			\N	\N	\N	{}	[{"after": "132587225161400320", "field": "default_channels"}]	0	\N
16	2027-01-01 20:54:20.619505+00	\N	kodama	room_created	132587236859314176		\N	\N	\N	{132587236859314176}	[{"after": "屋久島 Yakushima trip", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587223303323648", "field": "owner_id"}, {"after": "132587218697977856, 132587223303323648, 132587224884576256", "field": "member_ids"}]	0	\N
17	2027-01-01 20:54:20.748622+00	\N	kodama	room_created	132587237400379392		\N	\N	\N	{132587237400379392}	[{"after": "engineering", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587218697977856", "field": "owner_id"}, {"after": "132587218697977856, 132587221466218496, 132587223303323648, 132587224884576256", "field": "member_ids"}]	0	\N
18	2027-01-01 20:54:21.203427+00	\N	kodama	bot_added	132587239308787712		demo-builds	\N	\N	{}	[{"after": "read, write", "field": "rights"}]	0	\N
19	2027-01-01 20:54:21.55239+00	\N	kodama	room_created	132587240772599808		\N	\N	\N	{132587240772599808}	[{"after": "builds", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587218697977856", "field": "owner_id"}, {"after": "132587218697977856, 132587221466218496, 132587223303323648, 132587224884576256, 132587239308787712", "field": "member_ids"}]	0	\N
20	2027-01-01 20:54:22.963+00	\N	kodama	api_key_made	backend		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
21	2027-01-01 20:54:28.358+00	\N	kodama	api_key_made	former		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
22	2027-01-01 20:54:29.661452+00	132587274784210944	\N	member_added	132587274784210944	127.0.0.1	\N	POST /auth/register	\N	{132587225161400320}	[{"after": "member", "field": "role"}]	0	\N
23	2027-01-01 20:54:29.661452+00	132587274784210944	\N	user_registered	132587274784210944	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
24	2027-01-01 20:54:29.731187+00	132587274784210944	\N	signed_in	132587274784210944	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
25	2027-01-01 20:54:29.916944+00	132587274784210944	\N	member_added	132587274784210944	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132587240772599808}	[{"after": "member", "field": "role"}]	0	\N
26	2027-01-01 20:54:30.027443+00	132587274784210944	\N	member_added	132587274784210944	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132587237400379392}	[{"after": "member", "field": "role"}]	0	\N
27	2027-01-01 20:54:33.936315+00	\N	kodama	api_key_revoked	former		\N	kodama apikey revoke	\N	{}	\N	0	\N
\.

COPY audit_log_queue (id, number, queued_at) FROM STDIN;
1	1	2027-01-01 20:54:16.296039+00
2	2	2027-01-01 20:54:16.375261+00
3	3	2027-01-01 20:54:16.403819+00
4	4	2027-01-01 20:54:16.94986+00
5	5	2027-01-01 20:54:16.964108+00
6	6	2027-01-01 20:54:16.97473+00
7	7	2027-01-01 20:54:17.388158+00
8	8	2027-01-01 20:54:17.401945+00
9	9	2027-01-01 20:54:17.405967+00
10	10	2027-01-01 20:54:17.765214+00
11	11	2027-01-01 20:54:17.780387+00
12	12	2027-01-01 20:54:17.786959+00
13	13	2027-01-01 20:54:17.838679+00
14	14	2027-01-01 20:54:18.027802+00
15	15	2027-01-01 20:54:18.046045+00
16	16	2027-01-01 20:54:20.621312+00
17	17	2027-01-01 20:54:20.748944+00
18	18	2027-01-01 20:54:21.216458+00
19	19	2027-01-01 20:54:21.555064+00
20	20	2027-01-01 20:54:23.016528+00
21	21	2027-01-01 20:54:28.384183+00
22	22	2027-01-01 20:54:29.662252+00
23	23	2027-01-01 20:54:29.662252+00
24	24	2027-01-01 20:54:29.731638+00
25	25	2027-01-01 20:54:29.918496+00
26	26	2027-01-01 20:54:30.027722+00
27	27	2027-01-01 20:54:33.949638+00
\.

COPY bot_tokens (token_id, hash, user_id, ended_at) FROM STDIN;
132587239317176320	m0LiVNS5K4xtRu4fdmwPjxKSNz8py3MrBKCWXCCer4Q	132587239308787712	\N
\.

COPY bots (user_id, url, secret, rights, commands, created_at, used_at, protocol, grants, features) FROM STDIN;
132587239308787712	\N	\N	{write,read}	[]	2027-01-01 20:54:21.203427+00	\N	kodama	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
\.

COPY change_log (xid, topic, ids) FROM STDIN;
856	audit	\N
856	permission_holders	\N
857	audit	\N
858	audit	\N
858	credentials	\N
859	audit	\N
860	audit	\N
861	audit	\N
861	credentials	\N
862	audit	\N
863	audit	\N
864	audit	\N
864	credentials	\N
865	audit	\N
866	audit	\N
867	audit	\N
867	credentials	\N
868	audit	\N
868	rooms	{132587225161400320}
869	audit	\N
869	rooms	{132587225161400320}
870	audit	\N
872	storage_usage	\N
875	storage_usage	\N
876	rooms	{132587225161400320}
877	rooms	{132587225161400320}
877	rooms	{132587225161400320}
878	rooms	{132587225161400320}
878	rooms	{132587225161400320}
879	rooms	{132587225161400320}
881	audit	\N
881	rooms	{132587236859314176}
883	rooms	{132587236859314176}
885	rooms	{132587237123555328}
886	rooms	{132587237123555328}
889	audit	\N
889	rooms	{132587237400379392}
891	rooms	{132587237400379392}
892	rooms	{132587237400379392}
892	rooms	{132587237400379392}
893	rooms	{132587237400379392}
893	rooms	{132587237400379392}
894	rooms	{132587237400379392}
894	rooms	{132587237400379392}
895	rooms	{132587237400379392}
895	rooms	{132587237400379392}
896	rooms	{132587237400379392}
896	rooms	{132587237400379392}
897	rooms	{132587237400379392}
897	rooms	{132587237400379392}
898	rooms	{132587237400379392}
898	rooms	{132587237400379392}
899	rooms	{132587237400379392}
899	rooms	{132587237400379392}
900	rooms	{132587237400379392}
902	audit	\N
902	credentials	\N
903	audit	\N
903	rooms	{132587240772599808}
905	rooms	{132587240772599808}
906	rooms	{132587240772599808}
907	rooms	{132587240772599808}
910	audit	\N
910	credentials	\N
912	audit	\N
912	credentials	\N
913	audit	\N
913	rooms	{132587225161400320}
913	rooms	{132587225161400320}
914	audit	\N
915	audit	\N
915	rooms	{132587240772599808}
915	rooms	{132587240772599808}
916	rooms	{132587240772599808}
917	audit	\N
917	rooms	{132587237400379392}
917	rooms	{132587237400379392}
918	rooms	{132587237400379392}
920	rooms	{132587225161400320}
922	audit	\N
922	credentials	\N
\.

COPY default_channels (room_id) FROM STDIN;
132587225161400320
\.

COPY file_figures (kind, id, files, bytes) FROM STDIN;
all	0	2	62719
person	132587223303323648	1	62524
person	132587224884576256	1	195
room	132587225161400320	2	62719
\.

COPY files (file_id, room_id, user_id, seq, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, title, is_clean, embedded_at) FROM STDIN;
132587226285473792	132587225161400320	132587224884576256	15	launch-checklist.csv	text/csv	195	\\x2846877e03682bc6cfbae91223892272bdbd73035c463d77f8455226c99a24f6	\N	\N	\N	{}	2027-01-01 20:54:18.528+00	\N	\N	\N
132587229909352448	132587225161400320	132587223303323648	16	misty-ridges.png	image/png	62524	\\xbe4cc88b0a7e44ffbbc253d93496d4243153bd17fc85d4aed28eb79a049f4f75	960	400	\N	{360}	2027-01-01 20:54:20.102+00	\N	\N	\N
\.

COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM STDIN;
1	1	schema	SQL	V1__schema.sql	33182772	kodama	2027-01-01 20:54:07.117082	101	t
2	2	departures	SQL	V2__departures.sql	668353517	kodama	2027-01-01 20:54:07.117082	5	t
3	3	push	SQL	V3__push.sql	-1041594556	kodama	2027-01-01 20:54:07.117082	51	t
4	4	sign ins	SQL	V4__sign_ins.sql	-1381695362	kodama	2027-01-01 20:54:07.117082	6	t
5	5	push payload	SQL	V5__push_payload.sql	1017466689	kodama	2027-01-01 20:54:07.117082	5	t
6	6	room events	SQL	V6__room_events.sql	-352448457	kodama	2027-01-01 20:54:07.117082	7	t
7	8	people	SQL	V8__people.sql	1022976212	kodama	2027-01-01 20:54:07.117082	57	t
8	8.1	search keys	SQL	V8_1__search_keys.sql	-358791742	kodama	2027-01-01 20:54:07.117082	7	t
9	9	message changes	SQL	V9__message_changes.sql	1750188368	kodama	2027-01-01 20:54:07.117082	20	t
10	10	saved messages	SQL	V10__saved_messages.sql	-1493180948	kodama	2027-01-01 20:54:07.117082	20	t
11	11	marked unread	SQL	V11__marked_unread.sql	-593286440	kodama	2027-01-01 20:54:07.117082	6	t
12	12	threads	SQL	V12__threads.sql	-2045066855	kodama	2027-01-01 20:54:07.117082	44	t
13	13	profiles	SQL	V13__profiles.sql	1148636297	kodama	2027-01-01 20:54:07.117082	47	t
14	14	followers	SQL	V14__followers.sql	-1423997583	kodama	2027-01-01 20:54:07.117082	22	t
15	15	identities	SQL	V15__identities.sql	1680114033	kodama	2027-01-01 20:54:07.117082	31	t
16	16	mentions	SQL	V16__mentions.sql	1525862078	kodama	2027-01-01 20:54:07.117082	29	t
17	17	named by edits	SQL	V17__named_by_edits.sql	-157546770	kodama	2027-01-01 20:54:07.117082	5	t
18	18	second steps	SQL	V18__second_steps.sql	-323725300	kodama	2027-01-01 20:54:07.117082	20	t
19	19	letters	SQL	V19__letters.sql	-709117323	kodama	2027-01-01 20:54:07.117082	34	t
20	20	passkeys	SQL	V20__passkeys.sql	-49525787	kodama	2027-01-01 20:54:07.117082	7	t
21	21	archived rooms	SQL	V21__archived_rooms.sql	465329681	kodama	2027-01-01 20:54:07.117082	11	t
22	21.1	email domains	SQL	V21_1__email_domains.sql	-2130252879	kodama	2027-01-01 20:54:07.117082	8	t
23	21.2	expected identities	SQL	V21_2__expected_identities.sql	1875658855	kodama	2027-01-01 20:54:07.117082	11	t
24	22	retention	SQL	V22__retention.sql	-901826555	kodama	2027-01-01 20:54:07.117082	46	t
25	24	quiet days	SQL	V24__quiet_days.sql	332365328	kodama	2027-01-01 20:54:07.117082	6	t
26	25	files	SQL	V25__files.sql	-1781271649	kodama	2027-01-01 20:54:07.117082	32	t
27	26	uploads	SQL	V26__uploads.sql	-221190461	kodama	2027-01-01 20:54:07.117082	24	t
28	27	file figures	SQL	V27__file_figures.sql	-1895004386	kodama	2027-01-01 20:54:07.117082	17	t
29	28	emoji	SQL	V28__emoji.sql	-1501151050	kodama	2027-01-01 20:54:07.117082	10	t
30	29	applications	SQL	V29__applications.sql	-1552935959	kodama	2027-01-01 20:54:07.117082	16	t
31	30	imports	SQL	V30__imports.sql	-858945848	kodama	2027-01-01 20:54:07.117082	22	t
32	31	webhooks	SQL	V31__webhooks.sql	917850344	kodama	2027-01-01 20:54:07.117082	16	t
33	32	assistants	SQL	V32__assistants.sql	1290705154	kodama	2027-01-01 20:54:07.117082	11	t
34	33	listeners	SQL	V33__listeners.sql	1708791254	kodama	2027-01-01 20:54:07.117082	34	t
35	34	import runs	SQL	V34__import_runs.sql	225358839	kodama	2027-01-01 20:54:07.117082	5	t
36	35	bots	SQL	V35__bots.sql	-1624654982	kodama	2027-01-01 20:54:07.117082	22	t
37	36	imported files	SQL	V36__imported_files.sql	-1389025519	kodama	2027-01-01 20:54:07.117082	6	t
38	37	events from	SQL	V37__events_from.sql	-2059204171	kodama	2027-01-01 20:54:07.117082	2	t
39	38	plain messages	SQL	V38__plain_messages.sql	1089628188	kodama	2027-01-01 20:54:07.117082	16	t
40	39	oldest messages	SQL	V39__oldest_messages.sql	-1620842287	kodama	2027-01-01 20:54:07.117082	4	t
41	40	remote messages	SQL	V40__remote_messages.sql	-1046159809	kodama	2027-01-01 20:54:07.117082	23	t
42	41	remote rev	SQL	V41__remote_rev.sql	-606480278	kodama	2027-01-01 20:54:07.117082	3	t
43	42	credentials	SQL	V42__credentials.sql	734357925	kodama	2027-01-01 20:54:07.117082	20	t
44	45	paused listeners	SQL	V45__paused_listeners.sql	-1687052117	kodama	2027-01-01 20:54:07.117082	13	t
45	46	bot accounts	SQL	V46__bot_accounts.sql	616241327	kodama	2027-01-01 20:54:07.117082	8	t
46	47	change times	SQL	V47__change_times.sql	-116594928	kodama	2027-01-01 20:54:07.117082	10	t
47	50	email limits	SQL	V50__email_limits.sql	-1939113132	kodama	2027-01-01 20:54:07.117082	6	t
48	52	export runs	SQL	V52__export_runs.sql	1640739403	kodama	2027-01-01 20:54:07.117082	10	t
49	53	former room names	SQL	V53__former_room_names.sql	-1305615987	kodama	2027-01-01 20:54:07.117082	10	t
50	54	unread mentions	SQL	V54__unread_mentions.sql	-230083102	kodama	2027-01-01 20:54:07.117082	12	t
51	55	guests	SQL	V55__guests.sql	1880275612	kodama	2027-01-01 20:54:07.117082	24	t
52	56	groups	SQL	V56__groups.sql	1031141263	kodama	2027-01-01 20:54:07.117082	39	t
53	57	moderation	SQL	V57__moderation.sql	-149645175	kodama	2027-01-01 20:54:07.117082	64	t
54	58	ldap	SQL	V58__ldap.sql	-1287443421	kodama	2027-01-01 20:54:07.117082	16	t
55	59	scim	SQL	V59__scim.sql	268545788	kodama	2027-01-01 20:54:07.117082	12	t
56	60	group mentions	SQL	V60__group_mentions.sql	927098236	kodama	2027-01-01 20:54:07.117082	7	t
57	61	polls and forwards	SQL	V61__polls_and_forwards.sql	-57864490	kodama	2027-01-01 20:54:07.117082	31	t
58	62	topics and sidebars	SQL	V62__topics_and_sidebars.sql	2007481422	kodama	2027-01-01 20:54:07.117082	21	t
59	63	scheduled messages	SQL	V63__scheduled_messages.sql	-1123244908	kodama	2027-01-01 20:54:07.117082	27	t
60	64	notifications	SQL	V64__notifications.sql	765074557	kodama	2027-01-01 20:54:07.117082	50	t
61	65	sign in codes	SQL	V65__sign_in_codes.sql	-12016650	kodama	2027-01-01 20:54:07.117082	11	t
62	66	link previews	SQL	V66__link_previews.sql	1853408073	kodama	2027-01-01 20:54:07.117082	25	t
63	67	calls	SQL	V67__calls.sql	-1629126733	kodama	2027-01-01 20:54:07.117082	24	t
64	68	call notifications	SQL	V68__call_notifications.sql	1304112115	kodama	2027-01-01 20:54:07.117082	8	t
65	69	slack api	SQL	V69__slack_api.sql	-44380645	kodama	2027-01-01 20:54:07.117082	17	t
66	70	file titles	SQL	V70__file_titles.sql	672930454	kodama	2027-01-01 20:54:07.117082	3	t
67	71	bot events	SQL	V71__bot_events.sql	1167123911	kodama	2027-01-01 20:54:07.117082	71	t
68	72	bot protocol and grants	SQL	V72__bot_protocol_and_grants.sql	-1014191667	kodama	2027-01-01 20:54:07.117082	5	t
69	73	streams	SQL	V73__streams.sql	1298097748	kodama	2027-01-01 20:54:07.117082	5	t
70	74	oauth	SQL	V74__oauth.sql	1054409460	kodama	2027-01-01 20:54:07.117082	34	t
71	75	job attempts	SQL	V75__job_attempts.sql	1076684342	kodama	2027-01-01 20:54:07.117082	9	t
72	76	full backup archives	SQL	V76__full_backup_archives.sql	612113740	kodama	2027-01-01 20:54:07.117082	3	t
73	77	health	SQL	V77__health.sql	-2114997139	kodama	2027-01-01 20:54:07.117082	22	t
74	78	thumbnail jobs	SQL	V78__thumbnail_jobs.sql	-162194255	kodama	2027-01-01 20:54:07.117082	7	t
75	79	comments	SQL	V79__comments.sql	-749111893	kodama	2027-01-01 20:54:07.117082	87	t
76	80	erasure and expiry	SQL	V80__erasure_and_expiry.sql	-718895954	kodama	2027-01-01 20:54:07.117082	16	t
77	81	membership sources	SQL	V81__membership_sources.sql	450118647	kodama	2027-01-01 20:54:07.117082	7	t
78	82	anonymous vote origin	SQL	V82__anonymous_vote_origin.sql	-514297681	kodama	2027-01-01 20:54:07.117082	6	t
79	83	message records	SQL	V83__message_records.sql	-914752536	kodama	2027-01-01 20:54:07.117082	46	t
80	84	audit changes	SQL	V84__audit_changes.sql	-891738240	kodama	2027-01-01 20:54:07.117082	5	t
81	85	room state rev	SQL	V85__room_state_rev.sql	1932857378	kodama	2027-01-01 20:54:07.117082	18	t
82	89	followed thread state	SQL	V89__followed_thread_state.sql	-1373180736	kodama	2027-01-01 20:54:07.117082	8	t
83	90	mention lists	SQL	V90__mention_lists.sql	-285079020	kodama	2027-01-01 20:54:07.117082	3	t
84	91	profile changes	SQL	V91__profile_changes.sql	2051733653	kodama	2027-01-01 20:54:07.117082	3	t
85	92	offline storage	SQL	V92__offline_storage.sql	-1468700066	kodama	2027-01-01 20:54:07.117082	2	t
86	92.1	backfill procedure	SQL	V92_1__backfill_procedure.sql	1654976970	kodama	2027-01-01 20:54:07.117082	3	t
87	92.2	backfills and indexes	SQL	V92_2__backfills_and_indexes.sql	1606558948	kodama	2027-01-01 20:54:09.788055	167	t
88	94	change log	SQL	V94__change_log.sql	796736969	kodama	2027-01-01 20:54:09.825089	81	t
89	95	job leases	SQL	V95__job_leases.sql	486270933	kodama	2027-01-01 20:54:09.922869	18	t
90	96	search replicas	SQL	V96__search_replicas.sql	324940555	kodama	2027-01-01 20:54:09.960348	15	t
91	97	own messages	SQL	V97__own_messages.sql	-560376629	kodama	2027-01-01 20:54:09.993025	24	t
92	103	open channels	SQL	V103__open_channels.sql	-798265076	kodama	2027-01-01 20:54:10.039037	26	t
93	104	validate room pairs	SQL	V104__validate_room_pairs.sql	98425788	kodama	2027-01-01 20:54:10.410528	31	t
94	107	drafts	SQL	V107__drafts.sql	412478013	kodama	2027-01-01 20:54:10.43854	57	t
95	109	notification options	SQL	V109__notification_options.sql	-1938241008	kodama	2027-01-01 20:54:10.617739	35	t
96	110	keyword mentions	SQL	V110__keyword_mentions.sql	1552975060	kodama	2027-01-01 20:54:11.148602	7	t
97	111	declined calls	SQL	V111__declined_calls.sql	-1992749013	kodama	2027-01-01 20:54:11.290483	9	t
98	113	mention times	SQL	V113__mention_times.sql	-26676692	kodama	2027-01-01 20:54:11.311854	13	t
99	114	mention time indexes	SQL	V114__mention_time_indexes.sql	486349744	kodama	2027-01-01 20:54:11.387783	54	t
100	115	runtime settings	SQL	V115__runtime_settings.sql	-1680345558	kodama	2027-01-01 20:54:11.394998	12	t
101	116	sign in policy	SQL	V116__sign_in_policy.sql	1413444715	kodama	2027-01-01 20:54:11.419634	19	t
102	117	api key expiry	SQL	V117__api_key_expiry.sql	1182610874	kodama	2027-01-01 20:54:11.446814	4	t
103	118	audit log queue	SQL	V118__audit_log_queue.sql	1368315758	kodama	2027-01-01 20:54:11.462196	21	t
104	119	provider session index	SQL	V119__provider_session_index.sql	-560861295	kodama	2027-01-01 20:54:11.510727	14	t
105	120	user managers	SQL	V120__user_managers.sql	-370214497	kodama	2027-01-01 20:54:11.51995	13	t
106	121	permission holders	SQL	V121__permission_holders.sql	1027760204	kodama	2027-01-01 20:54:11.549029	15	t
107	122	file scans	SQL	V122__file_scans.sql	619663491	kodama	2027-01-01 20:54:11.575301	10	t
108	123	account changes	SQL	V123__account_changes.sql	-1646587127	kodama	2027-01-01 20:54:11.595878	35	t
109	124	usage statistics	SQL	V124__usage_statistics.sql	1697595813	kodama	2027-01-01 20:54:11.643069	22	t
110	125	refresh token use index	SQL	V125__refresh_token_use_index.sql	572581095	kodama	2027-01-01 20:54:11.690475	13	t
111	128	bot views	SQL	V128__bot_views.sql	-2077375584	kodama	2027-01-01 20:54:11.697026	26	t
112	129	bot features	SQL	V129__bot_features.sql	-769760381	kodama	2027-01-01 20:54:11.741304	12	t
113	130	bot subscriptions	SQL	V130__bot_subscriptions.sql	1917874548	kodama	2027-01-01 20:54:11.77157	8	t
114	131	slack directory	SQL	V131__slack_directory.sql	1866102435	kodama	2027-01-01 20:54:11.776607	12	t
115	134	block images	SQL	V134__block_images.sql	2012111107	kodama	2027-01-01 20:54:11.801223	8	t
116	135	agent threads	SQL	V135__agent_threads.sql	1511114078	kodama	2027-01-01 20:54:11.816569	12	t
117	137	group search keys	SQL	V137__group_search_keys.sql	1055847790	kodama	2027-01-01 20:54:11.844577	8	t
\.

COPY installation (key, value) FROM STDIN;
files.link-key	P6dWshoffIUXGj4nWBsltPpiP6XsqYkI15xJubUqevw=
ingest.partitions	8
mail.missed-since	2027-01-01T20:54:12.566551830Z
push.reports-since	2027-01-01T20:54:14.731397706Z
push.vapid-key	w8aBHZjY4tz35jXWUCYB9QJ9ViSDAjLTlueTRrxwTSo.BMnpKeetxAiopZxwHvmCV9v1QmNzzTJG9QaVePy4dUQ3fossP_lSaIcTcb3vFIxOQRbQ1h5U_oK5H4eLo4FHaHk
slack.ts-cutover	1970-01-01T00:00:00Z
\.

COPY mentions (room_id, seq, user_id, message_id, rev, is_on, position, author_id, via_groups, sent_at, via_keyword) FROM STDIN;
132587225161400320	13	132587218697977856	132587235013820427	\N	t	\N	132587223303323648	\N	2027-01-01 19:50:18.094+00	f
\.

COPY message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, thread_seq, in_room, quiet, mentions, replies, skipped, shown_seq, files, buttons, sent_by, sent_at, changed_at, extras) FROM STDIN;
132587225161400320	9	3	\N	\N	f	[["🎉", 2, 132587224884576256, 132587221466218496]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:20.555047+00	\N
132587225161400320	13	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,132587218697977856}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132587225161400320	14	4	\N	\N	f	[["🙏", 1, 132587223303323648]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:20.555142+00	\N
132587225161400320	15	8	\N	2027-01-01 20:54:18.094+00	f	[["🚀", 3, 132587223303323648, 132587221466218496, 132587218697977856]]	\N	\N	f	f	\N	\N	\N	\N	[[132587226285473792, "launch-checklist.csv", "text/csv", 195, 0, 0, 0]]	\N	\N	\N	2027-01-01 20:54:18.094+00	\N
132587225161400320	16	13	\N	\N	f	[["😍", 3, 132587224884576256, 132587221466218496, 132587218697977856], ["🌲", 2, 132587224884576256, 132587221466218496]]	\N	\N	f	f	\N	{5,21,1798835658094,132587223303323648,132587221466218496,132587218697977856}	\N	\N	[[132587229909352448, "misty-ridges.png", "image/png", 62524, 960, 400, 0, 360]]	\N	\N	\N	2027-01-01 20:54:20.556261+00	\N
132587225161400320	17	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	1	16	\N	\N	\N	\N	\N	\N
132587225161400320	18	14	\N	\N	f	[["👍", 1, 132587224884576256]]	\N	16	f	f	\N	\N	2	16	\N	\N	\N	\N	2027-01-01 20:54:20.556314+00	\N
132587225161400320	19	16	\N	\N	f	[["🙌", 2, 132587221466218496, 132587223303323648]]	\N	16	f	f	\N	\N	3	16	\N	\N	\N	\N	2027-01-01 20:54:20.556364+00	\N
132587225161400320	20	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	4	16	\N	\N	\N	\N	\N	\N
132587225161400320	21	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	5	16	\N	\N	\N	\N	\N	\N
132587225161400320	22	19	\N	\N	f	[["🙋", 3, 132587224884576256, 132587223303323648, 132587218697977856]]	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:20.556414+00	{"poll": {"closed": false, "options": [["Lunch", 0, []], ["Dinner", 0, []]], "multiple": false, "anonymous": false}}
132587237400379392	1	1	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,5,1795814180779,132587221466218496,132587218697977856,132587224884576256}	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:20.827979+00	\N
132587237400379392	2	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	1	1	\N	\N	\N	\N	\N	\N
132587237400379392	3	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	2	1	\N	\N	\N	\N	\N	\N
132587237400379392	4	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	3	1	\N	\N	\N	\N	\N	\N
132587237400379392	5	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	4	1	\N	\N	\N	\N	\N	\N
132587237400379392	11	11	\N	2027-01-01 20:54:20.779+00	f	[["👍", 2, 132587223303323648, 132587221466218496]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:20.779+00	\N
132587237400379392	14	2	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,18,1796333120779,132587224884576256,132587221466218496}	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:20.867069+00	\N
132587237400379392	15	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	5	14	\N	\N	\N	\N	\N	\N
132587237400379392	16	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	6	14	\N	\N	\N	\N	\N	\N
132587237400379392	17	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	7	14	\N	\N	\N	\N	\N	\N
132587237400379392	18	14	\N	\N	f	[["🎉", 3, 132587223303323648, 132587221466218496, 132587218697977856]]	\N	14	f	f	\N	\N	8	14	\N	\N	\N	\N	2027-01-01 20:54:21.183361+00	\N
132587237400379392	28	4	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,32,1796851520779,132587223303323648,132587218697977856,132587221466218496}	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:20.920851+00	\N
132587237400379392	29	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	9	28	\N	\N	\N	\N	\N	\N
132587237400379392	30	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	10	28	\N	\N	\N	\N	\N	\N
132587237400379392	31	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	11	28	\N	\N	\N	\N	\N	\N
132587237400379392	32	17	\N	\N	f	[["🙌", 3, 132587224884576256, 132587221466218496, 132587218697977856]]	\N	28	f	f	\N	\N	12	28	\N	\N	\N	\N	2027-01-01 20:54:21.183648+00	\N
132587237400379392	40	6	\N	\N	f	\N	\N	\N	\N	\N	\N	{3,43,1797369320779,132587224884576256,132587221466218496}	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.134535+00	\N
132587237400379392	41	\N	\N	\N	f	\N	\N	40	f	f	\N	\N	13	40	\N	\N	\N	\N	\N	\N
132587237400379392	42	\N	\N	\N	f	\N	\N	40	f	f	\N	\N	14	40	\N	\N	\N	\N	\N	\N
132587237400379392	43	19	\N	\N	f	[["🎉", 2, 132587221466218496, 132587218697977856]]	\N	40	f	f	\N	\N	15	40	\N	\N	\N	\N	2027-01-01 20:54:21.183691+00	\N
132587237400379392	52	22	\N	\N	f	[["🔋", 3, 132587223303323648, 132587221466218496, 132587218697977856]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.183718+00	\N
132587237400379392	56	8	\N	\N	f	\N	\N	\N	\N	\N	\N	{3,59,1798061660779,132587221466218496,132587223303323648}	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.16462+00	\N
132587237400379392	57	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	16	56	\N	\N	\N	\N	\N	\N
132587237400379392	58	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	17	56	\N	\N	\N	\N	\N	\N
132587237400379392	59	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	18	56	\N	\N	\N	\N	\N	\N
132587237400379392	72	25	\N	\N	f	[["👍", 3, 132587224884576256, 132587223303323648, 132587221466218496]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.183989+00	\N
132587240772599808	14	1	\N	\N	f	[["👀", 1, 132587221466218496]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.668702+00	\N
132587240772599808	42	2	\N	\N	f	[["👀", 1, 132587223303323648]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.668781+00	\N
132587240772599808	71	3	\N	\N	f	[["👀", 1, 132587224884576256]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.668816+00	\N
132587240772599808	100	4	\N	\N	f	[["👀", 1, 132587218697977856]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.66883+00	\N
132587240772599808	128	5	\N	\N	f	[["👀", 1, 132587221466218496]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.668843+00	\N
132587240772599808	157	6	\N	\N	f	[["👀", 1, 132587223303323648]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.668855+00	\N
132587240772599808	185	7	\N	\N	f	[["👀", 1, 132587224884576256]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.668867+00	\N
132587240772599808	214	8	\N	\N	f	[["👀", 1, 132587218697977856]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:54:21.668878+00	\N
\.

COPY messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) FROM STDIN;
132587225161400320	1	132587234816688128	132587218697977856	0a78e368-a2f8-3fc8-9b37-932457067744	text	Welcome, everyone! みなさん、ようこそ 🌿	2026-12-31 19:24:18.094+00
132587225161400320	2	132587235013820416	132587218697977856	b1041182-c15f-3f5c-a6fc-917fdc3d552c	text	This channel is for team news. English and Japanese are both fine.	2026-12-31 19:25:18.094+00
132587225161400320	3	132587235013820417	132587223303323648	9d8ef57a-5bda-3e24-b4e0-99ad5156f6d4	text	おはようございます！通知もちゃんと届いています。	2026-12-31 19:32:18.094+00
132587225161400320	4	132587235013820418	132587221466218496	73d7e6ff-6c3f-38d9-82f7-a1ccdbb99b1c	text	Morning! Tip: search also covers #engineering and #builds.	2026-12-31 19:34:18.094+00
132587225161400320	5	132587235013820419	132587224884576256	ad5a9b0d-4782-3ee7-a0ab-66e325bc1dfa	text	Hello from the train 👋 I'll be in around ten.	2026-12-31 19:39:18.094+00
132587225161400320	6	132587235013820420	132587223303323648	251a57dd-ba2d-37b4-8f83-d7f642557522	text	新しいロゴの案を3つ、共有フォルダに置きました。感想をください。	2026-12-31 20:54:18.094+00
132587225161400320	7	132587235013820421	132587224884576256	44cba971-11cb-3d8a-a87c-6e0d3cfd7515	text	The second one. I love the little tree spirit.	2026-12-31 21:03:18.094+00
132587225161400320	8	132587235013820422	132587221466218496	cc1c8d9f-6a3d-34bc-83a6-c6ce5c8f5e10	text	Second one for me too.	2026-12-31 21:06:18.094+00
132587225161400320	9	132587235013820423	132587218697977856	a29c5a5e-efd7-33b0-92eb-267b89ddc7f1	text	じゃあ2番に決定！陽さん、ありがとう ✨	2026-12-31 21:14:18.094+00
132587225161400320	10	132587235013820424	132587221466218496	bb86379e-b038-3e81-ba26-33762ab44068	text	The 2.0 beta is out. Twelve minutes from merge to release, a new record.	2027-01-01 17:44:18.094+00
132587225161400320	11	132587235013820425	132587218697977856	d506c1b0-fd68-3213-b42e-0a201819d49b	text	お疲れさまでした！Cake is in the kitchen 🍰	2027-01-01 17:48:18.094+00
132587225161400320	12	132587235013820426	132587224884576256	c27620b7-2f14-3e3d-b3d5-494cdddf3e3d	text	On my way.	2027-01-01 17:52:18.094+00
132587225161400320	13	132587235013820427	132587223303323648	fd4b1c39-a5e8-305a-8251-0914006323c4	text	@aiko リリースノートの日本語を、夕方までに見てもらえますか？	2027-01-01 19:50:18.094+00
132587225161400320	14	132587235013820428	132587218697977856	6ac1e74d-839f-3592-964f-eff1daf9039e	text	確認しました。このままで大丈夫です！	2027-01-01 19:56:18.094+00
132587225161400320	15	132587235013820429	132587224884576256	22c63ad4-75f3-33c2-b3b7-da4317af0b24	text	We launch 2.0 on Thursday at 10:00. Here's the checklist.	2027-01-01 20:07:18.094+00
132587225161400320	16	132587235013820430	132587223303323648	66f05bb3-52b5-3030-8290-0a8d3ced8282	text	New artwork for the welcome screen. What do you think?	2027-01-01 20:19:18.094+00
132587225161400320	17	132587235814932480	132587224884576256	88338e9c-bbe9-3686-9ef9-fbad780d63c1	text	Love the mist! Is there room for the logo?	2027-01-01 20:22:18.094+00
132587225161400320	18	132587235814932481	132587223303323648	e7525080-b3c0-36b3-be31-12dc378ca84a	text	Yes, top left. I kept the sky clear for it.	2027-01-01 20:25:18.094+00
132587225161400320	19	132587235814932482	132587218697977856	3f53494a-ac59-3396-a8fd-974a93826697	text	屋久島の朝みたいで素敵ですね。これでいきましょう！	2027-01-01 20:28:18.094+00
132587225161400320	20	132587235814932483	132587221466218496	54e44aa5-f822-36d9-8ff5-fd980f60be5d	text	I'll add it to today's build. Can you export a dark version too?	2027-01-01 20:32:18.094+00
132587225161400320	21	132587235814932484	132587223303323648	71989ee8-71fb-3bd1-b89f-8b029a915ac5	text	Sure, give me an hour 🌙	2027-01-01 20:34:18.094+00
132587225161400320	22	132587235814932485	132587221466218496	da90a556-62a5-3a8b-a822-008aeff5c3c0	text	Ramen after the launch? I'll book a table 🍜	2027-01-01 20:46:18.094+00
132587225161400320	23	132587276545818624	132587274784210944	e35d3565-bdf8-3b1e-8544-85c3b5e07cb0	text	Hello, I am new here. はじめまして	2027-01-01 20:54:30.081+00
132587236859314176	1	132587237039669248	132587223303323648	a7e52331-67cc-3ffe-8df8-8e9d40ddfc6b	text	来月の連休、屋久島に行きませんか？木霊に会えるかもしれません。	2027-01-01 15:34:20.645+00
132587236859314176	2	132587237039669249	132587224884576256	3f36f989-0f8a-3a93-823d-6a628e2863be	text	Yes!! I have wanted to see the moss forest for years.	2027-01-01 15:42:20.645+00
132587236859314176	3	132587237039669250	132587218697977856	6dd1fb87-fa6e-3536-81bd-ad919ede2265	text	行きたい！白谷雲水峡なら、初めてでも歩けますよね。	2027-01-01 15:49:20.645+00
132587236859314176	4	132587237039669251	132587223303323648	3e544015-2a1d-370d-b120-6139a388edbb	text	はい、往復で4時間くらいです。雨具は忘れずに ☔	2027-01-01 15:56:20.645+00
132587236859314176	5	132587237039669252	132587224884576256	b213bfbf-1325-392d-b309-2bc4bb3bb02d	text	They say it rains 35 days a month there 😄	2027-01-01 16:04:20.645+00
132587236859314176	6	132587237039669253	132587218697977856	d9853cb7-f895-32c7-ad60-9769324846c8	text	宿は私が予約します。3人で2泊、金曜の朝出発でいい？	2027-01-01 16:10:20.645+00
132587236859314176	7	132587237039669254	132587223303323648	4311f74f-654b-3138-9f73-d89f8c153666	text	お願いします！	2027-01-01 16:14:20.645+00
132587236859314176	8	132587237039669255	132587224884576256	7e856bfa-4a4c-33cd-aa28-abb3d6fe9030	text	Perfect. I will bring the good thermos and far too many snacks.	2027-01-01 16:19:20.645+00
132587237123555328	1	132587237224218624	132587221466218496	02a7c1d1-9574-3bff-9532-37b91b16c455	text	Do you have ten minutes this afternoon to look at my slides?	2027-01-01 19:19:20.705+00
132587237123555328	2	132587237224218625	132587218697977856	eb1a10ea-0fb2-3a6e-9bda-0be69a7dc334	text	Sure, 15:30 works for me.	2027-01-01 19:23:20.705+00
132587237123555328	3	132587237224218626	132587221466218496	c341cb3e-6628-3b6d-a7dd-f552899def72	text	Great. One question first: is「お世話になっております」right to open with?	2027-01-01 19:24:20.705+00
132587237123555328	4	132587237224218627	132587218697977856	e8c47c8d-7d00-395a-b541-2b25d00b7b17	text	For clients, yes. For us, just「おはよう」is fine 😊	2027-01-01 19:26:20.705+00
132587237123555328	5	132587237224218628	132587221466218496	66510a87-f925-3168-a89f-29cae79188e3	text	ありがとう！See you at half past three.	2027-01-01 19:28:20.705+00
132587237400379392	1	132587237534597120	132587221466218496	42daae43-1c07-3192-bc13-a7543ec598de	text	The offline map download fails at about 80% on slow connections. Has anyone else seen it?	2026-11-27 20:54:20.779+00
132587237400379392	2	132587237622677504	132587224884576256	8e6acc52-b4e8-33eb-a3be-fd4b2e8a066c	text	Yes, on the train. It starts again from zero every time.	2026-11-27 21:01:20.779+00
132587237400379392	3	132587237622677505	132587221466218496	e5b2f566-2758-38d0-954f-76b57d43cfd0	text	Found it. The timeout is 30 seconds for the whole file, not for each chunk.	2026-11-27 21:04:20.779+00
132587237400379392	4	132587237622677506	132587218697977856	e765639a-f2c9-3e38-82bc-dc2b4556c850	text	山では電波が弱いので、途中から再開できるようにしたいですね。	2026-11-27 21:12:20.779+00
132587237400379392	5	132587237622677507	132587221466218496	18d5bb54-409f-332f-8116-e5302eb65f0e	text	Agreed. I'll switch to range requests so that downloads can resume.	2026-11-27 21:16:20.779+00
132587237400379392	6	132587237622677508	132587223303323648	a54c2b0d-831d-349d-a1ac-57f5b5023999	text	地図の等高線、ダークモードだとほとんど見えないです。色を調整してもいいですか？	2026-11-29 21:29:20.779+00
132587237400379392	7	132587237622677509	132587218697977856	8c7f88c9-7e16-3f27-a2fe-ae8ab7f7fed4	text	お願いします。屋外でも読めるように、コントラストは高めで。	2026-11-29 21:34:20.779+00
132587237400379392	8	132587237622677510	132587223303323648	78dac769-f81f-3485-90aa-c9035ec2d131	text	了解です。明日、晴れたら屋上で確認してみます。	2026-11-29 21:44:20.779+00
132587237400379392	9	132587237622677511	132587224884576256	9b848a13-bea4-38d0-8cd7-630b8a97054a	text	Please check the trail colors for color blindness too. Red and green are next to each other.	2026-11-29 21:50:20.779+00
132587237400379392	10	132587237622677512	132587223303323648	13b816a3-481c-3498-baa7-56ee5934f4b3	text	Good point. I'll make the difficult trails dashed.	2026-11-29 21:52:20.779+00
132587237400379392	11	132587237622677513	132587218697977856	47b013b1-b69a-37fe-96ce-5428a37dcaec	text	How we review code: keep pull requests small, get one approval, and merge only when the build is green.	2026-12-01 22:04:20.779+00
132587237400379392	12	132587237622677514	132587221466218496	d0cd57f3-a11c-3c47-925e-6f128f6119ca	text	Can we add "reply within one working day"?	2026-12-01 22:07:20.779+00
132587237400379392	13	132587237622677515	132587218697977856	2dc350bb-1d0e-3d11-87b6-db0d3bba8823	text	Yes. If you can't, say so and pass it on.	2026-12-01 22:15:20.779+00
132587237400379392	14	132587237622677516	132587224884576256	2d7f0349-b10a-3668-8a22-be5d57ae099d	text	The trail search takes two seconds in staging. This is the slow query:\n```sql\nSELECT id, name FROM trails\nWHERE region_id = 46\nORDER BY rating DESC\nLIMIT 20;\n```	2026-12-03 20:55:20.779+00
132587237400379392	15	132587237819809792	132587221466218496	180b9408-9d23-375d-8d21-580e8b121d24	text	Is there an index on `region_id`?	2026-12-03 21:04:20.779+00
132587237400379392	16	132587237819809793	132587224884576256	e9e5e272-0780-307e-8e1c-5bf7cd109a30	text	No, it's a sequential scan over 900,000 rows.	2026-12-03 21:09:20.779+00
132587237400379392	17	132587237819809794	132587221466218496	e455f577-8e2d-3af7-a1f5-802e8624b365	text	Try this:\n```sql\nCREATE INDEX CONCURRENTLY trails_by_region\n  ON trails (region_id, rating DESC);\n```	2026-12-03 21:19:20.779+00
132587237400379392	18	132587237819809795	132587224884576256	ebcdb464-5174-3571-95bd-ae19927fa9f3	text	Down to 4 ms. Thanks!	2026-12-03 21:25:20.779+00
132587237400379392	19	132587237819809796	132587218697977856	94da0430-be93-36e4-8ab9-2bfa7bada4bc	text	来週の火曜日、データベースのメンテナンスをします。停止は10分ほどの予定です。	2026-12-05 21:30:20.779+00
132587237400379392	20	132587237819809797	132587221466218496	8640c78d-710d-3e2b-bb43-8a579a2f2fe0	text	In English: database maintenance next Tuesday, about ten minutes of downtime.	2026-12-05 21:37:20.779+00
132587237400379392	21	132587237819809798	132587223303323648	13e5ed17-dba6-31b4-bc49-a6881dfeced9	text	アプリ内のお知らせは私が用意します。	2026-12-05 21:40:20.779+00
132587237400379392	22	132587237819809799	132587224884576256	be0b2ac0-68b1-3b60-a5bb-302421742c6d	text	I'll test restoring the backup the day before.	2026-12-05 21:48:20.779+00
132587237400379392	23	132587237819809800	132587224884576256	786b5842-595d-36a1-adbf-487019d4d1ef	text	Battery report from my hike: six hours of GPS tracking used 58%. That's too much.	2026-12-07 21:58:20.779+00
132587237400379392	24	132587237819809801	132587221466218496	40e19573-33b8-3eea-b09a-b21aef2ac713	text	How often do we read the location?	2026-12-07 22:07:20.779+00
132587237400379392	25	132587237819809802	132587224884576256	69495e1c-e5ae-3788-9f0b-8f6dd78294ef	text	Every second, even when you stop for lunch.	2026-12-07 22:12:20.779+00
132587237400379392	26	132587237819809803	132587218697977856	60f74da5-5f43-3c30-903b-aa4326096cd9	text	止まっている間は30秒おきで十分だと思います。加速度センサーで判定できませんか？	2026-12-07 22:22:20.779+00
132587237400379392	27	132587237819809804	132587224884576256	9977db03-0a5d-3003-956f-865e9ea12fed	text	I think so. I'll try it on a branch.	2026-12-07 22:28:20.779+00
132587237400379392	28	132587237819809805	132587223303323648	6c046473-e600-3c78-9b65-94c80acaa8d7	text	「やくしま」で検索しても「屋久島」が出てこない、という問い合わせが来ています。	2026-12-09 21:03:20.779+00
132587237400379392	29	132587237983387648	132587218697977856	1457fa30-3aab-3be4-82f7-f61c58b4a374	text	読みがなのデータはあるので、検索対象に追加すれば直るはずです。	2026-12-09 21:10:20.779+00
132587237400379392	30	132587238092439552	132587221466218496	e510f9fa-57a8-3c9c-805e-3cffd60cc3a7	text	Should romaji work too? I always type "yakushima".	2026-12-09 21:13:20.779+00
132587237400379392	31	132587238092439553	132587218697977856	43f8a0ec-d5bd-3f03-8d19-b432764e0feb	text	Yes, let's support kanji, kana and romaji.	2026-12-09 21:21:20.779+00
132587237400379392	32	132587238092439554	132587223303323648	375751da-5d77-33b5-8e49-2b70454ce2b0	text	ステージングで確認しました。3通りともヒットします！	2026-12-09 21:25:20.779+00
132587237400379392	33	132587238092439555	132587221466218496	b1609d28-6fc5-35a6-aeb5-dcefe6c44075	text	Reminder: the TLS certificate for the tile server expires in two weeks.	2026-12-11 21:38:20.779+00
132587237400379392	34	132587238092439556	132587224884576256	83dc97f8-305a-3611-bb5d-1ae168c421d4	text	Isn't it renewed automatically?	2026-12-11 21:43:20.779+00
132587237400379392	35	132587238092439557	132587221466218496	ea763863-38dc-3425-a783-45b89a904ee2	text	It was, until we closed port 80 in the firewall 😅	2026-12-11 21:53:20.779+00
132587237400379392	36	132587238092439558	132587224884576256	1e2a6717-9e45-3f66-b1d5-3330d955c5fe	text	I'll move it to the DNS challenge and add an alert.	2026-12-11 21:59:20.779+00
132587237400379392	37	132587238092439559	132587218697977856	e83b6ba3-7bb6-3409-a5bd-a55ef19c746d	text	Incident summary: photo uploads failed for 25 minutes because the disk was full. No data was lost.\n\n- **Cause:** temporary files were never deleted\n- **Fix:** an hourly cleanup job\n- **Next:** an alert at 80% disk usage	2026-12-13 22:06:20.779+00
132587237400379392	38	132587238092439560	132587223303323648	b7f85871-6bc0-3dc3-a565-a2bc0a3c8d6f	text	問い合わせは3件でした。すべて返信済みです。	2026-12-13 22:13:20.779+00
132587237400379392	39	132587238092439561	132587221466218496	4234f592-0ec5-3ab3-9349-d529499c2ac4	text	Thanks for handling it so quickly, both of you.	2026-12-13 22:16:20.779+00
132587237400379392	40	132587238092439562	132587224884576256	65bd798c-1b55-307b-aa44-800bb2d4f90e	text	`SyncQueueTest` failed again and passed on the second run. I'd like to fix it properly.	2026-12-15 20:57:20.779+00
132587237400379392	41	132587238184714240	132587221466218496	227c4dd0-b747-3484-a914-4825fb2cb7a6	text	It sleeps for 100 ms and hopes that the upload is done. My fault.	2026-12-15 21:01:20.779+00
132587237400379392	42	132587238222462976	132587224884576256	94523881-64d5-3258-8b1b-96f109960621	text	I replaced the sleep with a fake clock:\n```kotlin\nclock.advanceBy(30.seconds)\nqueue.runPending()\nassertEquals(0, queue.size)\n```	2026-12-15 21:10:20.779+00
132587237400379392	43	132587238222462977	132587224884576256	184da3fb-93dd-3c61-b9d5-97c6810b8684	text	500 runs, no failures. The flaky test is fixed.	2026-12-15 21:15:20.779+00
132587237400379392	44	132587238222462978	132587223303323648	724e2873-f963-33a1-93c2-987753a12437	text	文字サイズを最大にすると、設定画面のボタンがはみ出します。	2026-12-17 21:25:20.779+00
132587237400379392	45	132587238222462979	132587218697977856	8301f4c1-c7fd-339b-bcba-4ff76e038f7b	text	アクセシビリティの問題なので、リリース前に直しましょう。	2026-12-17 21:31:20.779+00
132587237400379392	46	132587238222462980	132587223303323648	20eded4a-739d-33cf-8b64-404451dbb24e	text	折り返すように修正しました。レビューをお願いします。	2026-12-17 21:33:20.779+00
132587237400379392	47	132587238222462981	132587221466218496	b0e7ffda-2c7b-385a-ab24-fa79a44fb989	text	Approved. I also tried it with the screen reader, and the labels are fine.	2026-12-17 21:40:20.779+00
132587237400379392	48	132587238222462982	132587221466218496	1b883683-0261-3c47-b407-986fd9d0949a	text	Should we cache the weather forecast? We're close to the provider's rate limit on weekends.	2026-12-19 21:53:20.779+00
132587237400379392	49	132587238222462983	132587224884576256	8ce4841f-67ee-3831-8482-4d55d4082c68	text	Fifteen minutes per mountain would remove most of the requests.	2026-12-19 22:01:20.779+00
132587237400379392	50	132587238222462984	132587218697977856	60517c45-bd6a-379d-8c75-9804a810e2ae	text	警報だけはキャッシュしないでください。安全に関わるので。	2026-12-19 22:05:20.779+00
132587237400379392	51	132587238222462985	132587221466218496	1b935329-2c40-3bbd-8a37-94b4ac85c257	text	Of course. Forecasts are cached, warnings are always live.	2026-12-19 22:14:20.779+00
132587237400379392	52	132587238222462986	132587224884576256	8b394e90-4c6e-3247-8022-3e1f6f6b251b	text	Second battery test, same trail: 31% in six hours, down from 58%.	2026-12-21 22:21:20.779+00
132587237400379392	53	132587238222462987	132587218697977856	38150180-930c-38cb-9650-68424bb128bf	text	すごい！これなら日帰り登山には十分ですね。	2026-12-21 22:31:20.779+00
132587237400379392	54	132587238222462988	132587223303323648	d524fd69-c6e7-3b88-88e7-1bf4f40edc22	text	Can I mention that in the release notes?	2026-12-21 22:37:20.779+00
132587237400379392	55	132587238222462989	132587224884576256	255a8bc0-e114-3ad7-bf42-5482ccc3172b	text	Sure, but say "up to". It was a warm day.	2026-12-21 22:39:20.779+00
132587237400379392	56	132587238222462990	132587218697977856	0034c4b3-b32d-31b8-9dd2-09cdbaa37c2e	text	The crash rate went up on Android 12. The stack trace shows a `NullPointerException` in the GPX import.	2026-12-23 21:19:20.779+00
132587237400379392	57	132587239078100992	132587221466218496	2c157750-320e-3489-bd60-d56e2b17bf82	text	It happens when a track has no elevation data. Some watches leave it out.	2026-12-23 21:22:20.779+00
132587237400379392	58	132587239120044032	132587223303323648	5a9dd5b5-e09d-3ed2-9c17-1f80b5417f9e	text	再現できるファイルを持っています。テストに追加しておきますね。	2026-12-23 21:30:20.779+00
132587237400379392	59	132587239120044033	132587221466218496	fc75a4e4-f230-3088-9b60-5437b0b7de3f	text	Fixed. We now look up the elevation from the map.	2026-12-23 21:34:20.779+00
132587237400379392	60	132587239120044034	132587223303323648	6096385f-5e9a-3182-bfca-4a5f1501be22	text	登山届の画面、入力項目を12個から6個に減らしました。	2026-12-25 21:47:20.779+00
132587237400379392	61	132587239120044035	132587224884576256	3ef6e185-1cce-33ca-ba80-4bb16e014bd9	text	Much easier. Does it remember the emergency contact?	2026-12-25 21:52:20.779+00
132587237400379392	62	132587239120044036	132587223303323648	e36ac1bc-c303-317f-906f-d82057629f73	text	Yes, from the second time on.	2026-12-25 22:02:20.779+00
132587237400379392	63	132587239120044037	132587218697977856	48a07da2-e8e4-31b3-ac07-3467f10fe6fc	text	提出前の確認画面だけは残しておいてください。	2026-12-25 22:08:20.779+00
132587237400379392	64	132587239120044038	132587221466218496	463115c3-65eb-3812-aa69-fc53ea015391	text	Rollback steps, in case we need them at launch:\n```sh\nkubectl rollout undo deployment/api\nkubectl rollout status deployment/api\n```	2026-12-27 22:15:20.779+00
132587237400379392	65	132587239120044039	132587224884576256	16b81c81-d5b8-35ba-b41d-18a27d22c01e	text	I tried it in staging. It takes about 40 seconds.	2026-12-27 22:22:20.779+00
132587237400379392	66	132587239120044040	132587218697977856	e43b55e1-b5c4-3bce-81e4-81e38b6d9004	text	Does the old version still work after the database migration?	2026-12-27 22:25:20.779+00
132587237400379392	67	132587239120044041	132587221466218496	bfad7cc8-09f0-3a50-913e-7f612d0c74e5	text	Yes, the migration only adds columns.	2026-12-27 22:33:20.779+00
132587237400379392	68	132587239120044042	132587224884576256	b91dfde5-92bf-3869-8898-769cd74afff2	text	Load test results: 2,000 requests per second with a p99 latency of 180 ms.	2026-12-29 21:13:20.779+00
132587237400379392	69	132587239120044043	132587218697977856	64304174-7797-3fea-bedf-b3d366f2aaf1	text	連休のピークの3倍ですね。十分だと思います。	2026-12-29 21:22:20.779+00
132587237400379392	70	132587239120044044	132587221466218496	2fb5e50e-fd00-3687-8b06-425d8029dd59	text	What's the bottleneck after that?	2026-12-29 21:27:20.779+00
132587237400379392	71	132587239120044045	132587224884576256	fcba8b7e-c9b2-3bea-bbf9-1c5a58de37f8	text	The database connection pool. We can raise the limit if we have to.	2026-12-29 21:37:20.779+00
132587237400379392	72	132587239120044046	132587218697977856	062582d8-11b4-3db9-a232-6aa2f26844ac	text	Code freeze for 2.0 starts today. Only bug fixes from now on, please.	2026-12-31 21:41:20.779+00
132587237400379392	73	132587239120044047	132587223303323648	fd529bd0-cfd9-37d1-8b54-aebaeafef7a9	text	翻訳の修正は入れてもいいですか？	2026-12-31 21:43:20.779+00
132587237400379392	74	132587239120044048	132587218697977856	38fa7fa0-4fb2-3e36-8753-c49ae3901dd1	text	はい、文言だけなら大丈夫です。	2026-12-31 21:50:20.779+00
132587237400379392	75	132587239120044049	132587221466218496	fe12e084-e8a8-3989-8133-5f76e36f331e	text	I'm on call for launch week. Mei is my backup.	2026-12-31 21:53:20.779+00
132587237400379392	76	132587276411600896	132587274784210944	aa54bde0-5dfc-3523-9865-2424cfd43a2a	text	Hello, I am new here. はじめまして	2027-01-01 20:54:30.048+00
132587240772599808	1	132587240969732096	132587239308787712	878d8704-6e07-3045-9b5a-a87874b7f01f	text	✅ Build 1200 passed on `main`: 640 tests in 3 min 0 s.	2026-11-27 20:54:21.599+00
132587240772599808	2	132587241015869440	132587239308787712	a8ce16c4-1476-3a1d-8b3d-8eb4eaf86160	text	✅ Build 1201 passed on `offline-maps`: 640 tests in 4 min 37 s.	2026-11-27 22:17:21.599+00
132587240772599808	3	132587241015869441	132587239308787712	c251984d-437c-370e-9b90-2051b8c1103d	text	✅ Build 1202 passed on `main`: 641 tests in 5 min 14 s.	2026-11-27 23:40:21.599+00
132587240772599808	4	132587241015869442	132587239308787712	5475890d-658c-3083-b5ae-5549b4f7ae4d	text	✅ Build 1203 passed on `trail-search`: 641 tests in 3 min 51 s.	2026-11-28 01:03:21.599+00
132587240772599808	5	132587241015869443	132587239308787712	2bc188b8-48dd-3444-b712-2fa30f7fc499	text	✅ Build 1204 passed on `dark-mode`: 642 tests in 4 min 28 s.	2026-11-28 01:46:21.599+00
132587240772599808	6	132587241015869444	132587239308787712	adda6acd-c6fc-3fe4-a7ee-9be4d1d38d7c	text	🚀 Deployed `2.0.0-dev.1` to staging.	2026-11-28 01:56:21.599+00
132587240772599808	7	132587241015869445	132587239308787712	66243729-5322-35bc-9353-58cab2088790	text	✅ Build 1205 passed on `main`: 642 tests in 5 min 5 s.	2026-11-28 21:19:21.599+00
132587240772599808	8	132587241015869446	132587239308787712	31c3ec63-4c95-367c-90ed-decc35c53d0a	text	✅ Build 1206 passed on `gps-battery`: 643 tests in 3 min 42 s.	2026-11-28 22:42:21.599+00
132587240772599808	9	132587241015869447	132587239308787712	ef9d1d97-4bed-350e-8d7f-c2ddb8043693	text	✅ Build 1207 passed on `main`: 643 tests in 4 min 19 s.	2026-11-28 23:25:21.599+00
132587240772599808	10	132587241015869448	132587239308787712	902bad0e-e4e8-308d-aed0-d168f5efd3a0	text	✅ Build 1208 passed on `offline-maps`: 644 tests in 5 min 56 s.	2026-11-29 00:48:21.599+00
132587240772599808	11	132587241015869449	132587239308787712	ae25cc0e-ef73-3694-bf71-2250d75396f7	text	✅ Build 1209 passed on `main`: 644 tests in 3 min 33 s.	2026-11-29 02:11:21.599+00
132587240772599808	12	132587241015869450	132587239308787712	199b9e68-f142-3d65-94f6-c69709c778b3	text	🚀 Deployed `2.0.0-dev.2` to staging.	2026-11-29 02:21:21.599+00
132587240772599808	13	132587241015869451	132587239308787712	a5f18b75-1ba8-3620-8731-a479db8f93cb	text	✅ Build 1210 passed on `trail-search`: 645 tests in 4 min 10 s.	2026-11-29 21:04:21.599+00
132587240772599808	14	132587241015869452	132587239308787712	9ac825cb-901f-3834-866d-c11a7da44730	text	❌ Build 1211 failed on `dark-mode`: 1 failure in `TileCacheTest`.	2026-11-29 22:27:21.599+00
132587240772599808	15	132587241015869453	132587221466218496	2f831b4c-a405-3a53-80af-ef73d5741342	text	That's my change. Fixing it now.	2026-11-29 22:31:21.599+00
132587240772599808	16	132587241015869454	132587239308787712	76e86a49-c46b-3aca-9614-d82da60171ad	text	✅ Build 1212 passed on `main`: 646 tests in 3 min 24 s.	2026-11-29 23:50:21.599+00
132587240772599808	17	132587241015869455	132587239308787712	01be83b0-bd65-3ed3-a822-9d57bc99ed59	text	✅ Build 1213 passed on `gps-battery`: 646 tests in 4 min 1 s.	2026-11-30 00:33:21.599+00
132587240772599808	18	132587241015869456	132587239308787712	dd1c4462-64f0-35d0-8a61-407d1b0ae589	text	✅ Build 1214 passed on `main`: 647 tests in 5 min 38 s.	2026-11-30 01:56:21.599+00
132587240772599808	19	132587241015869457	132587239308787712	460c8863-d7f1-3672-964e-cb49c9cf8655	text	🚀 Deployed `2.0.0-dev.3` to staging.	2026-11-30 02:06:21.599+00
132587240772599808	20	132587241015869458	132587239308787712	a9a757ac-e48e-3a2c-97ba-98e0aa66d1f1	text	✅ Build 1215 passed on `offline-maps`: 647 tests in 3 min 15 s.	2026-11-30 21:29:21.599+00
132587240772599808	21	132587241015869459	132587239308787712	612b8f2b-0f1b-3221-9b57-e43c770fbd9c	text	✅ Build 1216 passed on `main`: 648 tests in 4 min 52 s.	2026-11-30 22:12:21.599+00
132587240772599808	22	132587241015869460	132587239308787712	4617d347-84b8-324e-a084-132b6b94c291	text	✅ Build 1217 passed on `trail-search`: 648 tests in 5 min 29 s.	2026-11-30 23:35:21.599+00
132587240772599808	23	132587241015869461	132587239308787712	8b38d50e-e993-3bc2-a253-24d7b2df6fec	text	✅ Build 1218 passed on `dark-mode`: 649 tests in 3 min 6 s.	2026-12-01 00:58:21.599+00
132587240772599808	24	132587241015869462	132587239308787712	6cbb9a39-82a3-39d7-99b1-08107d07bf70	text	✅ Build 1219 passed on `main`: 649 tests in 4 min 43 s.	2026-12-01 01:41:21.599+00
132587240772599808	25	132587241015869463	132587239308787712	1276560e-f46f-3f8f-86b7-20c9d5c4d9c7	text	🚀 Deployed `2.0.0-dev.4` to staging.	2026-12-01 01:51:21.599+00
132587240772599808	26	132587241015869464	132587239308787712	2348eb62-6d65-38ce-9d3c-abf6a9ca9088	text	✅ Build 1220 passed on `gps-battery`: 650 tests in 5 min 20 s.	2026-12-01 21:14:21.599+00
132587240772599808	27	132587241015869465	132587239308787712	fd4afd1e-bdd5-35ab-be68-e398b70b42eb	text	✅ Build 1221 passed on `main`: 650 tests in 3 min 57 s.	2026-12-01 22:37:21.599+00
132587240772599808	28	132587241015869466	132587239308787712	d58fb401-286a-3e94-9879-74ef59d62d2c	text	✅ Build 1222 passed on `offline-maps`: 651 tests in 4 min 34 s.	2026-12-01 23:20:21.599+00
132587240772599808	29	132587241015869467	132587239308787712	da3253dc-10e9-31df-9d8e-133dc4de71c8	text	✅ Build 1223 passed on `main`: 651 tests in 5 min 11 s.	2026-12-02 00:43:21.599+00
132587240772599808	30	132587241015869468	132587239308787712	626b849e-9f76-3c9b-ad77-1bcd032f37bb	text	✅ Build 1224 passed on `trail-search`: 652 tests in 3 min 48 s.	2026-12-02 02:06:21.599+00
132587240772599808	31	132587241015869469	132587239308787712	1f253d2f-e833-337a-90d8-ec5bec0dbe78	text	🚀 Deployed `2.0.0-dev.5` to staging.	2026-12-02 02:16:21.599+00
132587240772599808	32	132587241015869470	132587239308787712	ffd3f3c5-5cd2-3d17-a4fd-be84635f998b	text	✅ Build 1225 passed on `dark-mode`: 652 tests in 4 min 25 s.	2026-12-02 20:59:21.599+00
132587240772599808	33	132587241015869471	132587239308787712	7c419a0a-4500-37f9-a080-3145fed02447	text	✅ Build 1226 passed on `main`: 653 tests in 5 min 2 s.	2026-12-02 22:22:21.599+00
132587240772599808	34	132587241015869472	132587239308787712	e4ab6539-04de-3b93-83c9-5a94082ce460	text	✅ Build 1227 passed on `gps-battery`: 653 tests in 3 min 39 s.	2026-12-02 23:45:21.599+00
132587240772599808	35	132587241015869473	132587239308787712	e76f383a-b838-39fc-b68a-07312fb13ebc	text	✅ Build 1228 passed on `main`: 654 tests in 4 min 16 s.	2026-12-03 00:28:21.599+00
132587240772599808	36	132587241015869474	132587239308787712	9ecd1eee-00bd-3e85-b846-d3abc2b00e6e	text	✅ Build 1229 passed on `offline-maps`: 654 tests in 5 min 53 s.	2026-12-03 01:51:21.599+00
132587240772599808	37	132587241015869475	132587239308787712	d34bf471-0a11-3b64-942c-f1c609b70e3f	text	🚀 Deployed `2.0.0-dev.6` to staging.	2026-12-03 02:01:21.599+00
132587240772599808	38	132587241015869476	132587239308787712	c0437ab6-787f-3a04-8163-4ca6c3c571b8	text	✅ Build 1230 passed on `main`: 655 tests in 3 min 30 s.	2026-12-03 21:24:21.599+00
132587240772599808	39	132587241015869477	132587239308787712	9a7609a0-d13c-3f78-a9ce-335c0dca660c	text	✅ Build 1231 passed on `trail-search`: 655 tests in 4 min 7 s.	2026-12-03 22:07:21.599+00
132587240772599808	40	132587241015869478	132587239308787712	6a11b653-0c6f-372b-946a-b7f710eb2422	text	✅ Build 1232 passed on `dark-mode`: 656 tests in 5 min 44 s.	2026-12-03 23:30:21.599+00
132587240772599808	41	132587241015869479	132587239308787712	c393f87e-d5a3-3311-ac4b-4ec6a2b6be98	text	✅ Build 1233 passed on `main`: 656 tests in 3 min 21 s.	2026-12-04 00:53:21.599+00
132587240772599808	42	132587241015869480	132587239308787712	089f6377-abaf-3877-937b-fca70c39057b	text	❌ Build 1234 failed on `gps-battery`: 1 failure in `GpxImportTest`.	2026-12-04 01:36:21.599+00
132587240772599808	43	132587241015869481	132587223303323648	92c7616a-6d31-371e-9990-f683b8c161a7	text	すみません、私の変更が原因です。すぐ直します。	2026-12-04 01:40:21.599+00
132587240772599808	44	132587241015869482	132587239308787712	3f724445-4cea-3a5b-a524-c2cf10e7fe99	text	🚀 Deployed `2.0.0-dev.7` to staging.	2026-12-04 01:46:21.599+00
132587240772599808	45	132587241015869483	132587239308787712	bb4aaf16-0221-3ec7-b05e-ea43a6babd8f	text	✅ Build 1235 passed on `main`: 657 tests in 5 min 35 s.	2026-12-04 21:09:21.599+00
132587240772599808	46	132587241015869484	132587239308787712	eabd6e10-6d92-346d-8ef4-f32511cec341	text	✅ Build 1236 passed on `offline-maps`: 658 tests in 3 min 12 s.	2026-12-04 22:32:21.599+00
132587240772599808	47	132587241015869485	132587239308787712	c230a041-668c-3a49-b2d6-eff1aac9952e	text	✅ Build 1237 passed on `main`: 658 tests in 4 min 49 s.	2026-12-04 23:15:21.599+00
132587240772599808	48	132587241015869486	132587239308787712	7e76eb18-5f38-3723-bc3e-6b90b51ec139	text	✅ Build 1238 passed on `trail-search`: 659 tests in 5 min 26 s.	2026-12-05 00:38:21.599+00
132587240772599808	49	132587241015869487	132587239308787712	1adba23c-3cbf-31cf-87b6-198cca10eda5	text	✅ Build 1239 passed on `dark-mode`: 659 tests in 3 min 3 s.	2026-12-05 02:01:21.599+00
132587240772599808	50	132587241015869488	132587239308787712	15cb0c97-d8cc-3347-8432-669fdad538e7	text	🚀 Deployed `2.0.0-dev.8` to staging.	2026-12-05 02:11:21.599+00
132587240772599808	51	132587241015869489	132587239308787712	a2d48ce9-45b8-3bf2-aec3-c1e1f2b8cc04	text	✅ Build 1240 passed on `main`: 660 tests in 4 min 40 s.	2026-12-05 20:54:21.599+00
132587240772599808	52	132587241015869490	132587239308787712	993b1f00-a9a4-3a85-bebe-c2a4b1f43820	text	✅ Build 1241 passed on `gps-battery`: 660 tests in 5 min 17 s.	2026-12-05 22:17:21.599+00
132587240772599808	53	132587241015869491	132587239308787712	b27ea9d5-6861-3073-a35a-8f3ccda4cdb3	text	✅ Build 1242 passed on `main`: 661 tests in 3 min 54 s.	2026-12-05 23:40:21.599+00
132587240772599808	54	132587241015869492	132587239308787712	30de5599-1e16-3e95-8716-b451da2e3c81	text	✅ Build 1243 passed on `offline-maps`: 661 tests in 4 min 31 s.	2026-12-06 01:03:21.599+00
132587240772599808	55	132587241015869493	132587239308787712	da291a92-61a6-3c08-816e-6268a5eaad2e	text	✅ Build 1244 passed on `main`: 662 tests in 5 min 8 s.	2026-12-06 01:46:21.599+00
132587240772599808	56	132587241015869494	132587239308787712	bdcde5a4-9262-3a95-9b3d-afc7f336c10e	text	🚀 Deployed `2.0.0-dev.9` to staging.	2026-12-06 01:56:21.599+00
132587240772599808	57	132587241015869495	132587239308787712	ab3f1843-044c-3c9f-bc94-f8ab93ce4d60	text	✅ Build 1245 passed on `trail-search`: 662 tests in 3 min 45 s.	2026-12-06 21:19:21.599+00
132587240772599808	58	132587241015869496	132587239308787712	e9d6b035-36cf-3e05-843d-2c6974c4c4fb	text	✅ Build 1246 passed on `dark-mode`: 663 tests in 4 min 22 s.	2026-12-06 22:42:21.599+00
132587240772599808	59	132587241020063744	132587239308787712	6c07c7fa-673c-3d09-9243-71022537ec9c	text	✅ Build 1247 passed on `main`: 663 tests in 5 min 59 s.	2026-12-06 23:25:21.599+00
132587240772599808	60	132587241020063745	132587239308787712	ef7b1a0e-9cf5-3aa7-8530-512c345754b1	text	✅ Build 1248 passed on `gps-battery`: 664 tests in 3 min 36 s.	2026-12-07 00:48:21.599+00
132587240772599808	61	132587241020063746	132587239308787712	1b262545-4866-3e35-a697-41896011155f	text	✅ Build 1249 passed on `main`: 664 tests in 4 min 13 s.	2026-12-07 02:11:21.599+00
132587240772599808	62	132587241020063747	132587239308787712	1c03f22c-4178-393a-81ba-47e1bb1a35a9	text	🚀 Deployed `2.0.0-dev.10` to staging.	2026-12-07 02:21:21.599+00
132587240772599808	63	132587241020063748	132587239308787712	7ee8a7fd-4510-332a-bd80-db5a8bf4a1dc	text	✅ Build 1250 passed on `offline-maps`: 665 tests in 5 min 50 s.	2026-12-07 21:04:21.599+00
132587240772599808	64	132587241020063749	132587239308787712	8d3d5c9c-e9a7-3602-bcc7-f848e47d60f2	text	✅ Build 1251 passed on `main`: 665 tests in 3 min 27 s.	2026-12-07 22:27:21.599+00
132587240772599808	65	132587241020063750	132587239308787712	2fcbe73f-c3f8-3e96-8048-16f5e7117bda	text	✅ Build 1252 passed on `trail-search`: 666 tests in 4 min 4 s.	2026-12-07 23:50:21.599+00
132587240772599808	66	132587241020063751	132587239308787712	6b6dc799-d93c-3ed5-b461-942c64b6c7de	text	✅ Build 1253 passed on `dark-mode`: 666 tests in 5 min 41 s.	2026-12-08 00:33:21.599+00
132587240772599808	67	132587241020063752	132587239308787712	1dc4742e-fa72-3076-bf5a-c41fa8fff5bb	text	✅ Build 1254 passed on `main`: 667 tests in 3 min 18 s.	2026-12-08 01:56:21.599+00
132587240772599808	68	132587241020063753	132587239308787712	0ac49919-f24f-3310-9962-b7ceb027d111	text	🚀 Deployed `2.0.0-dev.11` to staging.	2026-12-08 02:06:21.599+00
132587240772599808	69	132587241020063754	132587239308787712	2cba8697-d3e4-39a8-b9a4-36224a6dbd25	text	✅ Build 1255 passed on `gps-battery`: 667 tests in 4 min 55 s.	2026-12-08 21:29:21.599+00
132587240772599808	70	132587241020063755	132587239308787712	b1cdb990-fc86-349a-92e3-389a71fc3c8e	text	✅ Build 1256 passed on `main`: 668 tests in 5 min 32 s.	2026-12-08 22:12:21.599+00
132587240772599808	71	132587241020063756	132587239308787712	27775ab2-d588-3e73-981f-03bec90cb2c2	text	❌ Build 1257 failed on `offline-maps`: 1 failure in `SyncQueueTest`.	2026-12-08 23:35:21.599+00
132587240772599808	72	132587241020063757	132587224884576256	e8b667ef-4a45-3301-a27c-5bec4ba82bf1	text	I can reproduce it locally. A fix is on the way.	2026-12-08 23:39:21.599+00
132587240772599808	73	132587241020063758	132587239308787712	2b190e74-59a7-3cc1-b905-e68f5f31ce71	text	✅ Build 1258 passed on `main`: 669 tests in 4 min 46 s.	2026-12-09 00:58:21.599+00
132587240772599808	74	132587241020063759	132587239308787712	ef37b1b6-f4a0-39b9-b0de-47cae5e47d40	text	✅ Build 1259 passed on `trail-search`: 669 tests in 5 min 23 s.	2026-12-09 01:41:21.599+00
132587240772599808	75	132587241020063760	132587239308787712	1b496b29-62c7-38b6-8dc0-380191ce940f	text	🚀 Deployed `2.0.0-dev.12` to staging.	2026-12-09 01:51:21.599+00
132587240772599808	76	132587241020063761	132587239308787712	44819036-7bb8-384d-b953-40cc8919a758	text	✅ Build 1260 passed on `dark-mode`: 670 tests in 3 min 0 s.	2026-12-09 21:14:21.599+00
132587240772599808	77	132587241020063762	132587239308787712	1f53ecb8-bedf-35d2-8b37-40b806d6c28e	text	✅ Build 1261 passed on `main`: 670 tests in 4 min 37 s.	2026-12-09 22:37:21.599+00
132587240772599808	78	132587241020063763	132587239308787712	685bbeca-8f4c-3c61-9b4b-ef1c9b4d8919	text	✅ Build 1262 passed on `gps-battery`: 671 tests in 5 min 14 s.	2026-12-09 23:20:21.599+00
132587240772599808	79	132587241020063764	132587239308787712	e41d54c7-042a-3658-bb50-6c3b8c344d6c	text	✅ Build 1263 passed on `main`: 671 tests in 3 min 51 s.	2026-12-10 00:43:21.599+00
132587240772599808	80	132587241020063765	132587239308787712	c14ae929-831e-3e06-a102-867df49b4847	text	✅ Build 1264 passed on `offline-maps`: 672 tests in 4 min 28 s.	2026-12-10 02:06:21.599+00
132587240772599808	81	132587241020063766	132587239308787712	f7a7c5f8-fedf-37d1-bdcc-cce1fd95bbdd	text	🚀 Deployed `2.0.0-dev.13` to staging.	2026-12-10 02:16:21.599+00
132587240772599808	82	132587241020063767	132587239308787712	50c6ea0c-8450-3a85-86cc-104837092d4d	text	✅ Build 1265 passed on `main`: 672 tests in 5 min 5 s.	2026-12-10 20:59:21.599+00
132587240772599808	83	132587241020063768	132587239308787712	8bfe8b5e-43c3-3066-bb9f-5fdda79fb3ac	text	✅ Build 1266 passed on `trail-search`: 673 tests in 3 min 42 s.	2026-12-10 22:22:21.599+00
132587240772599808	84	132587241020063769	132587239308787712	cfa7fcb0-19e2-365e-9a49-a719a1295102	text	✅ Build 1267 passed on `dark-mode`: 673 tests in 4 min 19 s.	2026-12-10 23:45:21.599+00
132587240772599808	85	132587241020063770	132587239308787712	bc3420c2-dee5-3693-826c-a0da42d16ee3	text	✅ Build 1268 passed on `main`: 674 tests in 5 min 56 s.	2026-12-11 00:28:21.599+00
132587240772599808	86	132587241020063771	132587239308787712	c885ada8-579a-3525-a057-ea9268785cd6	text	✅ Build 1269 passed on `gps-battery`: 674 tests in 3 min 33 s.	2026-12-11 01:51:21.599+00
132587240772599808	87	132587241020063772	132587239308787712	d3655e3c-28d1-3a85-884e-ca5937e67619	text	🚀 Deployed `2.0.0-dev.14` to staging.	2026-12-11 02:01:21.599+00
132587240772599808	88	132587241020063773	132587239308787712	45cbe1f6-2ea9-3a92-ae58-cf1db6478bab	text	✅ Build 1270 passed on `main`: 675 tests in 4 min 10 s.	2026-12-11 21:24:21.599+00
132587240772599808	89	132587241020063774	132587239308787712	2436d6a9-5d6d-3fdc-9782-1b66fbd876b0	text	✅ Build 1271 passed on `offline-maps`: 675 tests in 5 min 47 s.	2026-12-11 22:07:21.599+00
132587240772599808	90	132587241020063775	132587239308787712	eb4e95d0-ffe5-3675-97d6-706fcd001952	text	✅ Build 1272 passed on `main`: 676 tests in 3 min 24 s.	2026-12-11 23:30:21.599+00
132587240772599808	91	132587241020063776	132587239308787712	a208b3ad-bd57-3074-8de1-3899a8da4976	text	✅ Build 1273 passed on `trail-search`: 676 tests in 4 min 1 s.	2026-12-12 00:53:21.599+00
132587240772599808	92	132587241020063777	132587239308787712	162ddaba-1fb2-3377-a723-6c7dc5981477	text	✅ Build 1274 passed on `dark-mode`: 677 tests in 5 min 38 s.	2026-12-12 01:36:21.599+00
132587240772599808	93	132587241020063778	132587239308787712	cd3156b1-a9ac-312c-8305-9efdc2bc1c68	text	🚀 Deployed `2.0.0-dev.15` to staging.	2026-12-12 01:46:21.599+00
132587240772599808	94	132587241020063779	132587239308787712	b29ddd75-270b-3a38-9ecb-033b3cf82816	text	✅ Build 1275 passed on `main`: 677 tests in 3 min 15 s.	2026-12-12 21:09:21.599+00
132587240772599808	95	132587241020063780	132587239308787712	cc1b57ed-655f-31f5-8a70-170c3e13dfd0	text	✅ Build 1276 passed on `gps-battery`: 678 tests in 4 min 52 s.	2026-12-12 22:32:21.599+00
132587240772599808	96	132587241020063781	132587239308787712	094cb1c6-3067-35d6-b848-16a230b47ed0	text	✅ Build 1277 passed on `main`: 678 tests in 5 min 29 s.	2026-12-12 23:15:21.599+00
132587240772599808	97	132587241020063782	132587239308787712	fb66488f-0884-3ac4-bd11-e83f9732af90	text	✅ Build 1278 passed on `offline-maps`: 679 tests in 3 min 6 s.	2026-12-13 00:38:21.599+00
132587240772599808	98	132587241020063783	132587239308787712	9d6722db-ca24-3d7f-962e-3b596fd19e79	text	✅ Build 1279 passed on `main`: 679 tests in 4 min 43 s.	2026-12-13 02:01:21.599+00
132587240772599808	99	132587241020063784	132587239308787712	5d2a6176-b449-31bb-a296-9ae96d5ade50	text	🚀 Deployed `2.0.0-dev.16` to staging.	2026-12-13 02:11:21.599+00
132587240772599808	100	132587241020063785	132587239308787712	a78bb54a-1780-3a0e-9eab-e6e237d33abe	text	❌ Build 1280 failed on `trail-search`: 1 failure in `ForecastTest`.	2026-12-13 20:54:21.599+00
132587240772599808	101	132587241020063786	132587218697977856	fb54fa5b-8634-3d99-b469-a9d717b12381	text	テストデータが古いようです。更新しておきます。	2026-12-13 20:58:21.599+00
132587240772599808	102	132587241020063787	132587239308787712	c59f9893-3a25-35a2-85e8-d69760c64164	text	✅ Build 1281 passed on `dark-mode`: 680 tests in 3 min 57 s.	2026-12-13 22:17:21.599+00
132587240772599808	103	132587241020063788	132587239308787712	c0940666-5a90-345c-b6c1-0c75e4cf5ec2	text	✅ Build 1282 passed on `main`: 681 tests in 4 min 34 s.	2026-12-13 23:40:21.599+00
132587240772599808	104	132587241020063789	132587239308787712	6cf7a863-0a00-3d49-8eb3-96398210cbcb	text	✅ Build 1283 passed on `gps-battery`: 681 tests in 5 min 11 s.	2026-12-14 01:03:21.599+00
132587240772599808	105	132587241020063790	132587239308787712	1dfed507-8193-366b-ac43-81036c3bc241	text	✅ Build 1284 passed on `main`: 682 tests in 3 min 48 s.	2026-12-14 01:46:21.599+00
132587240772599808	106	132587241020063791	132587239308787712	26b3e302-3f40-331f-8209-d58535b9e465	text	🚀 Deployed `2.0.0-dev.17` to staging.	2026-12-14 01:56:21.599+00
132587240772599808	107	132587241020063792	132587239308787712	38dfc3d9-551d-3fbb-9ccf-b634c7ac2a58	text	✅ Build 1285 passed on `offline-maps`: 682 tests in 4 min 25 s.	2026-12-14 21:19:21.599+00
132587240772599808	108	132587241020063793	132587239308787712	65acf112-b5cc-30b9-8039-13767f3b0185	text	✅ Build 1286 passed on `main`: 683 tests in 5 min 2 s.	2026-12-14 22:42:21.599+00
132587240772599808	109	132587241020063794	132587239308787712	6233f803-8742-3cf2-a1fd-bbd045668d4a	text	✅ Build 1287 passed on `trail-search`: 683 tests in 3 min 39 s.	2026-12-14 23:25:21.599+00
132587240772599808	110	132587241020063795	132587239308787712	ee2091fa-35c7-302e-ad60-5dc29fe8e58a	text	✅ Build 1288 passed on `dark-mode`: 684 tests in 4 min 16 s.	2026-12-15 00:48:21.599+00
132587240772599808	111	132587241020063796	132587239308787712	7ddfe9e1-356b-3c65-97fe-f554ef0666a5	text	✅ Build 1289 passed on `main`: 684 tests in 5 min 53 s.	2026-12-15 02:11:21.599+00
132587240772599808	112	132587241020063797	132587239308787712	4d653592-cba4-3427-b957-a716a4ae6a9e	text	🚀 Deployed `2.0.0-dev.18` to staging.	2026-12-15 02:21:21.599+00
132587240772599808	113	132587241020063798	132587239308787712	5b92c7f2-bf52-3360-a7ca-7a2d604f28db	text	✅ Build 1290 passed on `gps-battery`: 685 tests in 3 min 30 s.	2026-12-15 21:04:21.599+00
132587240772599808	114	132587241020063799	132587239308787712	d1a060be-e43c-33ce-b2fc-67fe3122419c	text	✅ Build 1291 passed on `main`: 685 tests in 4 min 7 s.	2026-12-15 22:27:21.599+00
132587240772599808	115	132587241020063800	132587239308787712	d102008e-a116-36ca-8286-6eed4307530d	text	✅ Build 1292 passed on `offline-maps`: 686 tests in 5 min 44 s.	2026-12-15 23:50:21.599+00
132587240772599808	116	132587241020063801	132587239308787712	765bf5a8-eb82-383b-8fa7-2f022521c0d2	text	✅ Build 1293 passed on `main`: 686 tests in 3 min 21 s.	2026-12-16 00:33:21.599+00
132587240772599808	117	132587241020063802	132587239308787712	0c408f2c-c4f5-3dc1-a180-e19f4ad73f93	text	✅ Build 1294 passed on `trail-search`: 687 tests in 4 min 58 s.	2026-12-16 01:56:21.599+00
132587240772599808	118	132587241020063803	132587239308787712	0560bbae-869c-3ad2-92fe-89d1c4d1ce86	text	🚀 Deployed `2.0.0-dev.19` to staging.	2026-12-16 02:06:21.599+00
132587240772599808	119	132587241020063804	132587239308787712	731045ef-682e-34de-8ba1-0ff58d1e4a90	text	✅ Build 1295 passed on `dark-mode`: 687 tests in 5 min 35 s.	2026-12-16 21:29:21.599+00
132587240772599808	120	132587241020063805	132587239308787712	916a6f2c-025c-39fa-aee8-d11e85432135	text	✅ Build 1296 passed on `main`: 688 tests in 3 min 12 s.	2026-12-16 22:12:21.599+00
132587240772599808	121	132587241020063806	132587239308787712	cab204cb-ebbf-36ac-b9df-53381287711f	text	✅ Build 1297 passed on `gps-battery`: 688 tests in 4 min 49 s.	2026-12-16 23:35:21.599+00
132587240772599808	122	132587241020063807	132587239308787712	6609e1ce-9151-3b45-a628-a33f921038d7	text	✅ Build 1298 passed on `main`: 689 tests in 5 min 26 s.	2026-12-17 00:58:21.599+00
132587240772599808	123	132587241020063808	132587239308787712	a6405784-cff8-3c53-b14a-d171b6144900	text	✅ Build 1299 passed on `offline-maps`: 689 tests in 3 min 3 s.	2026-12-17 01:41:21.599+00
132587240772599808	124	132587241020063809	132587239308787712	f7cf4100-8bef-3978-a99e-5baee037fe2f	text	🚀 Deployed `2.0.0-dev.20` to staging.	2026-12-17 01:51:21.599+00
132587240772599808	125	132587241020063810	132587239308787712	08e0ed88-368f-3dc4-934a-024bbae88c0e	text	✅ Build 1300 passed on `main`: 690 tests in 4 min 40 s.	2026-12-17 21:14:21.599+00
132587240772599808	126	132587241020063811	132587239308787712	d1abb32c-271a-3aa8-a099-3dc7c115c26e	text	✅ Build 1301 passed on `trail-search`: 690 tests in 5 min 17 s.	2026-12-17 22:37:21.599+00
132587240772599808	127	132587241020063812	132587239308787712	fef692c3-b950-36b5-8972-60c5740f88a9	text	✅ Build 1302 passed on `dark-mode`: 691 tests in 3 min 54 s.	2026-12-17 23:20:21.599+00
132587240772599808	128	132587241020063813	132587239308787712	bf476450-ae4e-37ec-b81c-465c30b150d6	text	❌ Build 1303 failed on `main`: 1 failure in `KanaSearchTest`.	2026-12-18 00:43:21.599+00
132587240772599808	129	132587241020063814	132587221466218496	e7a29f17-b1bb-3e14-9fa4-d3cf84c80bd1	text	That's my change. Fixing it now.	2026-12-18 00:47:21.599+00
132587240772599808	130	132587241020063815	132587239308787712	640e4d94-4962-3229-8c80-712d9fecf83f	text	✅ Build 1304 passed on `gps-battery`: 692 tests in 5 min 8 s.	2026-12-18 02:06:21.599+00
132587240772599808	131	132587241020063816	132587239308787712	71508a5c-a373-30d1-a4f7-0d107b0a8971	text	🚀 Deployed `2.0.0-dev.21` to staging.	2026-12-18 02:16:21.599+00
132587240772599808	132	132587241020063817	132587239308787712	8b5582d6-c63e-36b9-9069-18c3486a7f1a	text	✅ Build 1305 passed on `main`: 692 tests in 3 min 45 s.	2026-12-18 20:59:21.599+00
132587240772599808	133	132587241020063818	132587239308787712	144ec805-d662-387e-bf0e-d4602e6adb0a	text	✅ Build 1306 passed on `offline-maps`: 693 tests in 4 min 22 s.	2026-12-18 22:22:21.599+00
132587240772599808	134	132587241020063819	132587239308787712	93714736-bc3e-38b6-a276-4934eee06e3b	text	✅ Build 1307 passed on `main`: 693 tests in 5 min 59 s.	2026-12-18 23:45:21.599+00
132587240772599808	135	132587241020063820	132587239308787712	71d1aa69-d3b1-3670-b0e1-1f23ad6f58df	text	✅ Build 1308 passed on `trail-search`: 694 tests in 3 min 36 s.	2026-12-19 00:28:21.599+00
132587240772599808	136	132587241020063821	132587239308787712	ead1085f-46fa-341e-8c08-a02df7ccc06e	text	✅ Build 1309 passed on `dark-mode`: 694 tests in 4 min 13 s.	2026-12-19 01:51:21.599+00
132587240772599808	137	132587241020063822	132587239308787712	b2765ce2-2095-3d60-bd05-65e0e3236388	text	🚀 Deployed `2.0.0-dev.22` to staging.	2026-12-19 02:01:21.599+00
132587240772599808	138	132587241020063823	132587239308787712	af8fe10a-3e4f-364d-9752-f32e324a006c	text	✅ Build 1310 passed on `main`: 695 tests in 5 min 50 s.	2026-12-19 21:24:21.599+00
132587240772599808	139	132587241020063824	132587239308787712	da8c9a7d-7c98-370f-8174-7c3bee010546	text	✅ Build 1311 passed on `gps-battery`: 695 tests in 3 min 27 s.	2026-12-19 22:07:21.599+00
132587240772599808	140	132587241020063825	132587239308787712	5b17906c-ae27-3c26-84bd-fb3234546fb2	text	✅ Build 1312 passed on `main`: 696 tests in 4 min 4 s.	2026-12-19 23:30:21.599+00
132587240772599808	141	132587241020063826	132587239308787712	a6f5787d-be13-38db-a68d-34048430c162	text	✅ Build 1313 passed on `offline-maps`: 696 tests in 5 min 41 s.	2026-12-20 00:53:21.599+00
132587240772599808	142	132587241020063827	132587239308787712	6b7ec17b-0515-3a98-8da7-0186c8bd2499	text	✅ Build 1314 passed on `main`: 697 tests in 3 min 18 s.	2026-12-20 01:36:21.599+00
132587240772599808	143	132587241020063828	132587239308787712	57ab4bb0-8567-36c9-af85-8e98c0d8a9d9	text	🚀 Deployed `2.0.0-dev.23` to staging.	2026-12-20 01:46:21.599+00
132587240772599808	144	132587241020063829	132587239308787712	716a9c48-4f95-39a6-a54c-b1e1343a6946	text	✅ Build 1315 passed on `trail-search`: 697 tests in 4 min 55 s.	2026-12-20 21:09:21.599+00
132587240772599808	145	132587241020063830	132587239308787712	7cdf1bd5-21d2-3c25-a7f5-2dfdaf2c9efd	text	✅ Build 1316 passed on `dark-mode`: 698 tests in 5 min 32 s.	2026-12-20 22:32:21.599+00
132587240772599808	146	132587241020063831	132587239308787712	e2388c8a-6a77-325c-8c83-18949217ad00	text	✅ Build 1317 passed on `main`: 698 tests in 3 min 9 s.	2026-12-20 23:15:21.599+00
132587240772599808	147	132587241020063832	132587239308787712	f00b9ad3-9e43-30d2-8ef0-197f81ebc6dc	text	✅ Build 1318 passed on `gps-battery`: 699 tests in 4 min 46 s.	2026-12-21 00:38:21.599+00
132587240772599808	148	132587241020063833	132587239308787712	b4ca2b0c-c9e9-310f-9124-42cff9ca722a	text	✅ Build 1319 passed on `main`: 699 tests in 5 min 23 s.	2026-12-21 02:01:21.599+00
132587240772599808	149	132587241020063834	132587239308787712	f569f650-89f3-325c-ad50-3dc5406408be	text	🚀 Deployed `2.0.0-dev.24` to staging.	2026-12-21 02:11:21.599+00
132587240772599808	150	132587241020063835	132587239308787712	99803cf9-a944-380a-8803-0f335d414536	text	✅ Build 1320 passed on `offline-maps`: 700 tests in 3 min 0 s.	2026-12-21 20:54:21.599+00
132587240772599808	151	132587241020063836	132587239308787712	dbc10354-b99e-3e25-a8c9-b9be5bd32af3	text	✅ Build 1321 passed on `main`: 700 tests in 4 min 37 s.	2026-12-21 22:17:21.599+00
132587240772599808	152	132587241020063837	132587239308787712	d12a1537-4ccb-3b8f-9182-8ab472aaf063	text	✅ Build 1322 passed on `trail-search`: 701 tests in 5 min 14 s.	2026-12-21 23:40:21.599+00
132587240772599808	153	132587241020063838	132587239308787712	771f6907-90c4-3125-a538-56e9ea515596	text	✅ Build 1323 passed on `dark-mode`: 701 tests in 3 min 51 s.	2026-12-22 01:03:21.599+00
132587240772599808	154	132587241020063839	132587239308787712	1347eece-2e13-3b2b-9dbd-83359507423a	text	✅ Build 1324 passed on `main`: 702 tests in 4 min 28 s.	2026-12-22 01:46:21.599+00
132587240772599808	155	132587241020063840	132587239308787712	524149c0-da9b-3e75-a886-ed9cd600b1c9	text	🚀 Deployed `2.0.0-dev.25` to staging.	2026-12-22 01:56:21.599+00
132587240772599808	156	132587241020063841	132587239308787712	8dfbee9f-a519-38f4-b257-b8f1f0be0804	text	✅ Build 1325 passed on `gps-battery`: 702 tests in 5 min 5 s.	2026-12-22 21:19:21.599+00
132587240772599808	157	132587241020063842	132587239308787712	6dd6e8a9-3145-31f3-8555-8a72f4aae9ab	text	❌ Build 1326 failed on `main`: 1 failure in `TileCacheTest`.	2026-12-22 22:42:21.599+00
132587240772599808	158	132587241020063843	132587223303323648	300dcacd-996d-3641-b487-8e616fa86016	text	すみません、私の変更が原因です。すぐ直します。	2026-12-22 22:46:21.599+00
132587240772599808	159	132587241020063844	132587239308787712	80191413-7477-3473-9513-871b6ad5a926	text	✅ Build 1327 passed on `offline-maps`: 703 tests in 4 min 19 s.	2026-12-22 23:25:21.599+00
132587240772599808	160	132587241020063845	132587239308787712	ef0333fa-e772-3d44-9f70-074663d258de	text	✅ Build 1328 passed on `main`: 704 tests in 5 min 56 s.	2026-12-23 00:48:21.599+00
132587240772599808	161	132587241020063846	132587239308787712	2de4c7ef-0788-34f0-996b-d9cd11d2ac95	text	✅ Build 1329 passed on `trail-search`: 704 tests in 3 min 33 s.	2026-12-23 02:11:21.599+00
132587240772599808	162	132587241020063847	132587239308787712	f23f0945-afd4-32a2-ac06-af9434c71558	text	🚀 Deployed `2.0.0-dev.26` to staging.	2026-12-23 02:21:21.599+00
132587240772599808	163	132587241020063848	132587239308787712	49e24f6a-f031-36ba-88c6-48f3f1dd1b52	text	✅ Build 1330 passed on `dark-mode`: 705 tests in 4 min 10 s.	2026-12-23 21:04:21.599+00
132587240772599808	164	132587241020063849	132587239308787712	2e23ddd2-26f7-3091-a0fa-9b7d9e2e1809	text	✅ Build 1331 passed on `main`: 705 tests in 5 min 47 s.	2026-12-23 22:27:21.599+00
132587240772599808	165	132587241020063850	132587239308787712	2170a8bf-03e4-3d51-95e7-556dd734e29f	text	✅ Build 1332 passed on `gps-battery`: 706 tests in 3 min 24 s.	2026-12-23 23:50:21.599+00
132587240772599808	166	132587241020063851	132587239308787712	b63f6164-b05c-33f9-afae-665ebf9fc489	text	✅ Build 1333 passed on `main`: 706 tests in 4 min 1 s.	2026-12-24 00:33:21.599+00
132587240772599808	167	132587241020063852	132587239308787712	61293303-f0f7-3eb4-a130-f3c19a9b1022	text	✅ Build 1334 passed on `offline-maps`: 707 tests in 5 min 38 s.	2026-12-24 01:56:21.599+00
132587240772599808	168	132587241020063853	132587239308787712	51e232d3-b427-3e0a-a945-b1a170676357	text	🚀 Deployed `2.0.0-dev.27` to staging.	2026-12-24 02:06:21.599+00
132587240772599808	169	132587241020063854	132587239308787712	69fd57fc-6cdd-3775-8734-9a75fc1a7a2f	text	✅ Build 1335 passed on `main`: 707 tests in 3 min 15 s.	2026-12-24 21:29:21.599+00
132587240772599808	170	132587241020063855	132587239308787712	914b6ee2-68f4-369e-a0c7-156d61e27f38	text	✅ Build 1336 passed on `trail-search`: 708 tests in 4 min 52 s.	2026-12-24 22:12:21.599+00
132587240772599808	171	132587241020063856	132587239308787712	566378f6-5c20-36b5-809d-8f3b1e46d3bf	text	✅ Build 1337 passed on `dark-mode`: 708 tests in 5 min 29 s.	2026-12-24 23:35:21.599+00
132587240772599808	172	132587241020063857	132587239308787712	b81e8bab-1b1d-30ae-ad30-6fa045995dfa	text	✅ Build 1338 passed on `main`: 709 tests in 3 min 6 s.	2026-12-25 00:58:21.599+00
132587240772599808	173	132587241020063858	132587239308787712	7af4b411-66fc-3432-9822-577e9a65cdcd	text	✅ Build 1339 passed on `gps-battery`: 709 tests in 4 min 43 s.	2026-12-25 01:41:21.599+00
132587240772599808	174	132587241020063859	132587239308787712	4c4db07b-fd02-32db-817c-fc09ca8d2105	text	🚀 Deployed `2.0.0-dev.28` to staging.	2026-12-25 01:51:21.599+00
132587240772599808	175	132587241020063860	132587239308787712	69c84fa2-fb1f-3141-a44a-16c9321b46d3	text	✅ Build 1340 passed on `main`: 710 tests in 5 min 20 s.	2026-12-25 21:14:21.599+00
132587240772599808	176	132587241020063861	132587239308787712	647b985f-902e-3ce8-ad68-30dec98c3b04	text	✅ Build 1341 passed on `offline-maps`: 710 tests in 3 min 57 s.	2026-12-25 22:37:21.599+00
132587240772599808	177	132587241020063862	132587239308787712	8b944156-f9e5-3bb8-8f7c-36aa3dbc1dc4	text	✅ Build 1342 passed on `main`: 711 tests in 4 min 34 s.	2026-12-25 23:20:21.599+00
132587240772599808	178	132587241020063863	132587239308787712	43eb8db0-9ee4-39cd-a092-28fabe0a9c45	text	✅ Build 1343 passed on `trail-search`: 711 tests in 5 min 11 s.	2026-12-26 00:43:21.599+00
132587240772599808	179	132587241020063864	132587239308787712	bea34d6b-3684-3f9e-9ea3-303e09362f10	text	✅ Build 1344 passed on `dark-mode`: 712 tests in 3 min 48 s.	2026-12-26 02:06:21.599+00
132587240772599808	180	132587241020063865	132587239308787712	feaa0caf-f2bf-3396-b4c1-0d59037e1315	text	🚀 Deployed `2.0.0-dev.29` to staging.	2026-12-26 02:16:21.599+00
132587240772599808	181	132587241020063866	132587239308787712	cb9efacb-7ff2-3dc6-a59a-25bed8499de8	text	✅ Build 1345 passed on `main`: 712 tests in 4 min 25 s.	2026-12-26 20:59:21.599+00
132587240772599808	182	132587241020063867	132587239308787712	cf94b27f-319f-3fdf-a412-c6765f4e3a5d	text	✅ Build 1346 passed on `gps-battery`: 713 tests in 5 min 2 s.	2026-12-26 22:22:21.599+00
132587240772599808	183	132587241020063868	132587239308787712	df15867f-1400-3b59-9649-3c6c3fcebd11	text	✅ Build 1347 passed on `main`: 713 tests in 3 min 39 s.	2026-12-26 23:45:21.599+00
132587240772599808	184	132587241020063869	132587239308787712	171ef435-6c9e-3cd8-bde1-72c377505747	text	✅ Build 1348 passed on `offline-maps`: 714 tests in 4 min 16 s.	2026-12-27 00:28:21.599+00
132587240772599808	185	132587241020063870	132587239308787712	387c3eef-0cae-3aa6-995e-1def7ba703bd	text	❌ Build 1349 failed on `main`: 1 failure in `GpxImportTest`.	2026-12-27 01:51:21.599+00
132587240772599808	186	132587241020063871	132587224884576256	c36f1130-9549-31bd-8a94-b5a91eee7469	text	I can reproduce it locally. A fix is on the way.	2026-12-27 01:55:21.599+00
132587240772599808	187	132587241020063872	132587239308787712	307ac7e1-8fea-3ad1-baaa-b2494cb576be	text	🚀 Deployed `2.0.0-dev.30` to staging.	2026-12-27 02:01:21.599+00
132587240772599808	188	132587241020063873	132587239308787712	6840be0a-52e2-302d-a3e9-8dda48687002	text	✅ Build 1350 passed on `trail-search`: 715 tests in 3 min 30 s.	2026-12-27 21:24:21.599+00
132587240772599808	189	132587241020063874	132587239308787712	a84717e0-ef2f-3bf0-aef9-2ef0e9204ba7	text	✅ Build 1351 passed on `dark-mode`: 715 tests in 4 min 7 s.	2026-12-27 22:07:21.599+00
132587240772599808	190	132587241020063875	132587239308787712	9dd2583f-bce9-3997-922f-a68f2065b5e2	text	✅ Build 1352 passed on `main`: 716 tests in 5 min 44 s.	2026-12-27 23:30:21.599+00
132587240772599808	191	132587241020063876	132587239308787712	b9945955-6190-33f0-931c-46df278bdf05	text	✅ Build 1353 passed on `gps-battery`: 716 tests in 3 min 21 s.	2026-12-28 00:53:21.599+00
132587240772599808	192	132587241020063877	132587239308787712	2f9a8c15-ff2f-3efc-a0df-deb8caeb3a41	text	✅ Build 1354 passed on `main`: 717 tests in 4 min 58 s.	2026-12-28 01:36:21.599+00
132587240772599808	193	132587241020063878	132587239308787712	5bf98ebf-fa23-3c1b-a242-4dc70ff6c4ba	text	🚀 Deployed `2.0.0-dev.31` to staging.	2026-12-28 01:46:21.599+00
132587240772599808	194	132587241020063879	132587239308787712	e3f5698a-17f9-3e0c-97e5-0fdabf7189b9	text	✅ Build 1355 passed on `offline-maps`: 717 tests in 5 min 35 s.	2026-12-28 21:09:21.599+00
132587240772599808	195	132587241020063880	132587239308787712	82de6f4e-facc-3cbc-8124-c4f441fe14ca	text	✅ Build 1356 passed on `main`: 718 tests in 3 min 12 s.	2026-12-28 22:32:21.599+00
132587240772599808	196	132587241020063881	132587239308787712	c131fa1b-b03c-34ba-816a-c982e6ab1b98	text	✅ Build 1357 passed on `trail-search`: 718 tests in 4 min 49 s.	2026-12-28 23:15:21.599+00
132587240772599808	197	132587241020063882	132587239308787712	e43858c1-4996-39f0-bd57-fba785217bab	text	✅ Build 1358 passed on `dark-mode`: 719 tests in 5 min 26 s.	2026-12-29 00:38:21.599+00
132587240772599808	198	132587241020063883	132587239308787712	1b78b051-ec70-32c5-9654-874d77b18747	text	✅ Build 1359 passed on `main`: 719 tests in 3 min 3 s.	2026-12-29 02:01:21.599+00
132587240772599808	199	132587241020063884	132587239308787712	6572ea6e-8903-38c0-9b77-3d6d1dae393a	text	🚀 Deployed `2.0.0-dev.32` to staging.	2026-12-29 02:11:21.599+00
132587240772599808	200	132587241020063885	132587239308787712	28fa350d-4560-3fa9-9c4b-f120fb4fd2f7	text	✅ Build 1360 passed on `gps-battery`: 720 tests in 4 min 40 s.	2026-12-29 20:54:21.599+00
132587240772599808	201	132587241020063886	132587239308787712	e0067633-b434-3eb2-a4a5-f61d8aa9e6b8	text	✅ Build 1361 passed on `main`: 720 tests in 5 min 17 s.	2026-12-29 22:17:21.599+00
132587240772599808	202	132587241020063887	132587239308787712	e8909b61-f16d-3bd6-a3df-1e24b605db58	text	✅ Build 1362 passed on `offline-maps`: 721 tests in 3 min 54 s.	2026-12-29 23:40:21.599+00
132587240772599808	203	132587241020063888	132587239308787712	806104eb-2870-3fda-89e5-4f17f4e9c292	text	✅ Build 1363 passed on `main`: 721 tests in 4 min 31 s.	2026-12-30 01:03:21.599+00
132587240772599808	204	132587241020063889	132587239308787712	6ed653cf-b26b-3e8c-b4f2-1e8b02ff7b75	text	✅ Build 1364 passed on `trail-search`: 722 tests in 5 min 8 s.	2026-12-30 01:46:21.599+00
132587240772599808	205	132587241020063890	132587239308787712	5c2a7e2b-8841-3158-bd39-c3075a019e6d	text	🚀 Deployed `2.0.0-dev.33` to staging.	2026-12-30 01:56:21.599+00
132587240772599808	206	132587241020063891	132587239308787712	bd1a6ce9-ddcc-3182-acbe-18ca559a9c02	text	✅ Build 1365 passed on `dark-mode`: 722 tests in 3 min 45 s.	2026-12-30 21:19:21.599+00
132587240772599808	207	132587241020063892	132587239308787712	57c792ad-cedf-36bf-ac6c-f09e932d9b41	text	✅ Build 1366 passed on `main`: 723 tests in 4 min 22 s.	2026-12-30 22:42:21.599+00
132587240772599808	208	132587241020063893	132587239308787712	0be507bb-e0a1-33da-8f7d-63e172140680	text	✅ Build 1367 passed on `gps-battery`: 723 tests in 5 min 59 s.	2026-12-30 23:25:21.599+00
132587240772599808	209	132587241020063894	132587239308787712	01eebc80-b927-34bd-b7af-5e9626f94686	text	✅ Build 1368 passed on `main`: 724 tests in 3 min 36 s.	2026-12-31 00:48:21.599+00
132587240772599808	210	132587241020063895	132587239308787712	58dc7017-1e27-38be-aa1a-66da89271c72	text	✅ Build 1369 passed on `offline-maps`: 724 tests in 4 min 13 s.	2026-12-31 02:11:21.599+00
132587240772599808	211	132587241020063896	132587239308787712	c2415343-a58d-3414-b466-c87761ee5078	text	🚀 Deployed `2.0.0-dev.34` to staging.	2026-12-31 02:21:21.599+00
132587240772599808	212	132587241020063897	132587239308787712	c7a11812-f3a6-3285-9690-3fcea5a16108	text	✅ Build 1370 passed on `main`: 725 tests in 5 min 50 s.	2026-12-31 21:04:21.599+00
132587240772599808	213	132587241020063898	132587239308787712	c913dd40-d5ec-37af-ba3e-736a2a9a6e4b	text	✅ Build 1371 passed on `trail-search`: 725 tests in 3 min 27 s.	2026-12-31 22:27:21.599+00
132587240772599808	214	132587241020063899	132587239308787712	12078dd4-1812-3c0e-8c26-1258d73e7fe9	text	❌ Build 1372 failed on `dark-mode`: 1 failure in `SyncQueueTest`.	2026-12-31 23:50:21.599+00
132587240772599808	215	132587241020063900	132587218697977856	8a1b08a1-f572-3420-86e3-a6c18fa0b046	text	テストデータが古いようです。更新しておきます。	2026-12-31 23:54:21.599+00
132587240772599808	216	132587241020063901	132587239308787712	dc0c88c8-ae79-3c60-9c76-27e90faa693d	text	✅ Build 1373 passed on `main`: 726 tests in 5 min 41 s.	2027-01-01 00:33:21.599+00
132587240772599808	217	132587241020063902	132587239308787712	ace796c5-0aff-3c54-810b-ed1a8afd4ef1	text	✅ Build 1374 passed on `gps-battery`: 727 tests in 3 min 18 s.	2027-01-01 01:56:21.599+00
132587240772599808	218	132587241020063903	132587239308787712	a3796a4a-07ed-30db-bd2d-debca9607ac1	text	🚀 Deployed `2.0.0-dev.35` to staging.	2027-01-01 02:06:21.599+00
132587240772599808	219	132587276239634432	132587274784210944	2e77fb08-49d9-3bf9-a822-f65ef7e5e60e	text	Hello, I am new here. はじめまして	2027-01-01 20:54:30.007+00
\.

COPY missed_message_checkpoints (room_id, seq, rev) FROM STDIN;
132587225161400320	23	19
132587236859314176	8	0
132587237123555328	5	0
132587237400379392	76	25
132587240772599808	219	8
\.

COPY reactions (room_id, seq, user_id, reaction, rev, is_on) FROM STDIN;
132587225161400320	9	132587221466218496	🎉	2	t
132587225161400320	9	132587224884576256	🎉	3	t
132587225161400320	14	132587223303323648	🙏	4	t
132587225161400320	15	132587218697977856	🚀	5	t
132587225161400320	15	132587221466218496	🚀	6	t
132587225161400320	15	132587223303323648	🚀	7	t
132587225161400320	16	132587218697977856	😍	9	t
132587225161400320	16	132587221466218496	🌲	12	t
132587225161400320	16	132587221466218496	😍	10	t
132587225161400320	16	132587224884576256	🌲	13	t
132587225161400320	16	132587224884576256	😍	11	t
132587225161400320	18	132587224884576256	👍	14	t
132587225161400320	19	132587221466218496	🙌	16	t
132587225161400320	19	132587223303323648	🙌	15	t
132587225161400320	22	132587218697977856	🙋	17	t
132587225161400320	22	132587223303323648	🙋	18	t
132587225161400320	22	132587224884576256	🙋	19	t
132587237400379392	11	132587221466218496	👍	9	t
132587237400379392	11	132587223303323648	👍	10	t
132587237400379392	18	132587218697977856	🎉	12	t
132587237400379392	18	132587221466218496	🎉	13	t
132587237400379392	18	132587223303323648	🎉	14	t
132587237400379392	32	132587218697977856	🙌	15	t
132587237400379392	32	132587221466218496	🙌	16	t
132587237400379392	32	132587224884576256	🙌	17	t
132587237400379392	43	132587218697977856	🎉	18	t
132587237400379392	43	132587221466218496	🎉	19	t
132587237400379392	52	132587218697977856	🔋	20	t
132587237400379392	52	132587221466218496	🔋	21	t
132587237400379392	52	132587223303323648	🔋	22	t
132587237400379392	72	132587221466218496	👍	23	t
132587237400379392	72	132587223303323648	👍	24	t
132587237400379392	72	132587224884576256	👍	25	t
132587240772599808	14	132587221466218496	👀	1	t
132587240772599808	42	132587223303323648	👀	2	t
132587240772599808	71	132587224884576256	👀	3	t
132587240772599808	100	132587218697977856	👀	4	t
132587240772599808	128	132587221466218496	👀	5	t
132587240772599808	157	132587223303323648	👀	6	t
132587240772599808	185	132587224884576256	👀	7	t
132587240772599808	214	132587218697977856	👀	8	t
\.

COPY refresh_families (family_id, user_id, device_id, created_at, revoked_at, client, network, sign_in_method, authenticated_at, provider, provider_session_id) FROM STDIN;
132587219033522176	132587218697977856	49aa2e08-51fa-4c95-9c07-bc76a874e7d1	2027-01-01 20:54:16.369381+00	2027-01-01 20:54:16.402965+00			password	2027-01-01 20:54:16.348889+00	\N	\N
132587221524938752	132587221466218496	edfc0b9a-832c-45c4-a859-a528316f53d7	2027-01-01 20:54:16.963709+00	2027-01-01 20:54:16.974459+00			password	2027-01-01 20:54:16.960388+00	\N	\N
132587223362043904	132587223303323648	97c40039-a0ed-447f-84dc-7e6a814d7ee6	2027-01-01 20:54:17.401606+00	2027-01-01 20:54:17.405747+00			password	2027-01-01 20:54:17.398318+00	\N	\N
132587224947490816	132587224884576256	82e203a7-c5d2-4003-b1e6-e899c69b9603	2027-01-01 20:54:17.779269+00	2027-01-01 20:54:17.786655+00			password	2027-01-01 20:54:17.774352+00	\N	\N
132587275077812224	132587274784210944	phone-0	2027-01-01 20:54:29.731187+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:54:29.717939+00	\N	\N
\.

COPY refresh_tokens (hash, family_id, expires_at, used_at) FROM STDIN;
7MgPOHVZuaiRLJgspzZlw2Gwrh-yYkpgMCpGa1yPPVE	132587224947490816	2027-01-31 20:54:17.779269+00	\N
BdJV3WyGc1tO0fPUvmjW8kylPkt4dvQM_DbLo64b8_s	132587223362043904	2027-01-31 20:54:17.401606+00	\N
aUMvq2Z7jsvhgfhf27Js3kPk6BX3Bfd7tN072J_01YI	132587275077812224	2027-01-31 20:54:29.731187+00	\N
mpa8qll_l_8tnnDJnHS80UVlbl-Of6uzAgndPwAYdIA	132587219033522176	2027-01-31 20:54:16.369381+00	\N
sQH-o9_aJ_6s2bfudoQupcY135LU2U5_Ue8Ln5Abj6Y	132587221524938752	2027-01-31 20:54:16.963709+00	\N
\.

COPY room_events (room_id, number, after_seq, kind, user_id, by_user_id, name, at) FROM STDIN;
132587225161400320	1	22	joined	132587274784210944	\N	\N	2027-01-01 20:54:29.661452+00
132587237400379392	1	75	joined	132587274784210944	\N	\N	2027-01-01 20:54:30.027443+00
132587240772599808	1	218	joined	132587274784210944	\N	\N	2027-01-01 20:54:29.916944+00
\.

COPY room_members (room_id, user_id, role, joined_at, left_at, read_seq, notify, muted_until, furthest_seq, mention_floor, seen_mentions, via_group) FROM STDIN;
132587225161400320	132587218697977856	owner	2027-01-01 20:54:17.830264+00	\N	19	\N	\N	\N	0	\N	f
132587225161400320	132587221466218496	member	2027-01-01 20:54:17.830264+00	\N	22	\N	\N	\N	0	\N	f
132587225161400320	132587223303323648	member	2027-01-01 20:54:17.830264+00	\N	21	\N	\N	\N	0	\N	f
132587225161400320	132587224884576256	member	2027-01-01 20:54:17.830264+00	\N	17	\N	\N	\N	0	\N	f
132587225161400320	132587274784210944	member	2027-01-01 20:54:29.661452+00	\N	22	\N	\N	\N	\N	\N	f
132587236859314176	132587218697977856	member	2027-01-01 20:54:20.619505+00	\N	6	\N	\N	\N	0	\N	f
132587236859314176	132587223303323648	owner	2027-01-01 20:54:20.619505+00	\N	7	\N	\N	\N	0	\N	f
132587236859314176	132587224884576256	member	2027-01-01 20:54:20.619505+00	\N	8	\N	\N	\N	0	\N	f
132587237123555328	132587218697977856	member	2027-01-01 20:54:20.682249+00	\N	4	\N	\N	\N	0	\N	f
132587237123555328	132587221466218496	member	2027-01-01 20:54:20.682249+00	\N	5	\N	\N	\N	0	\N	f
132587237400379392	132587218697977856	owner	2027-01-01 20:54:20.748622+00	\N	74	\N	\N	\N	0	\N	f
132587237400379392	132587221466218496	member	2027-01-01 20:54:20.748622+00	\N	75	\N	\N	\N	0	\N	f
132587237400379392	132587223303323648	member	2027-01-01 20:54:20.748622+00	\N	73	\N	\N	\N	0	\N	f
132587237400379392	132587224884576256	member	2027-01-01 20:54:20.748622+00	\N	71	\N	\N	\N	0	\N	f
132587237400379392	132587274784210944	member	2027-01-01 20:54:30.027443+00	\N	75	\N	\N	\N	\N	\N	f
132587240772599808	132587218697977856	owner	2027-01-01 20:54:21.55239+00	\N	215	\N	\N	\N	0	\N	f
132587240772599808	132587221466218496	member	2027-01-01 20:54:21.55239+00	\N	129	\N	\N	\N	0	\N	f
132587240772599808	132587223303323648	member	2027-01-01 20:54:21.55239+00	\N	158	\N	\N	\N	0	\N	f
132587240772599808	132587224884576256	member	2027-01-01 20:54:21.55239+00	\N	186	\N	\N	\N	0	\N	f
132587240772599808	132587239308787712	member	2027-01-01 20:54:21.55239+00	\N	218	\N	\N	\N	0	\N	f
132587240772599808	132587274784210944	member	2027-01-01 20:54:29.916944+00	\N	218	\N	\N	\N	\N	\N	f
\.

COPY rooms (room_id, room_type, name, name_key, direct_low, direct_high, members_count, last_seq, last_message_at, created_at, search_key, last_rev, has_details, archived_at, expired_seq, events_from, oldest_at, remote_rev, slow_mode_s, topic, admins_only, state_rev, own_unread_until) FROM STDIN;
132587225161400320	channel	general	general	\N	\N	5	23	2027-01-01 20:54:30.081+00	2027-01-01 20:54:17.830264+00	\ngeneral\n	19	t	\N	0	\N	\N	0	0	Team news · チームのお知らせ	f	1886217169442702225	\N
132587236859314176	group	屋久島 Yakushima trip	屋久島 yakushima trip	\N	\N	3	8	2027-01-01 16:19:20.645+00	2027-01-01 20:54:20.619505+00	\n屋久島 yakushima trip\n	0	f	\N	0	\N	\N	0	0		f	1886217159962526577	\N
132587237123555328	direct	\N	\N	132587218697977856	132587221466218496	2	5	2027-01-01 19:28:20.705+00	2027-01-01 20:54:20.682249+00	\N	0	f	\N	0	\N	\N	0	0		f	1886217160036975477	\N
132587237400379392	channel	engineering	engineering	\N	\N	5	76	2027-01-01 20:54:30.048+00	2027-01-01 20:54:20.748622+00	\nengineering\n	25	t	\N	0	\N	\N	0	0		f	1886217169826481045	\N
132587240772599808	channel	builds	builds	\N	\N	6	219	2027-01-01 20:54:30.007+00	2027-01-01 20:54:21.55239+00	\nbuilds\n	8	t	\N	0	\N	\N	0	0		f	1886217169711137683	\N
\.

COPY team_settings (only_row, name, registration, invites, emoji, edit_window_s, max_file_size, email_domains, retention_days, room_retention, file_quota, file_quota_per_person, blocked_words, link_previews, meeting_url_template, audit_retention_days, offline_storage) FROM STDIN;
t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	{}	f	\N	0	\N
\.

COPY thread_followers (user_id, room_id, thread_seq, follows, read_seq, inserted_at, last_reply_ms, unread_replies) FROM STDIN;
132587218697977856	132587225161400320	16	t	19	2027-01-01 20:54:20.371492+00	1798835658094	2
132587218697977856	132587237400379392	1	t	4	2027-01-01 20:54:20.803285+00	1795814180779	1
132587218697977856	132587237400379392	28	t	31	2027-01-01 20:54:20.888622+00	1796851520779	1
132587218697977856	132587237400379392	56	t	56	2027-01-01 20:54:21.149409+00	1798061660779	3
132587221466218496	132587225161400320	16	t	20	2027-01-01 20:54:20.371492+00	1798835658094	1
132587221466218496	132587237400379392	1	t	5	2027-01-01 20:54:20.803285+00	1795814180779	0
132587221466218496	132587237400379392	14	t	17	2027-01-01 20:54:20.850134+00	1796333120779	1
132587221466218496	132587237400379392	28	t	30	2027-01-01 20:54:20.913865+00	1796851520779	2
132587221466218496	132587237400379392	40	t	41	2027-01-01 20:54:20.935473+00	1797369320779	2
132587221466218496	132587237400379392	56	t	59	2027-01-01 20:54:21.149409+00	1798061660779	0
132587223303323648	132587225161400320	16	t	21	2027-01-01 20:54:20.371492+00	1798835658094	0
132587223303323648	132587237400379392	28	t	32	2027-01-01 20:54:20.888622+00	1796851520779	0
132587223303323648	132587237400379392	56	t	58	2027-01-01 20:54:21.1586+00	1798061660779	1
132587224884576256	132587225161400320	16	t	17	2027-01-01 20:54:20.371492+00	1798835658094	4
132587224884576256	132587237400379392	1	t	2	2027-01-01 20:54:20.803285+00	1795814180779	3
132587224884576256	132587237400379392	14	t	18	2027-01-01 20:54:20.850134+00	1796333120779	0
132587224884576256	132587237400379392	40	t	43	2027-01-01 20:54:20.935473+00	1797369320779	0
\.

COPY users (user_id, username, username_key, display_name, display_key, password_hash, is_admin, created_at, email, deactivated, former, standing_at, search_key, shown_at, is_bot, credential_epoch, kept_credential, is_guest, expires_at, vote_scope, profile_xid, is_user_manager, self_renamed) FROM STDIN;
132587218697977856	aiko	aiko	Aiko Mori	aiko mori	$argon2id$v=19$m=19456,t=2,p=1$0CKcflags+ZKBnxY+IwcQQ$SfbTMTakldLu2mrIeMU/SU8t7w+xmZxEWuE37S5r7Es	t	2027-01-01 20:54:16.292125+00	\N	f	f	\N	\naiko mori\naiko\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587221466218496	ben	ben	Ben Carter	ben carter	$argon2id$v=19$m=19456,t=2,p=1$w3t900gYo/a/EVQIedx/Fw$HqEqMi8FYIEEEeRTiyFHN3QzDSRRmYJwWhKZDxduNyU	f	2027-01-01 20:54:16.949669+00	\N	f	f	\N	\nben carter\nben\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587223303323648	haru	haru	佐藤 陽	佐藤 陽	$argon2id$v=19$m=19456,t=2,p=1$rH/45lsIF2SMNWTi1S2zXA$jnyzf+Ssk2WlmKLEuUvXzV/lH4DI1TT8BxIHm3vYf64	f	2027-01-01 20:54:17.387877+00	\N	f	f	\N	\n佐藤 陽\n佐藤陽\nharu\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587224884576256	mei	mei	Mei Lin	mei lin	$argon2id$v=19$m=19456,t=2,p=1$OGPYVASrfqKf5BEhvU9pFA$iCMCMyILf7pW+PC87wIMM5PIXZB5Sxei8z8kegSa9V0	f	2027-01-01 20:54:17.764989+00	\N	f	f	\N	\nmei lin\nmei\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587239308787712	demo-builds	demo-builds	Build Bot	build bot	\N	f	2027-01-01 20:54:21.203427+00	\N	f	f	\N	\nbuild bot\ndemo-builds\ndemo builds\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	902	f	f
132587274784210944	mika	mika	Newcomer	newcomer	$argon2id$v=19$m=19456,t=2,p=1$0lJJRvblbBzWX9M6yxaRmw$4VVdEd16JFcWdDfNhhjTkOxlkTzodeXxANXW6J1iM00	f	2027-01-01 20:54:29.661452+00	\N	f	f	\N	\nnewcomer\nmika\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
\.

RESET session_replication_role;
