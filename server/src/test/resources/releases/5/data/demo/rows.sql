SET session_replication_role = replica;
TRUNCATE agent_threads, api_keys, arriving_files, assistant_tokens, audit_log, audit_log_queue, block_image_key, bot_events, bot_socket_calls, bot_socket_tickets, bot_subscriptions, bot_tokens, bot_views, bots, call_participants, calls, change_log, code_uses, codes, database_epochs, default_channels, deleted_rooms, device_cursors, direct_pushes, drafts, email_changes, email_recipients, email_usage, emoji, expected_identities, export_runs, external_ids, file_copies, file_figures, file_moves, file_texts, files, flyway_schema_history, followers, former_room_names, former_usernames, group_members, group_room_grants, group_rooms, group_sync_queue, health_findings, health_incidents, health_notifications, held_files, held_members, held_messages, held_people, held_responses, held_texts, identities, import_runs, imported, imported_files, imported_messages, ingest_ledger, installation, issued_tokens, job_attempts, job_leases, large_threads, ldap_sync, ldap_users, legal_holds, letters, link_images, link_preview_jobs, listeners, mentions, message_changes, message_responses, messages, missed_message_checkpoints, missed_messages, notification_options, notification_rule_history, notification_settings, oauth_clients, oauth_grants, oauth_tokens, outdated_threads, passkeys, pictures, profiles, push_devices, push_log, push_notices, queued_forwards, reactions, recovery_codes, refresh_families, refresh_tokens, remote_authors, remote_departures, remote_erasures, removed_files, reply_blocks, reports, room_bans, room_epochs, room_events, room_members, room_retention, rooms, runtime_settings, saved_messages, scheduled_messages, scim_users, search_replicas, second_steps, sending_rule_changes, sidebars, sign_in_codes, slack_channels, slack_unsupported_methods, slow_mode_posts, spent_tickets, team_settings, thread_followers, thumbnail_jobs, untold, upload_parts, uploads, usage_cursors, usage_days, user_activity, user_blocks, user_erasures, user_groups, users, webhook_writers, webhooks;
SELECT setval('api_keys_key_id_seq', 2);
SELECT setval('audit_log_number_seq', 27);
SELECT setval('audit_log_queue_id_seq', 27);
SELECT setval('file_moves_number_seq', 2);

COPY api_keys (hash, name, created_at, revoked_at, rights, key_id, expires_at) FROM STDIN;
7X1vny62JNYKIWfnZ7sJcIv9rWNmab9_rJMXQ_ZlPM8	backend	2027-01-04 16:20:27.618+00	\N	{read,write,manage}	1	\N
8hGKf9dyCR4e5D0wlWny7u9GSMitavto6fzSdSlejOs	former	2027-01-04 16:20:36.16+00	2027-01-04 16:20:44.361725+00	{read,write,manage}	2	\N
\.

COPY audit_log (number, at, user_id, application, action, target, address, detail, operation, issuer_id, room_ids, changes, repeats, last_repeated_at) FROM STDIN;
1	2027-01-04 16:20:21.10176+00	133605448086454272	\N	user_registered	133605448086454272		\N	\N	\N	{}	\N	0	\N
2	2027-01-04 16:20:21.232954+00	\N	kodama	signed_in	133605448086454272		\N	\N	\N	{}	\N	0	\N
3	2027-01-04 16:20:21.306085+00	\N	kodama	signed_out	133605448086454272		\N	\N	\N	{}	\N	0	\N
4	2027-01-04 16:20:21.73472+00	133605450775003136	\N	user_registered	133605450775003136		\N	\N	\N	{}	\N	0	\N
5	2027-01-04 16:20:21.775543+00	\N	kodama	signed_in	133605450775003136		\N	\N	\N	{}	\N	0	\N
6	2027-01-04 16:20:21.785202+00	\N	kodama	signed_out	133605450775003136		\N	\N	\N	{}	\N	0	\N
7	2027-01-04 16:20:22.136198+00	133605452461113344	\N	user_registered	133605452461113344		\N	\N	\N	{}	\N	0	\N
8	2027-01-04 16:20:22.14836+00	\N	kodama	signed_in	133605452461113344		\N	\N	\N	{}	\N	0	\N
9	2027-01-04 16:20:22.157916+00	\N	kodama	signed_out	133605452461113344		\N	\N	\N	{}	\N	0	\N
10	2027-01-04 16:20:22.780409+00	133605455162245120	\N	user_registered	133605455162245120		\N	\N	\N	{}	\N	0	\N
11	2027-01-04 16:20:22.815608+00	\N	kodama	signed_in	133605455162245120		\N	\N	\N	{}	\N	0	\N
12	2027-01-04 16:20:22.826482+00	\N	kodama	signed_out	133605455162245120		\N	\N	\N	{}	\N	0	\N
13	2027-01-04 16:20:22.955856+00	\N	kodama	room_created	133605455896248320		\N	\N	\N	{133605455896248320}	[{"after": "general", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133605448086454272", "field": "owner_id"}, {"after": "133605448086454272, 133605450775003136, 133605452461113344, 133605455162245120", "field": "member_ids"}]	0	\N
14	2027-01-04 16:20:23.407686+00	\N	kodama	room_changed	133605455896248320		\N	\N	\N	{133605455896248320}	[{"field": "topic"}]	0	\N
15	2027-01-04 16:20:22.955856+00	\N	kodama	settings_changed			\N	\N	\N	{}	[{"after": "133605455896248320", "field": "default_channels"}]	0	\N
16	2027-01-04 16:20:28.453769+00	\N	kodama	room_created	133605478956531712		\N	\N	\N	{133605478956531712}	[{"after": "屋久島 Yakushima trip", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133605452461113344", "field": "owner_id"}, {"after": "133605448086454272, 133605452461113344, 133605455162245120", "field": "member_ids"}]	0	\N
17	2027-01-04 16:20:27.618+00	\N	kodama	api_key_made	backend		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
18	2027-01-04 16:20:28.946828+00	\N	kodama	room_created	133605481024323584		\N	\N	\N	{133605481024323584}	[{"after": "engineering", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133605448086454272", "field": "owner_id"}, {"after": "133605448086454272, 133605450775003136, 133605452461113344, 133605455162245120", "field": "member_ids"}]	0	\N
19	2027-01-04 16:20:29.401024+00	\N	kodama	bot_added	133605482932731904		demo-builds	\N	\N	{}	[{"after": "read, write", "field": "rights"}]	0	\N
20	2027-01-04 16:20:31.317952+00	\N	kodama	room_created	133605490969018368		\N	\N	\N	{133605490969018368}	[{"after": "builds", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133605448086454272", "field": "owner_id"}, {"after": "133605448086454272, 133605450775003136, 133605452461113344, 133605455162245120, 133605482932731904", "field": "member_ids"}]	0	\N
21	2027-01-04 16:20:36.16+00	\N	kodama	api_key_made	former		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
22	2027-01-04 16:20:38.241589+00	133605520010379264	\N	member_added	133605520010379264	127.0.0.1	\N	POST /auth/register	\N	{133605455896248320}	[{"after": "member", "field": "role"}]	0	\N
23	2027-01-04 16:20:38.241589+00	133605520010379264	\N	user_registered	133605520010379264	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
24	2027-01-04 16:20:38.337713+00	133605520010379264	\N	signed_in	133605520010379264	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
25	2027-01-04 16:20:38.784423+00	133605520010379264	\N	member_added	133605520010379264	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133605490969018368}	[{"after": "member", "field": "role"}]	0	\N
26	2027-01-04 16:20:39.030711+00	133605520010379264	\N	member_added	133605520010379264	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133605481024323584}	[{"after": "member", "field": "role"}]	0	\N
27	2027-01-04 16:20:44.361725+00	\N	kodama	api_key_revoked	former		\N	kodama apikey revoke	\N	{}	\N	0	\N
\.

COPY audit_log_queue (id, number, queued_at) FROM STDIN;
1	1	2027-01-04 16:20:21.108483+00
2	2	2027-01-04 16:20:21.24853+00
3	3	2027-01-04 16:20:21.315753+00
4	4	2027-01-04 16:20:21.735192+00
5	5	2027-01-04 16:20:21.777921+00
6	6	2027-01-04 16:20:21.785905+00
7	7	2027-01-04 16:20:22.136439+00
8	8	2027-01-04 16:20:22.14895+00
9	9	2027-01-04 16:20:22.158178+00
10	10	2027-01-04 16:20:22.783006+00
11	11	2027-01-04 16:20:22.817489+00
12	12	2027-01-04 16:20:22.831201+00
13	13	2027-01-04 16:20:22.962332+00
14	14	2027-01-04 16:20:23.407686+00
15	15	2027-01-04 16:20:23.620812+00
16	16	2027-01-04 16:20:28.468277+00
17	17	2027-01-04 16:20:27.84231+00
18	18	2027-01-04 16:20:28.947319+00
19	19	2027-01-04 16:20:30.496161+00
20	20	2027-01-04 16:20:31.318288+00
21	21	2027-01-04 16:20:36.298044+00
22	22	2027-01-04 16:20:38.245952+00
23	23	2027-01-04 16:20:38.245952+00
24	24	2027-01-04 16:20:38.340625+00
25	25	2027-01-04 16:20:38.79811+00
26	26	2027-01-04 16:20:39.030867+00
27	27	2027-01-04 16:20:44.373306+00
\.

COPY bot_tokens (token_id, hash, user_id, ended_at) FROM STDIN;
133605482991452160	QJivUx4kOvFb77S0h5SUeGT55Rjx7Q4l1aYiQQImrao	133605482932731904	\N
\.

COPY bots (user_id, url, secret, rights, commands, created_at, used_at, protocol, grants, features) FROM STDIN;
133605482932731904	\N	\N	{write,read}	[]	2027-01-04 16:20:29.401024+00	\N	kodama	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
\.

COPY change_log (xid, topic, ids) FROM STDIN;
980	epochs	\N
986	audit	\N
986	permission_holders	\N
987	audit	\N
988	audit	\N
988	credentials	\N
988	revocations	{{0,0,133605448669462528}}
989	audit	\N
990	audit	\N
991	audit	\N
991	credentials	\N
991	revocations	{{0,0,133605450946969600}}
992	audit	\N
993	audit	\N
994	audit	\N
994	credentials	\N
994	revocations	{{0,0,133605452511444992}}
995	audit	\N
996	audit	\N
997	audit	\N
997	credentials	\N
997	revocations	{{0,0,133605455309045760}}
998	profiles	\N
998	user_profiles	{{133605448086454272,0,0}}
998	user_profiles	{{133605450775003136,0,0}}
998	user_profiles	{{133605452461113344,0,0}}
998	user_profiles	{{133605455162245120,0,0}}
999	audit	\N
999	memberships	{{133605448086454272,133605455896248320,0},{133605450775003136,133605455896248320,0},{133605452461113344,133605455896248320,0},{133605455162245120,133605455896248320,0}}
999	rooms	{133605455896248320}
1000	audit	\N
1000	room_updates	{{0,133605455896248320,0}}
1000	rooms	{133605455896248320}
1001	audit	\N
1003	storage_usage	\N
1006	storage_usage	\N
1007	rooms	{133605455896248320}
1008	files_awaiting_text	\N
1008	rooms	{133605455896248320}
1008	rooms	{133605455896248320}
1010	rooms	{133605455896248320}
1010	rooms	{133605455896248320}
1012	rooms	{133605455896248320}
1012	rooms	{133605455896248320}
1014	audit	\N
1014	credentials	\N
1015	rooms	{133605455896248320}
1018	audit	\N
1018	memberships	{{133605452461113344,133605478956531712,0},{133605448086454272,133605478956531712,0},{133605455162245120,133605478956531712,0}}
1018	rooms	{133605478956531712}
1020	rooms	{133605478956531712}
1021	rooms	{133605478956531712}
1023	memberships	{{133605448086454272,133605479740866560,0},{133605450775003136,133605479740866560,0}}
1023	rooms	{133605479740866560}
1024	rooms	{133605479740866560}
1026	audit	\N
1026	memberships	{{133605448086454272,133605481024323584,0},{133605450775003136,133605481024323584,0},{133605452461113344,133605481024323584,0},{133605455162245120,133605481024323584,0}}
1026	rooms	{133605481024323584}
1028	rooms	{133605481024323584}
1029	rooms	{133605481024323584}
1029	rooms	{133605481024323584}
1031	rooms	{133605481024323584}
1031	rooms	{133605481024323584}
1032	rooms	{133605481024323584}
1032	rooms	{133605481024323584}
1033	rooms	{133605481024323584}
1033	rooms	{133605481024323584}
1034	rooms	{133605481024323584}
1034	rooms	{133605481024323584}
1035	rooms	{133605481024323584}
1039	audit	\N
1039	credentials	\N
1040	file_texts	\N
1042	audit	\N
1042	memberships	{{133605448086454272,133605490969018368,0},{133605450775003136,133605490969018368,0},{133605452461113344,133605490969018368,0},{133605455162245120,133605490969018368,0},{133605482932731904,133605490969018368,0}}
1042	rooms	{133605490969018368}
1044	rooms	{133605490969018368}
1045	rooms	{133605490969018368}
1047	rooms	{133605490969018368}
1050	audit	\N
1050	credentials	\N
1051	audit	\N
1051	memberships	{{133605520010379264,133605455896248320,22}}
1051	rooms	{133605455896248320}
1051	rooms	{133605455896248320}
1052	audit	\N
1053	audit	\N
1053	memberships	{{133605520010379264,133605490969018368,218}}
1053	rooms	{133605490969018368}
1053	rooms	{133605490969018368}
1054	rooms	{133605490969018368}
1055	audit	\N
1055	memberships	{{133605520010379264,133605481024323584,75}}
1055	rooms	{133605481024323584}
1055	rooms	{133605481024323584}
1056	rooms	{133605481024323584}
1058	rooms	{133605455896248320}
1060	audit	\N
1060	credentials	\N
\.

COPY database_epochs (epoch, instance) FROM STDIN;
1799079617025795	-4447188309691139934
\.

COPY default_channels (room_id) FROM STDIN;
133605455896248320
\.

COPY file_figures (kind, id, files, bytes) FROM STDIN;
all	0	2	62719
person	133605452461113344	1	62524
person	133605455162245120	1	195
room	133605455896248320	2	62719
\.

COPY file_texts (file_id, number, passages, pages) FROM STDIN;
133605459897614336	1799079630962347	{"task,owner,status\nOffline maps,Ben,done\nBattery test on the trail,Mei,done\nRelease notes in Japanese,Aiko,done\nWelcome screen,Haru,in review\nStore screenshots,Haru,to do\nStaged rollout,Ben,to do"}	{}
\.

COPY files (file_id, room_id, user_id, seq, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, title, is_clean, embedded_at, text_attempts, text_retry_at) FROM STDIN;
133605459897614336	133605455896248320	133605455162245120	15	launch-checklist.csv	text/csv	195	\\x2846877e03682bc6cfbae91223892272bdbd73035c463d77f8455226c99a24f6	\N	\N	\N	{}	2027-01-04 16:20:24.317+00	\N	\N	\N	1	\N
133605464859475968	133605455896248320	133605452461113344	16	misty-ridges.png	image/png	62524	\\xbe4cc88b0a7e44ffbbc253d93496d4243153bd17fc85d4aed28eb79a049f4f75	960	400	\N	{360}	2027-01-04 16:20:26.848+00	\N	\N	\N	0	\N
\.

COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM STDIN;
1	1	schema	SQL	V1__schema.sql	33182772	kodama	2027-01-04 16:20:12.003763	66	t
2	2	departures	SQL	V2__departures.sql	668353517	kodama	2027-01-04 16:20:12.003763	6	t
3	3	push	SQL	V3__push.sql	-1041594556	kodama	2027-01-04 16:20:12.003763	23	t
4	4	sign ins	SQL	V4__sign_ins.sql	-1381695362	kodama	2027-01-04 16:20:12.003763	3	t
5	5	push payload	SQL	V5__push_payload.sql	1017466689	kodama	2027-01-04 16:20:12.003763	13	t
6	6	room events	SQL	V6__room_events.sql	-352448457	kodama	2027-01-04 16:20:12.003763	15	t
7	8	people	SQL	V8__people.sql	1022976212	kodama	2027-01-04 16:20:12.003763	39	t
8	8.1	search keys	SQL	V8_1__search_keys.sql	-358791742	kodama	2027-01-04 16:20:12.003763	19	t
9	9	message changes	SQL	V9__message_changes.sql	1750188368	kodama	2027-01-04 16:20:12.003763	25	t
10	10	saved messages	SQL	V10__saved_messages.sql	-1493180948	kodama	2027-01-04 16:20:12.003763	13	t
11	11	marked unread	SQL	V11__marked_unread.sql	-593286440	kodama	2027-01-04 16:20:12.003763	9	t
12	12	threads	SQL	V12__threads.sql	-2045066855	kodama	2027-01-04 16:20:12.003763	19	t
13	13	profiles	SQL	V13__profiles.sql	1148636297	kodama	2027-01-04 16:20:12.003763	23	t
14	14	followers	SQL	V14__followers.sql	-1423997583	kodama	2027-01-04 16:20:12.003763	14	t
15	15	identities	SQL	V15__identities.sql	1680114033	kodama	2027-01-04 16:20:12.003763	8	t
16	16	mentions	SQL	V16__mentions.sql	1525862078	kodama	2027-01-04 16:20:12.003763	18	t
17	17	named by edits	SQL	V17__named_by_edits.sql	-157546770	kodama	2027-01-04 16:20:12.003763	16	t
18	18	second steps	SQL	V18__second_steps.sql	-323725300	kodama	2027-01-04 16:20:12.003763	17	t
19	19	letters	SQL	V19__letters.sql	-709117323	kodama	2027-01-04 16:20:12.003763	23	t
20	20	passkeys	SQL	V20__passkeys.sql	-49525787	kodama	2027-01-04 16:20:12.003763	21	t
21	21	archived rooms	SQL	V21__archived_rooms.sql	465329681	kodama	2027-01-04 16:20:12.003763	19	t
22	21.1	email domains	SQL	V21_1__email_domains.sql	-2130252879	kodama	2027-01-04 16:20:12.003763	15	t
23	21.2	expected identities	SQL	V21_2__expected_identities.sql	1875658855	kodama	2027-01-04 16:20:12.003763	13	t
24	22	retention	SQL	V22__retention.sql	-901826555	kodama	2027-01-04 16:20:12.003763	58	t
25	24	quiet days	SQL	V24__quiet_days.sql	332365328	kodama	2027-01-04 16:20:12.003763	2	t
26	25	files	SQL	V25__files.sql	-1781271649	kodama	2027-01-04 16:20:12.003763	24	t
27	26	uploads	SQL	V26__uploads.sql	-221190461	kodama	2027-01-04 16:20:12.003763	8	t
28	27	file figures	SQL	V27__file_figures.sql	-1895004386	kodama	2027-01-04 16:20:12.003763	21	t
29	28	emoji	SQL	V28__emoji.sql	-1501151050	kodama	2027-01-04 16:20:12.003763	6	t
30	29	applications	SQL	V29__applications.sql	-1552935959	kodama	2027-01-04 16:20:12.003763	6	t
31	30	imports	SQL	V30__imports.sql	-858945848	kodama	2027-01-04 16:20:12.003763	19	t
32	31	webhooks	SQL	V31__webhooks.sql	917850344	kodama	2027-01-04 16:20:12.003763	15	t
33	32	assistants	SQL	V32__assistants.sql	1290705154	kodama	2027-01-04 16:20:12.003763	9	t
34	33	listeners	SQL	V33__listeners.sql	1708791254	kodama	2027-01-04 16:20:12.003763	22	t
35	34	import runs	SQL	V34__import_runs.sql	225358839	kodama	2027-01-04 16:20:12.003763	11	t
36	35	bots	SQL	V35__bots.sql	-1624654982	kodama	2027-01-04 16:20:12.003763	24	t
37	36	imported files	SQL	V36__imported_files.sql	-1389025519	kodama	2027-01-04 16:20:12.003763	9	t
38	37	events from	SQL	V37__events_from.sql	-2059204171	kodama	2027-01-04 16:20:12.003763	5	t
39	38	plain messages	SQL	V38__plain_messages.sql	1089628188	kodama	2027-01-04 16:20:12.003763	12	t
40	39	oldest messages	SQL	V39__oldest_messages.sql	-1620842287	kodama	2027-01-04 16:20:12.003763	2	t
41	40	remote messages	SQL	V40__remote_messages.sql	-1046159809	kodama	2027-01-04 16:20:12.003763	32	t
42	41	remote rev	SQL	V41__remote_rev.sql	-606480278	kodama	2027-01-04 16:20:12.003763	10	t
43	42	credentials	SQL	V42__credentials.sql	734357925	kodama	2027-01-04 16:20:12.003763	21	t
44	45	paused listeners	SQL	V45__paused_listeners.sql	-1687052117	kodama	2027-01-04 16:20:12.003763	14	t
45	46	bot accounts	SQL	V46__bot_accounts.sql	616241327	kodama	2027-01-04 16:20:12.003763	14	t
46	47	change times	SQL	V47__change_times.sql	-116594928	kodama	2027-01-04 16:20:12.003763	8	t
47	50	email limits	SQL	V50__email_limits.sql	-1939113132	kodama	2027-01-04 16:20:12.003763	13	t
48	52	export runs	SQL	V52__export_runs.sql	1640739403	kodama	2027-01-04 16:20:12.003763	8	t
49	53	former room names	SQL	V53__former_room_names.sql	-1305615987	kodama	2027-01-04 16:20:12.003763	46	t
50	54	unread mentions	SQL	V54__unread_mentions.sql	-230083102	kodama	2027-01-04 16:20:12.003763	32	t
51	55	guests	SQL	V55__guests.sql	1880275612	kodama	2027-01-04 16:20:12.003763	35	t
52	56	groups	SQL	V56__groups.sql	1031141263	kodama	2027-01-04 16:20:12.003763	43	t
53	57	moderation	SQL	V57__moderation.sql	-149645175	kodama	2027-01-04 16:20:12.003763	56	t
54	58	ldap	SQL	V58__ldap.sql	-1287443421	kodama	2027-01-04 16:20:12.003763	16	t
55	59	scim	SQL	V59__scim.sql	268545788	kodama	2027-01-04 16:20:12.003763	17	t
56	60	group mentions	SQL	V60__group_mentions.sql	927098236	kodama	2027-01-04 16:20:12.003763	20	t
57	61	polls and forwards	SQL	V61__polls_and_forwards.sql	-57864490	kodama	2027-01-04 16:20:12.003763	23	t
58	62	topics and sidebars	SQL	V62__topics_and_sidebars.sql	2007481422	kodama	2027-01-04 16:20:12.003763	20	t
59	63	scheduled messages	SQL	V63__scheduled_messages.sql	-1123244908	kodama	2027-01-04 16:20:12.003763	30	t
60	64	notifications	SQL	V64__notifications.sql	765074557	kodama	2027-01-04 16:20:12.003763	42	t
61	65	sign in codes	SQL	V65__sign_in_codes.sql	-12016650	kodama	2027-01-04 16:20:12.003763	6	t
62	66	link previews	SQL	V66__link_previews.sql	1853408073	kodama	2027-01-04 16:20:12.003763	25	t
63	67	calls	SQL	V67__calls.sql	-1629126733	kodama	2027-01-04 16:20:12.003763	23	t
64	68	call notifications	SQL	V68__call_notifications.sql	1304112115	kodama	2027-01-04 16:20:12.003763	5	t
65	69	slack api	SQL	V69__slack_api.sql	-44380645	kodama	2027-01-04 16:20:12.003763	5	t
66	70	file titles	SQL	V70__file_titles.sql	672930454	kodama	2027-01-04 16:20:12.003763	0	t
67	71	bot events	SQL	V71__bot_events.sql	1167123911	kodama	2027-01-04 16:20:12.003763	31	t
68	72	bot protocol and grants	SQL	V72__bot_protocol_and_grants.sql	-1014191667	kodama	2027-01-04 16:20:12.003763	4	t
69	73	streams	SQL	V73__streams.sql	1298097748	kodama	2027-01-04 16:20:12.003763	8	t
70	74	oauth	SQL	V74__oauth.sql	1054409460	kodama	2027-01-04 16:20:12.003763	36	t
71	75	job attempts	SQL	V75__job_attempts.sql	1076684342	kodama	2027-01-04 16:20:12.003763	17	t
72	76	full backup archives	SQL	V76__full_backup_archives.sql	612113740	kodama	2027-01-04 16:20:12.003763	6	t
73	77	health	SQL	V77__health.sql	-2114997139	kodama	2027-01-04 16:20:12.003763	11	t
74	78	thumbnail jobs	SQL	V78__thumbnail_jobs.sql	-162194255	kodama	2027-01-04 16:20:12.003763	4	t
75	79	comments	SQL	V79__comments.sql	-749111893	kodama	2027-01-04 16:20:12.003763	54	t
76	80	erasure and expiry	SQL	V80__erasure_and_expiry.sql	-718895954	kodama	2027-01-04 16:20:12.003763	10	t
77	81	membership sources	SQL	V81__membership_sources.sql	450118647	kodama	2027-01-04 16:20:12.003763	6	t
78	82	anonymous vote origin	SQL	V82__anonymous_vote_origin.sql	-514297681	kodama	2027-01-04 16:20:12.003763	12	t
79	83	message records	SQL	V83__message_records.sql	-914752536	kodama	2027-01-04 16:20:12.003763	57	t
80	84	audit changes	SQL	V84__audit_changes.sql	-891738240	kodama	2027-01-04 16:20:12.003763	4	t
81	85	room state rev	SQL	V85__room_state_rev.sql	1932857378	kodama	2027-01-04 16:20:12.003763	14	t
82	89	followed thread state	SQL	V89__followed_thread_state.sql	-1373180736	kodama	2027-01-04 16:20:12.003763	11	t
83	90	mention lists	SQL	V90__mention_lists.sql	-285079020	kodama	2027-01-04 16:20:12.003763	6	t
84	91	profile changes	SQL	V91__profile_changes.sql	2051733653	kodama	2027-01-04 16:20:12.003763	5	t
85	92	offline storage	SQL	V92__offline_storage.sql	-1468700066	kodama	2027-01-04 16:20:12.003763	4	t
86	92.1	backfill procedure	SQL	V92_1__backfill_procedure.sql	1654976970	kodama	2027-01-04 16:20:12.003763	3	t
87	92.2	backfills and indexes	SQL	V92_2__backfills_and_indexes.sql	1606558948	kodama	2027-01-04 16:20:14.578483	134	t
88	94	change log	SQL	V94__change_log.sql	796736969	kodama	2027-01-04 16:20:14.592354	68	t
89	95	job leases	SQL	V95__job_leases.sql	486270933	kodama	2027-01-04 16:20:14.673659	31	t
90	96	search replicas	SQL	V96__search_replicas.sql	324940555	kodama	2027-01-04 16:20:14.740244	16	t
91	97	own messages	SQL	V97__own_messages.sql	-560376629	kodama	2027-01-04 16:20:14.776705	20	t
92	103	open channels	SQL	V103__open_channels.sql	-798265076	kodama	2027-01-04 16:20:14.811752	41	t
93	104	validate room pairs	SQL	V104__validate_room_pairs.sql	98425788	kodama	2027-01-04 16:20:14.877904	15	t
94	107	drafts	SQL	V107__drafts.sql	412478013	kodama	2027-01-04 16:20:14.887009	34	t
95	109	notification options	SQL	V109__notification_options.sql	-1938241008	kodama	2027-01-04 16:20:14.941873	48	t
96	110	keyword mentions	SQL	V110__keyword_mentions.sql	1552975060	kodama	2027-01-04 16:20:15.005479	17	t
97	111	declined calls	SQL	V111__declined_calls.sql	-1992749013	kodama	2027-01-04 16:20:15.039378	10	t
98	113	mention times	SQL	V113__mention_times.sql	-26676692	kodama	2027-01-04 16:20:15.060021	6	t
99	114	mention time indexes	SQL	V114__mention_time_indexes.sql	486349744	kodama	2027-01-04 16:20:15.117537	35	t
100	115	runtime settings	SQL	V115__runtime_settings.sql	-1680345558	kodama	2027-01-04 16:20:15.124256	14	t
101	116	sign in policy	SQL	V116__sign_in_policy.sql	1413444715	kodama	2027-01-04 16:20:15.154825	25	t
102	117	api key expiry	SQL	V117__api_key_expiry.sql	1182610874	kodama	2027-01-04 16:20:15.188823	15	t
103	118	audit log queue	SQL	V118__audit_log_queue.sql	1368315758	kodama	2027-01-04 16:20:15.234816	48	t
104	119	provider session index	SQL	V119__provider_session_index.sql	-560861295	kodama	2027-01-04 16:20:15.342798	36	t
105	120	user managers	SQL	V120__user_managers.sql	-370214497	kodama	2027-01-04 16:20:15.365875	36	t
106	121	permission holders	SQL	V121__permission_holders.sql	1027760204	kodama	2027-01-04 16:20:15.415506	35	t
107	122	file scans	SQL	V122__file_scans.sql	619663491	kodama	2027-01-04 16:20:15.475883	9	t
108	123	account changes	SQL	V123__account_changes.sql	-1646587127	kodama	2027-01-04 16:20:15.5076	76	t
109	124	usage statistics	SQL	V124__usage_statistics.sql	1697595813	kodama	2027-01-04 16:20:15.595108	18	t
110	125	refresh token use index	SQL	V125__refresh_token_use_index.sql	572581095	kodama	2027-01-04 16:20:15.665108	32	t
111	128	bot views	SQL	V128__bot_views.sql	-2077375584	kodama	2027-01-04 16:20:15.677861	27	t
112	129	bot features	SQL	V129__bot_features.sql	-769760381	kodama	2027-01-04 16:20:15.717753	27	t
113	130	bot subscriptions	SQL	V130__bot_subscriptions.sql	1917874548	kodama	2027-01-04 16:20:15.779866	13	t
114	131	slack directory	SQL	V131__slack_directory.sql	1866102435	kodama	2027-01-04 16:20:15.794592	18	t
115	134	block images	SQL	V134__block_images.sql	2012111107	kodama	2027-01-04 16:20:15.828432	29	t
116	135	agent threads	SQL	V135__agent_threads.sql	1511114078	kodama	2027-01-04 16:20:15.878469	34	t
117	137	group search keys	SQL	V137__group_search_keys.sql	1055847790	kodama	2027-01-04 16:20:15.946788	15	t
118	138	state rev once	SQL	V138__state_rev_once.sql	658632474	kodama	2027-01-04 16:20:15.951344	4	t
119	139	append cost	SQL	V139__append_cost.sql	-1179846755	kodama	2027-01-04 16:20:15.965917	18	t
120	140	batch triggers	SQL	V140__batch_triggers.sql	-943907493	kodama	2027-01-04 16:20:15.999269	12	t
121	141	ingest ledger	SQL	V141__ingest_ledger.sql	897504436	kodama	2027-01-04 16:20:16.022524	26	t
122	142	change log entries	SQL	V142__change_log_entries.sql	1545339873	kodama	2027-01-04 16:20:16.088555	42	t
123	143	database epochs	SQL	V143__database_epochs.sql	-1608668506	kodama	2027-01-04 16:20:16.141266	24	t
124	144	replica identities	SQL	V144__replica_identities.sql	-1105085525	kodama	2027-01-04 16:20:16.181042	18	t
125	145	group messages	SQL	V145__group_messages.sql	759635418	kodama	2027-01-04 16:20:16.209576	7	t
126	146	block image owners	SQL	V146__block_image_owners.sql	1617515535	kodama	2027-01-04 16:20:16.225093	9	t
127	147	bot room changes	SQL	V147__bot_room_changes.sql	1943388582	kodama	2027-01-04 16:20:16.241126	16	t
128	148	deactivation sources	SQL	V148__deactivation_sources.sql	-1885950497	kodama	2027-01-04 16:20:16.270572	10	t
129	149	earlier deactivations and guest webhooks	SQL	V149__earlier_deactivations_and_guest_webhooks.sql	1570451492	kodama	2027-01-04 16:20:16.308602	12	t
130	150	held texts	SQL	V150__held_texts.sql	-1005091161	kodama	2027-01-04 16:20:16.315218	18	t
131	151	moved file usage	SQL	V151__moved_file_usage.sql	1676368415	kodama	2027-01-04 16:20:16.340592	5	t
132	152	long threads	SQL	V152__long_threads.sql	845374168	kodama	2027-01-04 16:20:16.355572	22	t
133	153	long thread backfill	SQL	V153__long_thread_backfill.sql	196284833	kodama	2027-01-04 16:20:16.407932	22	t
134	154	list indexes	SQL	V154__list_indexes.sql	-2101153973	kodama	2027-01-04 16:20:16.612027	194	t
135	155	name index statistics	SQL	V155__name_index_statistics.sql	-1981435603	kodama	2027-01-04 16:20:16.616327	2	t
136	156	profile details	SQL	V156__profile_details.sql	2034883499	kodama	2027-01-04 16:20:16.624705	10	t
137	157	directory indexes	SQL	V157__directory_indexes.sql	-1716739710	kodama	2027-01-04 16:20:16.664763	23	t
138	158	job index statistics	SQL	V158__job_index_statistics.sql	-1369214871	kodama	2027-01-04 16:20:16.673217	2	t
139	159	file texts	SQL	V159__file_texts.sql	320879512	kodama	2027-01-04 16:20:16.68232	5	t
140	160	text extraction	SQL	V160__text_extraction.sql	-1679794972	kodama	2027-01-04 16:20:16.697642	3	t
141	161	text extraction indexes	SQL	V161__text_extraction_indexes.sql	1424550379	kodama	2027-01-04 16:20:16.723848	14	t
142	162	managed rooms	SQL	V162__managed_rooms.sql	-2139167636	kodama	2027-01-04 16:20:16.729639	11	t
143	163	backend webhook	SQL	V163__backend_webhook.sql	-1980443956	kodama	2027-01-04 16:20:16.748173	5	t
144	164	due webhooks	SQL	V164__due_webhooks.sql	1054998487	kodama	2027-01-04 16:20:16.772151	10	t
\.

COPY installation (key, value) FROM STDIN;
files.link-key	JJJ077csugIK0xpUEo06RoDgsNFhIGShc8mLXsUuRug=
ingest.partitions	8
mail.missed-since	2027-01-04T16:20:17.423543874Z
push.reports-since	2027-01-04T16:20:19.326026821Z
push.vapid-key	7U2LPwB1U1gtTpqQzGGYBTYPDVLopXTziXrLU2_OU9o.BF6lYSpgfMOSpCjN9dEncc0FdTIekruLLjzkXtZecBYmrOk-nQFsifnyytfgxkA2uMM5Z5PlwmczqR00zUQl9xQ
slack.ts-cutover	1970-01-01T00:00:00Z
\.

COPY mentions (room_id, seq, user_id, message_id, rev, is_on, position, author_id, via_groups, sent_at, via_keyword) FROM STDIN;
133605455896248320	13	133605448086454272	133605472946094091	\N	t	\N	133605452461113344	\N	2027-01-04 15:16:23.902+00	f
\.

COPY message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, thread_seq, in_room, quiet, mentions, replies, skipped, shown_seq, files, buttons, sent_by, sent_at, changed_at, extras) FROM STDIN;
133605455896248320	9	4	\N	\N	f	[["🎉", 2, 133605455162245120, 133605450775003136]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:28.089463+00	\N
133605455896248320	13	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,133605448086454272}	\N	\N	\N	\N	\N	\N	\N	\N	\N
133605455896248320	14	5	\N	\N	f	[["🙏", 1, 133605452461113344]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:28.089552+00	\N
133605455896248320	15	9	\N	2027-01-04 16:20:23.902+00	f	[["🚀", 3, 133605452461113344, 133605450775003136, 133605448086454272]]	\N	\N	f	f	\N	\N	\N	\N	[[133605459897614336, "launch-checklist.csv", "text/csv", 195, 0, 0, 0]]	\N	\N	\N	2027-01-04 16:20:23.902+00	\N
133605455896248320	16	14	\N	\N	f	[["😍", 3, 133605455162245120, 133605450775003136, 133605448086454272], ["🌲", 2, 133605455162245120, 133605450775003136]]	\N	\N	f	f	\N	{5,21,1799078423902,133605452461113344,133605450775003136,133605448086454272}	\N	\N	[[133605464859475968, "misty-ridges.png", "image/png", 62524, 960, 400, 0, 360]]	\N	\N	\N	2027-01-04 16:20:28.093088+00	\N
133605455896248320	17	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	1	16	\N	\N	\N	\N	\N	\N
133605455896248320	18	15	\N	\N	f	[["👍", 1, 133605455162245120]]	\N	16	f	f	\N	\N	2	16	\N	\N	\N	\N	2027-01-04 16:20:28.093119+00	\N
133605455896248320	19	17	\N	\N	f	[["🙌", 2, 133605450775003136, 133605452461113344]]	\N	16	f	f	\N	\N	3	16	\N	\N	\N	\N	2027-01-04 16:20:28.093144+00	\N
133605455896248320	20	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	4	16	\N	\N	\N	\N	\N	\N
133605455896248320	21	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	5	16	\N	\N	\N	\N	\N	\N
133605455896248320	22	20	\N	\N	f	[["🙋", 3, 133605455162245120, 133605452461113344, 133605448086454272]]	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:28.093173+00	{"poll": {"closed": false, "options": [["Lunch", 0, []], ["Dinner", 0, []]], "multiple": false, "anonymous": false}}
133605481024323584	1	1	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,5,1796056949014,133605450775003136,133605448086454272,133605455162245120}	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:29.152588+00	\N
133605481024323584	2	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	1	1	\N	\N	\N	\N	\N	\N
133605481024323584	3	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	2	1	\N	\N	\N	\N	\N	\N
133605481024323584	4	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	3	1	\N	\N	\N	\N	\N	\N
133605481024323584	5	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	4	1	\N	\N	\N	\N	\N	\N
133605481024323584	11	8	\N	2027-01-04 16:20:29.014+00	f	[["👍", 2, 133605452461113344, 133605450775003136]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:29.014+00	\N
133605481024323584	14	2	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,18,1796575889014,133605455162245120,133605450775003136}	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:29.20067+00	\N
133605481024323584	15	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	5	14	\N	\N	\N	\N	\N	\N
133605481024323584	16	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	6	14	\N	\N	\N	\N	\N	\N
133605481024323584	17	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	7	14	\N	\N	\N	\N	\N	\N
133605481024323584	18	11	\N	\N	f	[["🎉", 3, 133605452461113344, 133605450775003136, 133605448086454272]]	\N	14	f	f	\N	\N	8	14	\N	\N	\N	\N	2027-01-04 16:20:29.347032+00	\N
133605481024323584	28	3	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,32,1797094289014,133605452461113344,133605448086454272,133605450775003136}	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:29.231353+00	\N
133605481024323584	29	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	9	28	\N	\N	\N	\N	\N	\N
133605481024323584	30	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	10	28	\N	\N	\N	\N	\N	\N
133605481024323584	31	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	11	28	\N	\N	\N	\N	\N	\N
133605481024323584	32	14	\N	\N	f	[["🙌", 3, 133605455162245120, 133605450775003136, 133605448086454272]]	\N	28	f	f	\N	\N	12	28	\N	\N	\N	\N	2027-01-04 16:20:29.347203+00	\N
133605481024323584	40	4	\N	\N	f	\N	\N	\N	\N	\N	\N	{3,43,1797612089014,133605455162245120,133605450775003136}	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:29.293792+00	\N
133605481024323584	41	\N	\N	\N	f	\N	\N	40	f	f	\N	\N	13	40	\N	\N	\N	\N	\N	\N
133605481024323584	42	\N	\N	\N	f	\N	\N	40	f	f	\N	\N	14	40	\N	\N	\N	\N	\N	\N
133605481024323584	43	16	\N	\N	f	[["🎉", 2, 133605450775003136, 133605448086454272]]	\N	40	f	f	\N	\N	15	40	\N	\N	\N	\N	2027-01-04 16:20:29.347235+00	\N
133605481024323584	52	19	\N	\N	f	[["🔋", 3, 133605452461113344, 133605450775003136, 133605448086454272]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:29.347254+00	\N
133605481024323584	56	5	\N	\N	f	\N	\N	\N	\N	\N	\N	{3,59,1798304429014,133605450775003136,133605452461113344}	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:29.319849+00	\N
133605481024323584	57	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	16	56	\N	\N	\N	\N	\N	\N
133605481024323584	58	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	17	56	\N	\N	\N	\N	\N	\N
133605481024323584	59	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	18	56	\N	\N	\N	\N	\N	\N
133605481024323584	72	22	\N	\N	f	[["👍", 3, 133605455162245120, 133605452461113344, 133605450775003136]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:29.349175+00	\N
133605490969018368	14	1	\N	\N	f	[["👀", 1, 133605450775003136]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:31.54482+00	\N
133605490969018368	42	2	\N	\N	f	[["👀", 1, 133605452461113344]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:31.544922+00	\N
133605490969018368	71	3	\N	\N	f	[["👀", 1, 133605455162245120]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:31.544936+00	\N
133605490969018368	100	4	\N	\N	f	[["👀", 1, 133605448086454272]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:31.544946+00	\N
133605490969018368	128	5	\N	\N	f	[["👀", 1, 133605450775003136]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:31.544955+00	\N
133605490969018368	157	6	\N	\N	f	[["👀", 1, 133605452461113344]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:31.544964+00	\N
133605490969018368	185	7	\N	\N	f	[["👀", 1, 133605455162245120]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:31.544972+00	\N
133605490969018368	214	8	\N	\N	f	[["👀", 1, 133605448086454272]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:20:31.544981+00	\N
\.

COPY messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) FROM STDIN;
133605455896248320	1	133605472501497856	133605448086454272	cde0ccce-4ef1-3117-b2cf-9cafa5c3d35b	text	Welcome, everyone! みなさん、ようこそ 🌿	2027-01-03 14:50:23.902+00
133605455896248320	2	133605472946094080	133605448086454272	7c5aad0f-eeec-34f7-8b0c-35156df84dcd	text	This channel is for team news. English and Japanese are both fine.	2027-01-03 14:51:23.902+00
133605455896248320	3	133605472946094081	133605452461113344	4ece35f3-dd55-35f0-81ff-fadd3a34f5ca	text	おはようございます！通知もちゃんと届いています。	2027-01-03 14:58:23.902+00
133605455896248320	4	133605472946094082	133605450775003136	2a4f9318-a961-3dd7-93a1-5be687982723	text	Morning! Tip: search also covers #engineering and #builds.	2027-01-03 15:00:23.902+00
133605455896248320	5	133605472946094083	133605455162245120	2dafc132-c62e-3e1e-89d2-fce6fa8f5328	text	Hello from the train 👋 I'll be in around ten.	2027-01-03 15:05:23.902+00
133605455896248320	6	133605472946094084	133605452461113344	3cfdfddc-4a6e-32ec-b1c6-cbbad6852e31	text	新しいロゴの案を3つ、共有フォルダに置きました。感想をください。	2027-01-03 16:20:23.902+00
133605455896248320	7	133605472946094085	133605455162245120	acc69674-a66c-3c73-aa92-e33f84816bc9	text	The second one. I love the little tree spirit.	2027-01-03 16:29:23.902+00
133605455896248320	8	133605472946094086	133605450775003136	bb5bfc72-7e9f-30b5-853f-045e2d4e94bf	text	Second one for me too.	2027-01-03 16:32:23.902+00
133605455896248320	9	133605472946094087	133605448086454272	64b3b3f8-0dab-364b-8d10-4a271427113a	text	じゃあ2番に決定！陽さん、ありがとう ✨	2027-01-03 16:40:23.902+00
133605455896248320	10	133605472946094088	133605450775003136	9b3bcef6-e465-3605-b725-8b180c70af4c	text	The 2.0 beta is out. Twelve minutes from merge to release, a new record.	2027-01-04 13:10:23.902+00
133605455896248320	11	133605472946094089	133605448086454272	95fded65-c636-378d-8a40-82db562a742f	text	お疲れさまでした！Cake is in the kitchen 🍰	2027-01-04 13:14:23.902+00
133605455896248320	12	133605472946094090	133605455162245120	1fab7cfc-86a0-3f63-8741-8dcbd5b38ed9	text	On my way.	2027-01-04 13:18:23.902+00
133605455896248320	13	133605472946094091	133605452461113344	7e75e8a5-1d1f-30bb-8593-5c62709b52f0	text	@aiko リリースノートの日本語を、夕方までに見てもらえますか？	2027-01-04 15:16:23.902+00
133605455896248320	14	133605472946094092	133605448086454272	9e2adee3-1532-36dd-9aab-cf6aadf88e76	text	確認しました。このままで大丈夫です！	2027-01-04 15:22:23.902+00
133605455896248320	15	133605472946094093	133605455162245120	373834fc-10d3-39e2-bb72-f0d3b53c7f0f	text	We launch 2.0 on Thursday at 10:00. Here's the checklist.	2027-01-04 15:33:23.902+00
133605455896248320	16	133605472946094094	133605452461113344	5b256e13-354b-3496-b51c-275654343883	text	New artwork for the welcome screen. What do you think?	2027-01-04 15:45:23.902+00
133605455896248320	17	133605474804170752	133605455162245120	221cbfa0-798b-3758-b4bc-7acc1d150a3f	text	Love the mist! Is there room for the logo?	2027-01-04 15:48:23.902+00
133605455896248320	18	133605475114549248	133605452461113344	275e9853-27c9-3cc5-9b10-320cc9527023	text	Yes, top left. I kept the sky clear for it.	2027-01-04 15:51:23.902+00
133605455896248320	19	133605475114549249	133605448086454272	25ee3717-47bf-32bb-bd1c-c20d8ff2c133	text	屋久島の朝みたいで素敵ですね。これでいきましょう！	2027-01-04 15:54:23.902+00
133605455896248320	20	133605475114549250	133605450775003136	5b2f7990-702f-31f0-84db-b194194997f2	text	I'll add it to today's build. Can you export a dark version too?	2027-01-04 15:58:23.902+00
133605455896248320	21	133605475114549251	133605452461113344	12964b28-e6e5-31f4-9cc4-697bd2ebc946	text	Sure, give me an hour 🌙	2027-01-04 16:00:23.902+00
133605455896248320	22	133605475114549252	133605450775003136	aad87878-c061-39ab-a8eb-1d548d64308e	text	Ramen after the launch? I'll book a table 🍜	2027-01-04 16:12:23.902+00
133605455896248320	23	133605523789447168	133605520010379264	b7e37fe4-5e60-3be8-9c3e-fcaa72afaef8	text	Hello, I am new here. はじめまして	2027-01-04 16:20:39.141+00
133605478956531712	1	133605479493402624	133605452461113344	fe419df8-f43b-3b19-bb99-f64702e1ab5a	text	来月の連休、屋久島に行きませんか？木霊に会えるかもしれません。	2027-01-04 11:00:28.581+00
133605478956531712	2	133605479547928576	133605455162245120	20ef4a1b-4721-3098-a1ce-344802231cdb	text	Yes!! I have wanted to see the moss forest for years.	2027-01-04 11:08:28.581+00
133605478956531712	3	133605479547928577	133605448086454272	1904fc50-d205-3700-aee4-05b3960ab0bd	text	行きたい！白谷雲水峡なら、初めてでも歩けますよね。	2027-01-04 11:15:28.581+00
133605478956531712	4	133605479547928578	133605452461113344	f4f7a70c-f6ae-34f0-a87d-f674cea092d4	text	はい、往復で4時間くらいです。雨具は忘れずに ☔	2027-01-04 11:22:28.581+00
133605478956531712	5	133605479547928579	133605455162245120	286d633f-d603-3311-9691-c861cefafef4	text	They say it rains 35 days a month there 😄	2027-01-04 11:30:28.581+00
133605478956531712	6	133605479547928580	133605448086454272	de14190e-7751-392f-a86b-f06c1fc3a6c7	text	宿は私が予約します。3人で2泊、金曜の朝出発でいい？	2027-01-04 11:36:28.581+00
133605478956531712	7	133605479547928581	133605452461113344	0a359aec-de12-378b-a456-d05850d714a8	text	お願いします！	2027-01-04 11:40:28.581+00
133605478956531712	8	133605479547928582	133605455162245120	c824903c-ca55-34e5-9ce6-fc6997ea2560	text	Perfect. I will bring the good thermos and far too many snacks.	2027-01-04 11:45:28.581+00
133605479740866560	1	133605480080605184	133605450775003136	b7a02fef-17d6-3889-b245-6e8426ffbce0	text	Do you have ten minutes this afternoon to look at my slides?	2027-01-04 14:45:28.718+00
133605479740866560	2	133605480080605185	133605448086454272	5521c055-28d3-37ce-bc44-33a9ee1dffdc	text	Sure, 15:30 works for me.	2027-01-04 14:49:28.718+00
133605479740866560	3	133605480080605186	133605450775003136	a8713068-c3ad-39ac-89b3-36a20d4d5863	text	Great. One question first: is「お世話になっております」right to open with?	2027-01-04 14:50:28.718+00
133605479740866560	4	133605480080605187	133605448086454272	07539bf0-706e-3969-adf3-cb0f49ab03d6	text	For clients, yes. For us, just「おはよう」is fine 😊	2027-01-04 14:52:28.718+00
133605479740866560	5	133605480080605188	133605450775003136	bb359d6a-3bc7-351a-865d-989cf8397848	text	ありがとう！See you at half past three.	2027-01-04 14:54:28.718+00
133605481024323584	1	133605481313730560	133605450775003136	30080e7e-252b-3ccd-8fa6-2853f6aeb233	text	The offline map download fails at about 80% on slow connections. Has anyone else seen it?	2026-11-30 16:20:29.014+00
133605481024323584	2	133605481766715392	133605455162245120	4e1e05f5-f783-3b15-994c-1d272a8f7504	text	Yes, on the train. It starts again from zero every time.	2026-11-30 16:27:29.014+00
133605481024323584	3	133605481766715393	133605450775003136	29fa4e4f-bc00-3f68-b8fe-bd39bcd5d800	text	Found it. The timeout is 30 seconds for the whole file, not for each chunk.	2026-11-30 16:30:29.014+00
133605481024323584	4	133605481766715394	133605448086454272	f4675a79-07b6-3c99-8821-bacc0e600580	text	山では電波が弱いので、途中から再開できるようにしたいですね。	2026-11-30 16:38:29.014+00
133605481024323584	5	133605481766715395	133605450775003136	bbc80515-0f4d-386b-8fd3-d6c005d45e2e	text	Agreed. I'll switch to range requests so that downloads can resume.	2026-11-30 16:42:29.014+00
133605481024323584	6	133605481766715396	133605452461113344	8eed66e4-2790-3e03-8d0f-c9c9df718b56	text	地図の等高線、ダークモードだとほとんど見えないです。色を調整してもいいですか？	2026-12-02 16:55:29.014+00
133605481024323584	7	133605481766715397	133605448086454272	d4acef50-59ee-3a82-9d53-e01a412619b0	text	お願いします。屋外でも読めるように、コントラストは高めで。	2026-12-02 17:00:29.014+00
133605481024323584	8	133605481766715398	133605452461113344	92088ce7-145c-3f1c-a648-362ec09f1fc4	text	了解です。明日、晴れたら屋上で確認してみます。	2026-12-02 17:10:29.014+00
133605481024323584	9	133605481766715399	133605455162245120	fe94df54-6c5e-3feb-9b66-97c56da12d48	text	Please check the trail colors for color blindness too. Red and green are next to each other.	2026-12-02 17:16:29.014+00
133605481024323584	10	133605481766715400	133605452461113344	99075d0c-d412-3259-9332-23ebe93d843e	text	Good point. I'll make the difficult trails dashed.	2026-12-02 17:18:29.014+00
133605481024323584	11	133605481766715401	133605448086454272	f42dfb32-5394-3f05-95b6-8f7c70d7cf5f	text	How we review code: keep pull requests small, get one approval, and merge only when the build is green.	2026-12-04 17:30:29.014+00
133605481024323584	12	133605481766715402	133605450775003136	04756e21-7d64-3d9d-a10c-6be582a85892	text	Can we add "reply within one working day"?	2026-12-04 17:33:29.014+00
133605481024323584	13	133605481766715403	133605448086454272	a1ea5115-79d0-3952-a5b2-bd66ae52f77a	text	Yes. If you can't, say so and pass it on.	2026-12-04 17:41:29.014+00
133605481024323584	14	133605481766715404	133605455162245120	f07564ee-16c3-3d5e-8236-4af70dedbd83	text	The trail search takes two seconds in staging. This is the slow query:\n```sql\nSELECT id, name FROM trails\nWHERE region_id = 46\nORDER BY rating DESC\nLIMIT 20;\n```	2026-12-06 16:21:29.014+00
133605481024323584	15	133605481955459072	133605450775003136	24bb6551-a433-369f-83df-56752f931d3b	text	Is there an index on `region_id`?	2026-12-06 16:30:29.014+00
133605481024323584	16	133605481955459073	133605455162245120	b9435229-e468-3a95-be4c-6ea6ee9785d5	text	No, it's a sequential scan over 900,000 rows.	2026-12-06 16:35:29.014+00
133605481024323584	17	133605481955459074	133605450775003136	e7a2a3d2-99e9-36c2-97eb-5fe2dc14d827	text	Try this:\n```sql\nCREATE INDEX CONCURRENTLY trails_by_region\n  ON trails (region_id, rating DESC);\n```	2026-12-06 16:45:29.014+00
133605481024323584	18	133605481955459075	133605455162245120	a2b02aee-37b7-3d07-b754-3211aa0bf974	text	Down to 4 ms. Thanks!	2026-12-06 16:51:29.014+00
133605481024323584	19	133605481955459076	133605448086454272	a8937499-3c96-3584-9274-2b6adc8005ba	text	来週の火曜日、データベースのメンテナンスをします。停止は10分ほどの予定です。	2026-12-08 16:56:29.014+00
133605481024323584	20	133605481955459077	133605450775003136	90ac3963-6bb1-3670-9bec-ef53c7146629	text	In English: database maintenance next Tuesday, about ten minutes of downtime.	2026-12-08 17:03:29.014+00
133605481024323584	21	133605481955459078	133605452461113344	f12b45fc-5552-3e0e-812e-987ffb57202d	text	アプリ内のお知らせは私が用意します。	2026-12-08 17:06:29.014+00
133605481024323584	22	133605481955459079	133605455162245120	ec9309ac-9f93-356a-b301-e3d0eb348ef8	text	I'll test restoring the backup the day before.	2026-12-08 17:14:29.014+00
133605481024323584	23	133605481955459080	133605455162245120	118c8d22-5805-3217-aa2f-bb4bb79c0c89	text	Battery report from my hike: six hours of GPS tracking used 58%. That's too much.	2026-12-10 17:24:29.014+00
133605481024323584	24	133605481955459081	133605450775003136	b26db387-8e72-3606-b2e4-31f9683c24d5	text	How often do we read the location?	2026-12-10 17:33:29.014+00
133605481024323584	25	133605481955459082	133605455162245120	8e4fe948-7a20-371c-b1d3-886014c158b8	text	Every second, even when you stop for lunch.	2026-12-10 17:38:29.014+00
133605481024323584	26	133605481955459083	133605448086454272	7a1cb85e-5b53-3adf-939c-dbb58025428e	text	止まっている間は30秒おきで十分だと思います。加速度センサーで判定できませんか？	2026-12-10 17:48:29.014+00
133605481024323584	27	133605481955459084	133605455162245120	2e65cf16-bad4-31ee-9363-35d274057606	text	I think so. I'll try it on a branch.	2026-12-10 17:54:29.014+00
133605481024323584	28	133605481955459085	133605452461113344	dbc0486b-e369-3458-8726-2bda47157e98	text	「やくしま」で検索しても「屋久島」が出てこない、という問い合わせが来ています。	2026-12-12 16:29:29.014+00
133605481024323584	29	133605482186145792	133605448086454272	79cf2b29-8753-3d71-967e-1dbe309c3106	text	読みがなのデータはあるので、検索対象に追加すれば直るはずです。	2026-12-12 16:36:29.014+00
133605481024323584	30	133605482186145793	133605450775003136	402b94e6-faef-3efd-a8cc-cabd3beec4cb	text	Should romaji work too? I always type "yakushima".	2026-12-12 16:39:29.014+00
133605481024323584	31	133605482186145794	133605448086454272	5da28f1d-a8b3-3b12-a1e7-b52962fa32fc	text	Yes, let's support kanji, kana and romaji.	2026-12-12 16:47:29.014+00
133605481024323584	32	133605482186145795	133605452461113344	3a8ae140-8401-3d42-8cec-cc70ec6fb601	text	ステージングで確認しました。3通りともヒットします！	2026-12-12 16:51:29.014+00
133605481024323584	33	133605482186145796	133605450775003136	743d4534-a30d-3b8f-863d-4f365a1b37dc	text	Reminder: the TLS certificate for the tile server expires in two weeks.	2026-12-14 17:04:29.014+00
133605481024323584	34	133605482186145797	133605455162245120	58bdf547-423a-39db-adcc-856822e42a4a	text	Isn't it renewed automatically?	2026-12-14 17:09:29.014+00
133605481024323584	35	133605482186145798	133605450775003136	ca882747-f24d-39c3-8682-199c6617437b	text	It was, until we closed port 80 in the firewall 😅	2026-12-14 17:19:29.014+00
133605481024323584	36	133605482186145799	133605455162245120	b7364983-5eba-35df-a125-4adff567e46a	text	I'll move it to the DNS challenge and add an alert.	2026-12-14 17:25:29.014+00
133605481024323584	37	133605482186145800	133605448086454272	b704e264-b2d3-3a38-9600-cc6cde119541	text	Incident summary: photo uploads failed for 25 minutes because the disk was full. No data was lost.\n\n- **Cause:** temporary files were never deleted\n- **Fix:** an hourly cleanup job\n- **Next:** an alert at 80% disk usage	2026-12-16 17:32:29.014+00
133605481024323584	38	133605482186145801	133605452461113344	c2333e78-4590-378d-9e75-a9064be87ce7	text	問い合わせは3件でした。すべて返信済みです。	2026-12-16 17:39:29.014+00
133605481024323584	39	133605482186145802	133605450775003136	545bf34b-465d-3db2-a377-961083351acc	text	Thanks for handling it so quickly, both of you.	2026-12-16 17:42:29.014+00
133605481024323584	40	133605482186145803	133605455162245120	0355be45-888d-30fe-b8e2-097d8a5a953a	text	`SyncQueueTest` failed again and passed on the second run. I'd like to fix it properly.	2026-12-18 16:23:29.014+00
133605481024323584	41	133605482421026816	133605450775003136	c19349fa-ece9-3b22-b7cc-8b4675388f79	text	It sleeps for 100 ms and hopes that the upload is done. My fault.	2026-12-18 16:27:29.014+00
133605481024323584	42	133605482421026817	133605455162245120	f9697ff8-220b-349a-996f-7ccf3990aa75	text	I replaced the sleep with a fake clock:\n```kotlin\nclock.advanceBy(30.seconds)\nqueue.runPending()\nassertEquals(0, queue.size)\n```	2026-12-18 16:36:29.014+00
133605481024323584	43	133605482421026818	133605455162245120	bc211d65-15e2-3e90-9b3a-3600810a4900	text	500 runs, no failures. The flaky test is fixed.	2026-12-18 16:41:29.014+00
133605481024323584	44	133605482421026819	133605452461113344	69bd2137-a42b-3af9-afad-4f5476c491c3	text	文字サイズを最大にすると、設定画面のボタンがはみ出します。	2026-12-20 16:51:29.014+00
133605481024323584	45	133605482421026820	133605448086454272	125176ef-7f9f-3635-949d-cf2815bf11af	text	アクセシビリティの問題なので、リリース前に直しましょう。	2026-12-20 16:57:29.014+00
133605481024323584	46	133605482421026821	133605452461113344	6af0b45e-c99a-38c6-aa6a-2c5c92c3ac23	text	折り返すように修正しました。レビューをお願いします。	2026-12-20 16:59:29.014+00
133605481024323584	47	133605482421026822	133605450775003136	c931d307-f51c-3b89-84cf-161190506364	text	Approved. I also tried it with the screen reader, and the labels are fine.	2026-12-20 17:06:29.014+00
133605481024323584	48	133605482421026823	133605450775003136	62920246-d25d-38ee-a43f-199a8a846d47	text	Should we cache the weather forecast? We're close to the provider's rate limit on weekends.	2026-12-22 17:19:29.014+00
133605481024323584	49	133605482421026824	133605455162245120	f6efebae-2489-33f8-9a1b-2582f87fa8e5	text	Fifteen minutes per mountain would remove most of the requests.	2026-12-22 17:27:29.014+00
133605481024323584	50	133605482421026825	133605448086454272	eacfc0db-6354-325e-9c20-a4457cb6d757	text	警報だけはキャッシュしないでください。安全に関わるので。	2026-12-22 17:31:29.014+00
133605481024323584	51	133605482421026826	133605450775003136	15d82664-aa48-3886-91df-efe99f77e2d5	text	Of course. Forecasts are cached, warnings are always live.	2026-12-22 17:40:29.014+00
133605481024323584	52	133605482421026827	133605455162245120	ca5d9775-106e-3d6f-ba53-f33b4240d850	text	Second battery test, same trail: 31% in six hours, down from 58%.	2026-12-24 17:47:29.014+00
133605481024323584	53	133605482421026828	133605448086454272	bf225aab-fc0c-3662-8d48-0ed7713acf90	text	すごい！これなら日帰り登山には十分ですね。	2026-12-24 17:57:29.014+00
133605481024323584	54	133605482421026829	133605452461113344	7b529e0a-8c5e-3a79-bde2-f494b9d95222	text	Can I mention that in the release notes?	2026-12-24 18:03:29.014+00
133605481024323584	55	133605482421026830	133605455162245120	f047ff35-96ea-3066-b874-7796ad7bf063	text	Sure, but say "up to". It was a warm day.	2026-12-24 18:05:29.014+00
133605481024323584	56	133605482421026831	133605448086454272	4acffca7-a119-3027-b8cb-8b7e49c33223	text	The crash rate went up on Android 12. The stack trace shows a `NullPointerException` in the GPX import.	2026-12-26 16:45:29.014+00
133605481024323584	57	133605482546855936	133605450775003136	a9630013-0694-3ea2-8166-bad91f44fcdb	text	It happens when a track has no elevation data. Some watches leave it out.	2026-12-26 16:48:29.014+00
133605481024323584	58	133605482546855937	133605452461113344	af31dfe7-8f91-3741-b07b-ebe7f9a9bd52	text	再現できるファイルを持っています。テストに追加しておきますね。	2026-12-26 16:56:29.014+00
133605481024323584	59	133605482546855938	133605450775003136	25966420-6e0c-30e9-b989-2e6a4904548f	text	Fixed. We now look up the elevation from the map.	2026-12-26 17:00:29.014+00
133605481024323584	60	133605482546855939	133605452461113344	9231daf1-b2e7-3e30-adeb-bb63412fcecc	text	登山届の画面、入力項目を12個から6個に減らしました。	2026-12-28 17:13:29.014+00
133605481024323584	61	133605482546855940	133605455162245120	7536227c-f473-3ba2-9e66-395345517f0d	text	Much easier. Does it remember the emergency contact?	2026-12-28 17:18:29.014+00
133605481024323584	62	133605482546855941	133605452461113344	e3e62066-1e68-3827-8864-8540f57be488	text	Yes, from the second time on.	2026-12-28 17:28:29.014+00
133605481024323584	63	133605482546855942	133605448086454272	e235ec76-3bd3-39be-87f5-4fc6ef1c6828	text	提出前の確認画面だけは残しておいてください。	2026-12-28 17:34:29.014+00
133605481024323584	64	133605482546855943	133605450775003136	24a9e3c8-0654-35bb-a7f5-4e52a88d517a	text	Rollback steps, in case we need them at launch:\n```sh\nkubectl rollout undo deployment/api\nkubectl rollout status deployment/api\n```	2026-12-30 17:41:29.014+00
133605481024323584	65	133605482546855944	133605455162245120	ead5c055-6476-3919-9659-c96ae780494d	text	I tried it in staging. It takes about 40 seconds.	2026-12-30 17:48:29.014+00
133605481024323584	66	133605482546855945	133605448086454272	658d302b-9ca1-3c97-afa0-f5558b981e7a	text	Does the old version still work after the database migration?	2026-12-30 17:51:29.014+00
133605481024323584	67	133605482546855946	133605450775003136	9209f7e0-9b10-3234-b47f-687bcd9fd3ec	text	Yes, the migration only adds columns.	2026-12-30 17:59:29.014+00
133605481024323584	68	133605482546855947	133605455162245120	6b1caa84-c77d-3414-821f-6bf1b2046b47	text	Load test results: 2,000 requests per second with a p99 latency of 180 ms.	2027-01-01 16:39:29.014+00
133605481024323584	69	133605482546855948	133605448086454272	a8c8ce7e-30bc-37d7-b253-63fc41d997da	text	連休のピークの3倍ですね。十分だと思います。	2027-01-01 16:48:29.014+00
133605481024323584	70	133605482546855949	133605450775003136	8baec1c3-9bef-3e74-baef-ae40b440f057	text	What's the bottleneck after that?	2027-01-01 16:53:29.014+00
133605481024323584	71	133605482546855950	133605455162245120	dcb3e55c-43f9-3f16-925d-46601183def3	text	The database connection pool. We can raise the limit if we have to.	2027-01-01 17:03:29.014+00
133605481024323584	72	133605482546855951	133605448086454272	415d0264-7c85-3a21-9930-47ff933ca5d5	text	Code freeze for 2.0 starts today. Only bug fixes from now on, please.	2027-01-03 17:07:29.014+00
133605481024323584	73	133605482546855952	133605452461113344	a2a03570-a833-3921-befd-49ca93d3a477	text	翻訳の修正は入れてもいいですか？	2027-01-03 17:09:29.014+00
133605481024323584	74	133605482546855953	133605448086454272	7f897bd5-cf11-3781-a52c-c7bcecc1a6bf	text	はい、文言だけなら大丈夫です。	2027-01-03 17:16:29.014+00
133605481024323584	75	133605482546855954	133605450775003136	3738a4ba-8bcb-3336-8222-23586d64e3eb	text	I'm on call for launch week. Mei is my backup.	2027-01-03 17:19:29.014+00
133605481024323584	76	133605523479068672	133605520010379264	89200fa3-47a0-347f-8584-13801c896fb4	text	Hello, I am new here. はじめまして	2027-01-04 16:20:39.068+00
133605490969018368	1	133605491401031680	133605482932731904	6a9f3794-e7dd-3145-bc84-1e47348cbbfe	text	✅ Build 1200 passed on `main`: 640 tests in 3 min 0 s.	2026-11-30 16:20:31.42+00
133605490969018368	2	133605491451363328	133605482932731904	e6fe8c26-7f75-3f93-ae95-b56843f974e1	text	✅ Build 1201 passed on `offline-maps`: 640 tests in 4 min 37 s.	2026-11-30 17:43:31.42+00
133605490969018368	3	133605491451363329	133605482932731904	c388452f-962d-3f44-863d-d4fbc69acc45	text	✅ Build 1202 passed on `main`: 641 tests in 5 min 14 s.	2026-11-30 19:06:31.42+00
133605490969018368	4	133605491451363330	133605482932731904	da286786-a149-3ae2-bb0d-c91f832d756e	text	✅ Build 1203 passed on `trail-search`: 641 tests in 3 min 51 s.	2026-11-30 20:29:31.42+00
133605490969018368	5	133605491451363331	133605482932731904	6ac87db6-aa28-33e9-b458-ef0b8cf982b1	text	✅ Build 1204 passed on `dark-mode`: 642 tests in 4 min 28 s.	2026-11-30 21:12:31.42+00
133605490969018368	6	133605491451363332	133605482932731904	76e3e775-a308-3f82-83d1-12cf64945258	text	🚀 Deployed `2.0.0-dev.1` to staging.	2026-11-30 21:22:31.42+00
133605490969018368	7	133605491451363333	133605482932731904	5fcf051a-a341-361b-884f-37d495537472	text	✅ Build 1205 passed on `main`: 642 tests in 5 min 5 s.	2026-12-01 16:45:31.42+00
133605490969018368	8	133605491451363334	133605482932731904	a53e4cf9-d814-374e-8938-9121b5a640bd	text	✅ Build 1206 passed on `gps-battery`: 643 tests in 3 min 42 s.	2026-12-01 18:08:31.42+00
133605490969018368	9	133605491451363335	133605482932731904	6386e413-4446-3098-901f-3ff2f2182328	text	✅ Build 1207 passed on `main`: 643 tests in 4 min 19 s.	2026-12-01 18:51:31.42+00
133605490969018368	10	133605491451363336	133605482932731904	302790a1-a6a7-3dca-87d9-5254e1771d7d	text	✅ Build 1208 passed on `offline-maps`: 644 tests in 5 min 56 s.	2026-12-01 20:14:31.42+00
133605490969018368	11	133605491451363337	133605482932731904	f64f0734-5956-33d5-8872-ce67b05f623c	text	✅ Build 1209 passed on `main`: 644 tests in 3 min 33 s.	2026-12-01 21:37:31.42+00
133605490969018368	12	133605491451363338	133605482932731904	29e5e0e5-37f6-3316-b456-3b86a6851d79	text	🚀 Deployed `2.0.0-dev.2` to staging.	2026-12-01 21:47:31.42+00
133605490969018368	13	133605491451363339	133605482932731904	2d22edb1-0180-3056-bae6-59050d7bd8dc	text	✅ Build 1210 passed on `trail-search`: 645 tests in 4 min 10 s.	2026-12-02 16:30:31.42+00
133605490969018368	14	133605491451363340	133605482932731904	a0dfa406-cd8b-3c96-ac65-ac4bc4f239f5	text	❌ Build 1211 failed on `dark-mode`: 1 failure in `TileCacheTest`.	2026-12-02 17:53:31.42+00
133605490969018368	15	133605491451363341	133605450775003136	8374c7d0-a690-310b-9025-1fc61135513f	text	That's my change. Fixing it now.	2026-12-02 17:57:31.42+00
133605490969018368	16	133605491451363342	133605482932731904	b7027bc3-5757-3795-9154-45bb7d7382d3	text	✅ Build 1212 passed on `main`: 646 tests in 3 min 24 s.	2026-12-02 19:16:31.42+00
133605490969018368	17	133605491451363343	133605482932731904	12f43318-af99-3da7-b705-e46afe3616d3	text	✅ Build 1213 passed on `gps-battery`: 646 tests in 4 min 1 s.	2026-12-02 19:59:31.42+00
133605490969018368	18	133605491451363344	133605482932731904	bb07d82e-e16f-37bd-83ce-6d52913d9e59	text	✅ Build 1214 passed on `main`: 647 tests in 5 min 38 s.	2026-12-02 21:22:31.42+00
133605490969018368	19	133605491451363345	133605482932731904	90ff47ef-0f2b-3a1d-abc6-21ea9de9b917	text	🚀 Deployed `2.0.0-dev.3` to staging.	2026-12-02 21:32:31.42+00
133605490969018368	20	133605491451363346	133605482932731904	e59e9675-682b-31fd-a0e1-23c6196c219d	text	✅ Build 1215 passed on `offline-maps`: 647 tests in 3 min 15 s.	2026-12-03 16:55:31.42+00
133605490969018368	21	133605491451363347	133605482932731904	0aa5c6b3-850e-342d-aa6d-0afa033d9b91	text	✅ Build 1216 passed on `main`: 648 tests in 4 min 52 s.	2026-12-03 17:38:31.42+00
133605490969018368	22	133605491451363348	133605482932731904	e2bcff8a-26d4-3e74-b564-ba99d88c6d66	text	✅ Build 1217 passed on `trail-search`: 648 tests in 5 min 29 s.	2026-12-03 19:01:31.42+00
133605490969018368	23	133605491451363349	133605482932731904	f4403a82-42d5-3c80-a211-b16e6ce9ad52	text	✅ Build 1218 passed on `dark-mode`: 649 tests in 3 min 6 s.	2026-12-03 20:24:31.42+00
133605490969018368	24	133605491451363350	133605482932731904	d06b3bba-f4eb-3c37-9532-e9672a6293fc	text	✅ Build 1219 passed on `main`: 649 tests in 4 min 43 s.	2026-12-03 21:07:31.42+00
133605490969018368	25	133605491451363351	133605482932731904	972c51a8-7f1f-3630-8feb-06bb29410832	text	🚀 Deployed `2.0.0-dev.4` to staging.	2026-12-03 21:17:31.42+00
133605490969018368	26	133605491451363352	133605482932731904	b9dfa361-9da4-3646-a6cb-18d2add4058d	text	✅ Build 1220 passed on `gps-battery`: 650 tests in 5 min 20 s.	2026-12-04 16:40:31.42+00
133605490969018368	27	133605491451363353	133605482932731904	a6273ad3-109f-35ba-8435-a9105a173151	text	✅ Build 1221 passed on `main`: 650 tests in 3 min 57 s.	2026-12-04 18:03:31.42+00
133605490969018368	28	133605491451363354	133605482932731904	0b067158-5867-3b45-9e1f-21793a3384b9	text	✅ Build 1222 passed on `offline-maps`: 651 tests in 4 min 34 s.	2026-12-04 18:46:31.42+00
133605490969018368	29	133605491451363355	133605482932731904	5314940c-5da8-3be5-b27c-aa5f278c0d47	text	✅ Build 1223 passed on `main`: 651 tests in 5 min 11 s.	2026-12-04 20:09:31.42+00
133605490969018368	30	133605491451363356	133605482932731904	b3df6333-bb67-30ea-b0fd-11f92ee7d84c	text	✅ Build 1224 passed on `trail-search`: 652 tests in 3 min 48 s.	2026-12-04 21:32:31.42+00
133605490969018368	31	133605491451363357	133605482932731904	1692dc2b-370d-372e-8163-74c6cc7963f0	text	🚀 Deployed `2.0.0-dev.5` to staging.	2026-12-04 21:42:31.42+00
133605490969018368	32	133605491451363358	133605482932731904	0b588613-2a04-3c6a-8f4a-89186f2dd874	text	✅ Build 1225 passed on `dark-mode`: 652 tests in 4 min 25 s.	2026-12-05 16:25:31.42+00
133605490969018368	33	133605491451363359	133605482932731904	4a4deb8e-1887-3c00-aed9-b98d78e9898b	text	✅ Build 1226 passed on `main`: 653 tests in 5 min 2 s.	2026-12-05 17:48:31.42+00
133605490969018368	34	133605491451363360	133605482932731904	470a53fe-8e35-3074-9fca-63ac900a6db4	text	✅ Build 1227 passed on `gps-battery`: 653 tests in 3 min 39 s.	2026-12-05 19:11:31.42+00
133605490969018368	35	133605491451363361	133605482932731904	d2a699f9-89c5-3f42-940b-b71e0a58a272	text	✅ Build 1228 passed on `main`: 654 tests in 4 min 16 s.	2026-12-05 19:54:31.42+00
133605490969018368	36	133605491451363362	133605482932731904	90fd34b3-0e77-3855-bd67-14a41b540c0b	text	✅ Build 1229 passed on `offline-maps`: 654 tests in 5 min 53 s.	2026-12-05 21:17:31.42+00
133605490969018368	37	133605491451363363	133605482932731904	2302eb64-f247-34b7-ad22-848cff732099	text	🚀 Deployed `2.0.0-dev.6` to staging.	2026-12-05 21:27:31.42+00
133605490969018368	38	133605491451363364	133605482932731904	fef9ea3e-c425-38ba-ac21-24b87a2e87d0	text	✅ Build 1230 passed on `main`: 655 tests in 3 min 30 s.	2026-12-06 16:50:31.42+00
133605490969018368	39	133605491451363365	133605482932731904	7ad28935-4419-3329-b733-b7f70180eb92	text	✅ Build 1231 passed on `trail-search`: 655 tests in 4 min 7 s.	2026-12-06 17:33:31.42+00
133605490969018368	40	133605491451363366	133605482932731904	d2847b33-7e02-3da0-b4c5-ced6c131e2d3	text	✅ Build 1232 passed on `dark-mode`: 656 tests in 5 min 44 s.	2026-12-06 18:56:31.42+00
133605490969018368	41	133605491451363367	133605482932731904	e98e634b-a31a-3585-a047-414be8476e6b	text	✅ Build 1233 passed on `main`: 656 tests in 3 min 21 s.	2026-12-06 20:19:31.42+00
133605490969018368	42	133605491451363368	133605482932731904	fad62a8f-71e8-36f4-954e-fb17abaffcbd	text	❌ Build 1234 failed on `gps-battery`: 1 failure in `GpxImportTest`.	2026-12-06 21:02:31.42+00
133605490969018368	43	133605491451363369	133605452461113344	cec0063c-596d-3416-92ed-d73077a86b8f	text	すみません、私の変更が原因です。すぐ直します。	2026-12-06 21:06:31.42+00
133605490969018368	44	133605491451363370	133605482932731904	e496bd4c-fb01-3937-b233-44169121cbe6	text	🚀 Deployed `2.0.0-dev.7` to staging.	2026-12-06 21:12:31.42+00
133605490969018368	45	133605491451363371	133605482932731904	10af1c34-6aa7-35dc-839f-eafaa568110e	text	✅ Build 1235 passed on `main`: 657 tests in 5 min 35 s.	2026-12-07 16:35:31.42+00
133605490969018368	46	133605491451363372	133605482932731904	9b8029b0-4b30-36a3-a7b7-8a6df2232a3e	text	✅ Build 1236 passed on `offline-maps`: 658 tests in 3 min 12 s.	2026-12-07 17:58:31.42+00
133605490969018368	47	133605491451363373	133605482932731904	e2bd2a20-b59e-3f8a-9816-f07fcc9f20e7	text	✅ Build 1237 passed on `main`: 658 tests in 4 min 49 s.	2026-12-07 18:41:31.42+00
133605490969018368	48	133605491451363374	133605482932731904	b0ce4d3d-0dec-3fbc-b521-93366023f8d8	text	✅ Build 1238 passed on `trail-search`: 659 tests in 5 min 26 s.	2026-12-07 20:04:31.42+00
133605490969018368	49	133605491451363375	133605482932731904	491b028b-6190-313e-a114-e4b81a96d0cd	text	✅ Build 1239 passed on `dark-mode`: 659 tests in 3 min 3 s.	2026-12-07 21:27:31.42+00
133605490969018368	50	133605491451363376	133605482932731904	708800e6-b3ba-3af8-93b2-577cd955906f	text	🚀 Deployed `2.0.0-dev.8` to staging.	2026-12-07 21:37:31.42+00
133605490969018368	51	133605491451363377	133605482932731904	693325be-d42e-3edd-9785-984763a8b407	text	✅ Build 1240 passed on `main`: 660 tests in 4 min 40 s.	2026-12-08 16:20:31.42+00
133605490969018368	52	133605491451363378	133605482932731904	3d170148-3372-321e-930a-371a45ea7f5b	text	✅ Build 1241 passed on `gps-battery`: 660 tests in 5 min 17 s.	2026-12-08 17:43:31.42+00
133605490969018368	53	133605491451363379	133605482932731904	c1b9a043-0308-33ce-a9c6-e6c83c07e5d5	text	✅ Build 1242 passed on `main`: 661 tests in 3 min 54 s.	2026-12-08 19:06:31.42+00
133605490969018368	54	133605491451363380	133605482932731904	8eaad3b5-62df-3480-b319-ecd61a7dd986	text	✅ Build 1243 passed on `offline-maps`: 661 tests in 4 min 31 s.	2026-12-08 20:29:31.42+00
133605490969018368	55	133605491451363381	133605482932731904	375302f9-68fe-3104-9eaa-fc214a9e612b	text	✅ Build 1244 passed on `main`: 662 tests in 5 min 8 s.	2026-12-08 21:12:31.42+00
133605490969018368	56	133605491451363382	133605482932731904	299b988a-fb17-3130-9c85-0680cd09cbf4	text	🚀 Deployed `2.0.0-dev.9` to staging.	2026-12-08 21:22:31.42+00
133605490969018368	57	133605491451363383	133605482932731904	e6795995-c544-3fc5-83d6-1608a2fe0913	text	✅ Build 1245 passed on `trail-search`: 662 tests in 3 min 45 s.	2026-12-09 16:45:31.42+00
133605490969018368	58	133605491451363384	133605482932731904	dbecdbd6-64d8-3571-ad67-da9ea355d360	text	✅ Build 1246 passed on `dark-mode`: 663 tests in 4 min 22 s.	2026-12-09 18:08:31.42+00
133605490969018368	59	133605491451363385	133605482932731904	313c3fff-3ec3-31d8-b466-5bebcb74281c	text	✅ Build 1247 passed on `main`: 663 tests in 5 min 59 s.	2026-12-09 18:51:31.42+00
133605490969018368	60	133605491451363386	133605482932731904	45de47eb-e1c5-36d9-94db-094c321126fc	text	✅ Build 1248 passed on `gps-battery`: 664 tests in 3 min 36 s.	2026-12-09 20:14:31.42+00
133605490969018368	61	133605491451363387	133605482932731904	014505ab-813b-3876-a4f3-250686a325c5	text	✅ Build 1249 passed on `main`: 664 tests in 4 min 13 s.	2026-12-09 21:37:31.42+00
133605490969018368	62	133605491451363388	133605482932731904	7496a9c9-7b9c-378e-b3e5-5354d75ca587	text	🚀 Deployed `2.0.0-dev.10` to staging.	2026-12-09 21:47:31.42+00
133605490969018368	63	133605491451363389	133605482932731904	728b86ca-76c9-3857-a55d-e929abd45d82	text	✅ Build 1250 passed on `offline-maps`: 665 tests in 5 min 50 s.	2026-12-10 16:30:31.42+00
133605490969018368	64	133605491451363390	133605482932731904	226fb808-eb9c-3d90-9cd0-b019535ea4da	text	✅ Build 1251 passed on `main`: 665 tests in 3 min 27 s.	2026-12-10 17:53:31.42+00
133605490969018368	65	133605491451363391	133605482932731904	867f9786-b170-3b7f-8ece-a886463149e1	text	✅ Build 1252 passed on `trail-search`: 666 tests in 4 min 4 s.	2026-12-10 19:16:31.42+00
133605490969018368	66	133605491451363392	133605482932731904	1797327a-713c-3c42-b942-cf7cc1f66b9c	text	✅ Build 1253 passed on `dark-mode`: 666 tests in 5 min 41 s.	2026-12-10 19:59:31.42+00
133605490969018368	67	133605491451363393	133605482932731904	5e4f3f8c-ef79-3da7-b1b1-12712ecd74c6	text	✅ Build 1254 passed on `main`: 667 tests in 3 min 18 s.	2026-12-10 21:22:31.42+00
133605490969018368	68	133605491451363394	133605482932731904	ef9f30c5-5755-3fdc-a9ff-f490ad994bf5	text	🚀 Deployed `2.0.0-dev.11` to staging.	2026-12-10 21:32:31.42+00
133605490969018368	69	133605491451363395	133605482932731904	f6e62f11-ad22-38c2-bb58-e6948831b892	text	✅ Build 1255 passed on `gps-battery`: 667 tests in 4 min 55 s.	2026-12-11 16:55:31.42+00
133605490969018368	70	133605491451363396	133605482932731904	59f97105-0565-3389-bc87-a8adc06a374c	text	✅ Build 1256 passed on `main`: 668 tests in 5 min 32 s.	2026-12-11 17:38:31.42+00
133605490969018368	71	133605491451363397	133605482932731904	0bfd7fc9-5b21-3c7b-b18d-87f0813568a5	text	❌ Build 1257 failed on `offline-maps`: 1 failure in `SyncQueueTest`.	2026-12-11 19:01:31.42+00
133605490969018368	72	133605491451363398	133605455162245120	1cb220c5-c15c-3cac-9afb-c0e6e33fd8b9	text	I can reproduce it locally. A fix is on the way.	2026-12-11 19:05:31.42+00
133605490969018368	73	133605491451363399	133605482932731904	7db7b26c-b00a-3ce4-bde9-e883ac8f765a	text	✅ Build 1258 passed on `main`: 669 tests in 4 min 46 s.	2026-12-11 20:24:31.42+00
133605490969018368	74	133605491451363400	133605482932731904	1770394a-5909-3af4-8292-bb98cef0c4ae	text	✅ Build 1259 passed on `trail-search`: 669 tests in 5 min 23 s.	2026-12-11 21:07:31.42+00
133605490969018368	75	133605491451363401	133605482932731904	902a2d2f-ffe9-35cd-9e4b-5e3ff55abbf8	text	🚀 Deployed `2.0.0-dev.12` to staging.	2026-12-11 21:17:31.42+00
133605490969018368	76	133605491451363402	133605482932731904	218e7a55-35d8-3d3a-8bed-60bc752fcb84	text	✅ Build 1260 passed on `dark-mode`: 670 tests in 3 min 0 s.	2026-12-12 16:40:31.42+00
133605490969018368	77	133605491451363403	133605482932731904	bac50b59-f803-34f7-940a-444bd8c4683f	text	✅ Build 1261 passed on `main`: 670 tests in 4 min 37 s.	2026-12-12 18:03:31.42+00
133605490969018368	78	133605491451363404	133605482932731904	ba4dba87-c786-3919-a629-1e11c84fb100	text	✅ Build 1262 passed on `gps-battery`: 671 tests in 5 min 14 s.	2026-12-12 18:46:31.42+00
133605490969018368	79	133605491451363405	133605482932731904	9af06454-b436-35a3-baf2-72920be247fb	text	✅ Build 1263 passed on `main`: 671 tests in 3 min 51 s.	2026-12-12 20:09:31.42+00
133605490969018368	80	133605491451363406	133605482932731904	52ace646-75b6-3bd5-b31c-c21eae7c067f	text	✅ Build 1264 passed on `offline-maps`: 672 tests in 4 min 28 s.	2026-12-12 21:32:31.42+00
133605490969018368	81	133605491451363407	133605482932731904	8f2e331c-b7ef-3b5e-be26-e3c78852a15a	text	🚀 Deployed `2.0.0-dev.13` to staging.	2026-12-12 21:42:31.42+00
133605490969018368	82	133605491451363408	133605482932731904	9b8dcb72-319e-3e8a-a110-ba3ff7919d08	text	✅ Build 1265 passed on `main`: 672 tests in 5 min 5 s.	2026-12-13 16:25:31.42+00
133605490969018368	83	133605491451363409	133605482932731904	f1ee0d2c-a752-3b70-aff7-43eaa2bc1eb3	text	✅ Build 1266 passed on `trail-search`: 673 tests in 3 min 42 s.	2026-12-13 17:48:31.42+00
133605490969018368	84	133605491451363410	133605482932731904	849be1f8-a6d0-3f77-8c5a-8922c0a2565d	text	✅ Build 1267 passed on `dark-mode`: 673 tests in 4 min 19 s.	2026-12-13 19:11:31.42+00
133605490969018368	85	133605491451363411	133605482932731904	ee96b87f-ce19-3da1-b90a-9bc0fc9ac71e	text	✅ Build 1268 passed on `main`: 674 tests in 5 min 56 s.	2026-12-13 19:54:31.42+00
133605490969018368	86	133605491451363412	133605482932731904	ad8da94d-45ff-3f20-9659-f96c5ef0e0f0	text	✅ Build 1269 passed on `gps-battery`: 674 tests in 3 min 33 s.	2026-12-13 21:17:31.42+00
133605490969018368	87	133605491451363413	133605482932731904	295a9235-8979-3808-b308-2e669d6462ca	text	🚀 Deployed `2.0.0-dev.14` to staging.	2026-12-13 21:27:31.42+00
133605490969018368	88	133605491451363414	133605482932731904	2e729f97-81e9-340a-a056-63ce896d4e23	text	✅ Build 1270 passed on `main`: 675 tests in 4 min 10 s.	2026-12-14 16:50:31.42+00
133605490969018368	89	133605491451363415	133605482932731904	6be94bfe-65d3-3531-8f71-6240d420b2c4	text	✅ Build 1271 passed on `offline-maps`: 675 tests in 5 min 47 s.	2026-12-14 17:33:31.42+00
133605490969018368	90	133605491451363416	133605482932731904	b8a07f1c-adc9-35d3-a439-ba8d0154aafa	text	✅ Build 1272 passed on `main`: 676 tests in 3 min 24 s.	2026-12-14 18:56:31.42+00
133605490969018368	91	133605491451363417	133605482932731904	dd3a9bdf-8863-3733-bc48-57dfc7588736	text	✅ Build 1273 passed on `trail-search`: 676 tests in 4 min 1 s.	2026-12-14 20:19:31.42+00
133605490969018368	92	133605491451363418	133605482932731904	77f965c3-8e31-3a00-8308-0073af8ff55b	text	✅ Build 1274 passed on `dark-mode`: 677 tests in 5 min 38 s.	2026-12-14 21:02:31.42+00
133605490969018368	93	133605491451363419	133605482932731904	e91d495d-bc50-3749-8ab8-143bbf419144	text	🚀 Deployed `2.0.0-dev.15` to staging.	2026-12-14 21:12:31.42+00
133605490969018368	94	133605491451363420	133605482932731904	d677045b-3170-3e80-930e-9c396dc555fd	text	✅ Build 1275 passed on `main`: 677 tests in 3 min 15 s.	2026-12-15 16:35:31.42+00
133605490969018368	95	133605491451363421	133605482932731904	84078629-7413-3acf-a994-141316bffbfd	text	✅ Build 1276 passed on `gps-battery`: 678 tests in 4 min 52 s.	2026-12-15 17:58:31.42+00
133605490969018368	96	133605491451363422	133605482932731904	f7e6f6a8-d4f1-3f43-a625-067a4518b305	text	✅ Build 1277 passed on `main`: 678 tests in 5 min 29 s.	2026-12-15 18:41:31.42+00
133605490969018368	97	133605491451363423	133605482932731904	e3ca042e-a0c5-31c3-a8d7-3b96149c6f70	text	✅ Build 1278 passed on `offline-maps`: 679 tests in 3 min 6 s.	2026-12-15 20:04:31.42+00
133605490969018368	98	133605491451363424	133605482932731904	f977aa6b-09a0-37cb-98dc-55959ced8ec5	text	✅ Build 1279 passed on `main`: 679 tests in 4 min 43 s.	2026-12-15 21:27:31.42+00
133605490969018368	99	133605491451363425	133605482932731904	53d167e3-c723-3815-91ff-2385afc75c59	text	🚀 Deployed `2.0.0-dev.16` to staging.	2026-12-15 21:37:31.42+00
133605490969018368	100	133605491451363426	133605482932731904	aa1d7987-180e-3054-b52a-e126b884a3c6	text	❌ Build 1280 failed on `trail-search`: 1 failure in `ForecastTest`.	2026-12-16 16:20:31.42+00
133605490969018368	101	133605491451363427	133605448086454272	db512b91-a8b0-37b4-9f5e-8227ae58558d	text	テストデータが古いようです。更新しておきます。	2026-12-16 16:24:31.42+00
133605490969018368	102	133605491451363428	133605482932731904	d5f46d37-676c-355e-9eee-5d1bfc5dfdda	text	✅ Build 1281 passed on `dark-mode`: 680 tests in 3 min 57 s.	2026-12-16 17:43:31.42+00
133605490969018368	103	133605491451363429	133605482932731904	6586a999-20a5-3fa8-9a99-c6b13e436819	text	✅ Build 1282 passed on `main`: 681 tests in 4 min 34 s.	2026-12-16 19:06:31.42+00
133605490969018368	104	133605491451363430	133605482932731904	93768a33-2757-3552-89f5-d0b71a1339ca	text	✅ Build 1283 passed on `gps-battery`: 681 tests in 5 min 11 s.	2026-12-16 20:29:31.42+00
133605490969018368	105	133605491451363431	133605482932731904	fce18939-2e3d-3826-8b4a-cce3534a3ed5	text	✅ Build 1284 passed on `main`: 682 tests in 3 min 48 s.	2026-12-16 21:12:31.42+00
133605490969018368	106	133605491451363432	133605482932731904	305a390d-ab6f-347a-ab66-eb40369ea2e0	text	🚀 Deployed `2.0.0-dev.17` to staging.	2026-12-16 21:22:31.42+00
133605490969018368	107	133605491451363433	133605482932731904	08634539-28e5-3770-a7d6-da8ded90ce77	text	✅ Build 1285 passed on `offline-maps`: 682 tests in 4 min 25 s.	2026-12-17 16:45:31.42+00
133605490969018368	108	133605491451363434	133605482932731904	f74adddd-3ed5-3e2c-b923-e080ffe73e03	text	✅ Build 1286 passed on `main`: 683 tests in 5 min 2 s.	2026-12-17 18:08:31.42+00
133605490969018368	109	133605491451363435	133605482932731904	19711ede-1edf-3911-8737-1087ba5b08c9	text	✅ Build 1287 passed on `trail-search`: 683 tests in 3 min 39 s.	2026-12-17 18:51:31.42+00
133605490969018368	110	133605491451363436	133605482932731904	24728840-c385-370c-8936-c8289ed62fde	text	✅ Build 1288 passed on `dark-mode`: 684 tests in 4 min 16 s.	2026-12-17 20:14:31.42+00
133605490969018368	111	133605491451363437	133605482932731904	1c1550a6-e413-36e0-9a68-4dc8683e0bf9	text	✅ Build 1289 passed on `main`: 684 tests in 5 min 53 s.	2026-12-17 21:37:31.42+00
133605490969018368	112	133605491451363438	133605482932731904	e3554fc8-e123-34db-a7de-b6be60861140	text	🚀 Deployed `2.0.0-dev.18` to staging.	2026-12-17 21:47:31.42+00
133605490969018368	113	133605491451363439	133605482932731904	4ea3ca44-f7a1-3cf0-93bd-1885f1bfa2f6	text	✅ Build 1290 passed on `gps-battery`: 685 tests in 3 min 30 s.	2026-12-18 16:30:31.42+00
133605490969018368	114	133605491451363440	133605482932731904	ba0c3dbd-b6c0-3ff8-8db9-78697fb57acf	text	✅ Build 1291 passed on `main`: 685 tests in 4 min 7 s.	2026-12-18 17:53:31.42+00
133605490969018368	115	133605491451363441	133605482932731904	ff76d6a1-d60d-3ff7-bf54-023c661e4728	text	✅ Build 1292 passed on `offline-maps`: 686 tests in 5 min 44 s.	2026-12-18 19:16:31.42+00
133605490969018368	116	133605491451363442	133605482932731904	f360292a-eba9-378b-81bb-3caec077f11a	text	✅ Build 1293 passed on `main`: 686 tests in 3 min 21 s.	2026-12-18 19:59:31.42+00
133605490969018368	117	133605491451363443	133605482932731904	01c40813-9f70-3a75-adf4-a163f48b551a	text	✅ Build 1294 passed on `trail-search`: 687 tests in 4 min 58 s.	2026-12-18 21:22:31.42+00
133605490969018368	118	133605491451363444	133605482932731904	c4bb8118-1c1b-3998-8fa8-005e76373bb4	text	🚀 Deployed `2.0.0-dev.19` to staging.	2026-12-18 21:32:31.42+00
133605490969018368	119	133605491451363445	133605482932731904	2e74d35b-033e-371f-96d0-3af33f5f5687	text	✅ Build 1295 passed on `dark-mode`: 687 tests in 5 min 35 s.	2026-12-19 16:55:31.42+00
133605490969018368	120	133605491451363446	133605482932731904	10c6c011-51a8-359a-938f-1074d98d9190	text	✅ Build 1296 passed on `main`: 688 tests in 3 min 12 s.	2026-12-19 17:38:31.42+00
133605490969018368	121	133605491451363447	133605482932731904	9b0cc64c-40c8-3c7c-9e1b-08351fa75ed1	text	✅ Build 1297 passed on `gps-battery`: 688 tests in 4 min 49 s.	2026-12-19 19:01:31.42+00
133605490969018368	122	133605491451363448	133605482932731904	36b4bce6-2c99-3f86-8979-f76a8c521490	text	✅ Build 1298 passed on `main`: 689 tests in 5 min 26 s.	2026-12-19 20:24:31.42+00
133605490969018368	123	133605491451363449	133605482932731904	aac9093b-34eb-3e53-8bd0-3414fb4c0a4d	text	✅ Build 1299 passed on `offline-maps`: 689 tests in 3 min 3 s.	2026-12-19 21:07:31.42+00
133605490969018368	124	133605491451363450	133605482932731904	d5d7e4c4-7de5-3edb-930a-e460d4ad4e4d	text	🚀 Deployed `2.0.0-dev.20` to staging.	2026-12-19 21:17:31.42+00
133605490969018368	125	133605491451363451	133605482932731904	46bef1b1-10d5-32d1-a015-40be42b73965	text	✅ Build 1300 passed on `main`: 690 tests in 4 min 40 s.	2026-12-20 16:40:31.42+00
133605490969018368	126	133605491451363452	133605482932731904	96e168e8-7da5-34e2-96c8-d38d697f08a8	text	✅ Build 1301 passed on `trail-search`: 690 tests in 5 min 17 s.	2026-12-20 18:03:31.42+00
133605490969018368	127	133605491451363453	133605482932731904	b56a3ec0-b1c8-3106-b46c-3c719b24369d	text	✅ Build 1302 passed on `dark-mode`: 691 tests in 3 min 54 s.	2026-12-20 18:46:31.42+00
133605490969018368	128	133605491451363454	133605482932731904	b0ef6f57-858a-3bdb-a785-f2853c9d8514	text	❌ Build 1303 failed on `main`: 1 failure in `KanaSearchTest`.	2026-12-20 20:09:31.42+00
133605490969018368	129	133605491451363455	133605450775003136	705dc281-be67-3300-a189-ea559298f226	text	That's my change. Fixing it now.	2026-12-20 20:13:31.42+00
133605490969018368	130	133605491451363456	133605482932731904	bdbef8f0-a13e-35fb-a90b-e9998425fece	text	✅ Build 1304 passed on `gps-battery`: 692 tests in 5 min 8 s.	2026-12-20 21:32:31.42+00
133605490969018368	131	133605491451363457	133605482932731904	78a42853-4361-3449-ac0f-541070fb859c	text	🚀 Deployed `2.0.0-dev.21` to staging.	2026-12-20 21:42:31.42+00
133605490969018368	132	133605491451363458	133605482932731904	2529f35f-aa94-3644-adaf-29a3f47711bd	text	✅ Build 1305 passed on `main`: 692 tests in 3 min 45 s.	2026-12-21 16:25:31.42+00
133605490969018368	133	133605491451363459	133605482932731904	0429fcb1-2954-34a4-9a8d-089beb5b4460	text	✅ Build 1306 passed on `offline-maps`: 693 tests in 4 min 22 s.	2026-12-21 17:48:31.42+00
133605490969018368	134	133605491451363460	133605482932731904	ff7ed167-2c19-39e4-b5b4-fe57f3e3a2f6	text	✅ Build 1307 passed on `main`: 693 tests in 5 min 59 s.	2026-12-21 19:11:31.42+00
133605490969018368	135	133605491451363461	133605482932731904	a5f08dfe-a783-36b8-b015-364fe4d3440f	text	✅ Build 1308 passed on `trail-search`: 694 tests in 3 min 36 s.	2026-12-21 19:54:31.42+00
133605490969018368	136	133605491451363462	133605482932731904	87391a2f-7c9b-3810-b986-02f5df850590	text	✅ Build 1309 passed on `dark-mode`: 694 tests in 4 min 13 s.	2026-12-21 21:17:31.42+00
133605490969018368	137	133605491451363463	133605482932731904	ef0103db-d690-318b-8134-bf25a5ce8946	text	🚀 Deployed `2.0.0-dev.22` to staging.	2026-12-21 21:27:31.42+00
133605490969018368	138	133605491451363464	133605482932731904	520dde3e-194c-342e-93da-c5139023a456	text	✅ Build 1310 passed on `main`: 695 tests in 5 min 50 s.	2026-12-22 16:50:31.42+00
133605490969018368	139	133605491451363465	133605482932731904	a15fd692-eb5e-3667-a8a4-a9644118a46e	text	✅ Build 1311 passed on `gps-battery`: 695 tests in 3 min 27 s.	2026-12-22 17:33:31.42+00
133605490969018368	140	133605491451363466	133605482932731904	f3557529-3752-3080-8d0f-d04990ead13d	text	✅ Build 1312 passed on `main`: 696 tests in 4 min 4 s.	2026-12-22 18:56:31.42+00
133605490969018368	141	133605491451363467	133605482932731904	9498852c-c249-3fd9-94ca-594ca1fa8af6	text	✅ Build 1313 passed on `offline-maps`: 696 tests in 5 min 41 s.	2026-12-22 20:19:31.42+00
133605490969018368	142	133605491451363468	133605482932731904	7ec1e296-b6a7-3d5d-8b93-81c0df982940	text	✅ Build 1314 passed on `main`: 697 tests in 3 min 18 s.	2026-12-22 21:02:31.42+00
133605490969018368	143	133605491451363469	133605482932731904	d8294f49-67ca-3843-a3ab-c9d6d61d7039	text	🚀 Deployed `2.0.0-dev.23` to staging.	2026-12-22 21:12:31.42+00
133605490969018368	144	133605491451363470	133605482932731904	c4872b7e-2ca5-389a-8765-abf6056c7e02	text	✅ Build 1315 passed on `trail-search`: 697 tests in 4 min 55 s.	2026-12-23 16:35:31.42+00
133605490969018368	145	133605491451363471	133605482932731904	e62e0dd6-ccfa-3399-9fde-1e22a0791777	text	✅ Build 1316 passed on `dark-mode`: 698 tests in 5 min 32 s.	2026-12-23 17:58:31.42+00
133605490969018368	146	133605491451363472	133605482932731904	d88e6a3e-7d97-35e2-b6d6-334b6b6f55b9	text	✅ Build 1317 passed on `main`: 698 tests in 3 min 9 s.	2026-12-23 18:41:31.42+00
133605490969018368	147	133605491451363473	133605482932731904	85f931f6-3682-3735-b658-8843b34dba95	text	✅ Build 1318 passed on `gps-battery`: 699 tests in 4 min 46 s.	2026-12-23 20:04:31.42+00
133605490969018368	148	133605491451363474	133605482932731904	8b2e3ab6-5d0a-3523-9906-f6d6e3727264	text	✅ Build 1319 passed on `main`: 699 tests in 5 min 23 s.	2026-12-23 21:27:31.42+00
133605490969018368	149	133605491451363475	133605482932731904	ea44ede0-1df5-3910-9353-2d81de0927d1	text	🚀 Deployed `2.0.0-dev.24` to staging.	2026-12-23 21:37:31.42+00
133605490969018368	150	133605491451363476	133605482932731904	c65886de-bfc2-3d89-8023-99141a6266aa	text	✅ Build 1320 passed on `offline-maps`: 700 tests in 3 min 0 s.	2026-12-24 16:20:31.42+00
133605490969018368	151	133605491451363477	133605482932731904	4873230f-aba9-3749-84c8-87a57ef19e8e	text	✅ Build 1321 passed on `main`: 700 tests in 4 min 37 s.	2026-12-24 17:43:31.42+00
133605490969018368	152	133605491451363478	133605482932731904	2218b6a9-cab7-3cb4-99e2-21d40c068bf6	text	✅ Build 1322 passed on `trail-search`: 701 tests in 5 min 14 s.	2026-12-24 19:06:31.42+00
133605490969018368	153	133605491451363479	133605482932731904	6fd5d140-afe6-329b-95c9-fedb45d80f21	text	✅ Build 1323 passed on `dark-mode`: 701 tests in 3 min 51 s.	2026-12-24 20:29:31.42+00
133605490969018368	154	133605491451363480	133605482932731904	b4bdea2f-3843-3397-ab47-6df80ddb7dab	text	✅ Build 1324 passed on `main`: 702 tests in 4 min 28 s.	2026-12-24 21:12:31.42+00
133605490969018368	155	133605491451363481	133605482932731904	abfcde67-9f31-32bc-b3b9-d41a949a6508	text	🚀 Deployed `2.0.0-dev.25` to staging.	2026-12-24 21:22:31.42+00
133605490969018368	156	133605491451363482	133605482932731904	fef80a6d-bcf2-3d4a-b93f-4403efef8d68	text	✅ Build 1325 passed on `gps-battery`: 702 tests in 5 min 5 s.	2026-12-25 16:45:31.42+00
133605490969018368	157	133605491451363483	133605482932731904	c7b19cd5-4a05-37c9-a207-e8521c397600	text	❌ Build 1326 failed on `main`: 1 failure in `TileCacheTest`.	2026-12-25 18:08:31.42+00
133605490969018368	158	133605491451363484	133605452461113344	b42a2977-c153-3dfb-abae-741929aaf350	text	すみません、私の変更が原因です。すぐ直します。	2026-12-25 18:12:31.42+00
133605490969018368	159	133605491451363485	133605482932731904	7b9719de-2be3-3817-a7ea-811a6eb17c57	text	✅ Build 1327 passed on `offline-maps`: 703 tests in 4 min 19 s.	2026-12-25 18:51:31.42+00
133605490969018368	160	133605491451363486	133605482932731904	944173a0-b2b6-3297-9fca-9e54d5e261d5	text	✅ Build 1328 passed on `main`: 704 tests in 5 min 56 s.	2026-12-25 20:14:31.42+00
133605490969018368	161	133605491451363487	133605482932731904	0faf437a-24e6-37ab-81ea-60a184a3eb55	text	✅ Build 1329 passed on `trail-search`: 704 tests in 3 min 33 s.	2026-12-25 21:37:31.42+00
133605490969018368	162	133605491451363488	133605482932731904	d5e8dc45-f06f-3896-b6ca-bad8a16df0b4	text	🚀 Deployed `2.0.0-dev.26` to staging.	2026-12-25 21:47:31.42+00
133605490969018368	163	133605491451363489	133605482932731904	9c1c6dd2-0a3f-3b18-b7ce-dd9eb0743d31	text	✅ Build 1330 passed on `dark-mode`: 705 tests in 4 min 10 s.	2026-12-26 16:30:31.42+00
133605490969018368	164	133605491451363490	133605482932731904	7ea0586e-aab8-30bf-b277-fd3b1cd76d60	text	✅ Build 1331 passed on `main`: 705 tests in 5 min 47 s.	2026-12-26 17:53:31.42+00
133605490969018368	165	133605491451363491	133605482932731904	eb1cc462-4c55-350d-8fc3-b8a29923fd90	text	✅ Build 1332 passed on `gps-battery`: 706 tests in 3 min 24 s.	2026-12-26 19:16:31.42+00
133605490969018368	166	133605491451363492	133605482932731904	3c3371d0-752a-358b-b7f0-2270c4048db7	text	✅ Build 1333 passed on `main`: 706 tests in 4 min 1 s.	2026-12-26 19:59:31.42+00
133605490969018368	167	133605491451363493	133605482932731904	c8462c2a-8a79-3a7a-9ad2-7420dc1c8305	text	✅ Build 1334 passed on `offline-maps`: 707 tests in 5 min 38 s.	2026-12-26 21:22:31.42+00
133605490969018368	168	133605491451363494	133605482932731904	b4ba21ec-ec92-3a45-abc0-dfb736e471e6	text	🚀 Deployed `2.0.0-dev.27` to staging.	2026-12-26 21:32:31.42+00
133605490969018368	169	133605491451363495	133605482932731904	91656f56-6c45-33bb-aa39-35be69e05f35	text	✅ Build 1335 passed on `main`: 707 tests in 3 min 15 s.	2026-12-27 16:55:31.42+00
133605490969018368	170	133605491451363496	133605482932731904	b817ca5e-7aa4-3865-b639-a72a653478c7	text	✅ Build 1336 passed on `trail-search`: 708 tests in 4 min 52 s.	2026-12-27 17:38:31.42+00
133605490969018368	171	133605491451363497	133605482932731904	7e1b7077-e43a-3220-b9ce-361d60a94481	text	✅ Build 1337 passed on `dark-mode`: 708 tests in 5 min 29 s.	2026-12-27 19:01:31.42+00
133605490969018368	172	133605491451363498	133605482932731904	c29593bd-dbb1-3bff-bc35-772788ac4501	text	✅ Build 1338 passed on `main`: 709 tests in 3 min 6 s.	2026-12-27 20:24:31.42+00
133605490969018368	173	133605491451363499	133605482932731904	494c0b46-fed5-3b1e-aeb6-ae1c01153427	text	✅ Build 1339 passed on `gps-battery`: 709 tests in 4 min 43 s.	2026-12-27 21:07:31.42+00
133605490969018368	174	133605491451363500	133605482932731904	96fc182e-62f9-3630-a72d-440096a4b36f	text	🚀 Deployed `2.0.0-dev.28` to staging.	2026-12-27 21:17:31.42+00
133605490969018368	175	133605491451363501	133605482932731904	5a445a1f-f9c4-35e9-895b-3a87bb52cc6a	text	✅ Build 1340 passed on `main`: 710 tests in 5 min 20 s.	2026-12-28 16:40:31.42+00
133605490969018368	176	133605491451363502	133605482932731904	456c664a-5692-3ef1-84b5-f4e0a836129b	text	✅ Build 1341 passed on `offline-maps`: 710 tests in 3 min 57 s.	2026-12-28 18:03:31.42+00
133605490969018368	177	133605491451363503	133605482932731904	79c83e9c-4f72-37f5-bca1-c7edea78c1b1	text	✅ Build 1342 passed on `main`: 711 tests in 4 min 34 s.	2026-12-28 18:46:31.42+00
133605490969018368	178	133605491451363504	133605482932731904	1ba9c8d3-7b7b-3eb5-a526-413c7431d309	text	✅ Build 1343 passed on `trail-search`: 711 tests in 5 min 11 s.	2026-12-28 20:09:31.42+00
133605490969018368	179	133605491451363505	133605482932731904	cef5883d-342f-3311-8e9f-f59239604518	text	✅ Build 1344 passed on `dark-mode`: 712 tests in 3 min 48 s.	2026-12-28 21:32:31.42+00
133605490969018368	180	133605491451363506	133605482932731904	ef6d2ab4-63de-38ca-87f8-82b227e90b14	text	🚀 Deployed `2.0.0-dev.29` to staging.	2026-12-28 21:42:31.42+00
133605490969018368	181	133605491451363507	133605482932731904	d1bc0051-b217-3271-b9e0-dcb2cbee4a42	text	✅ Build 1345 passed on `main`: 712 tests in 4 min 25 s.	2026-12-29 16:25:31.42+00
133605490969018368	182	133605491451363508	133605482932731904	6b2398a9-bdd8-38ee-b2f5-05a6cd5c4f27	text	✅ Build 1346 passed on `gps-battery`: 713 tests in 5 min 2 s.	2026-12-29 17:48:31.42+00
133605490969018368	183	133605491451363509	133605482932731904	233620a7-ca20-353b-a4ca-cdb6c8bf1bbf	text	✅ Build 1347 passed on `main`: 713 tests in 3 min 39 s.	2026-12-29 19:11:31.42+00
133605490969018368	184	133605491451363510	133605482932731904	8b346630-b0a2-3e28-90e9-aaffe1894b7d	text	✅ Build 1348 passed on `offline-maps`: 714 tests in 4 min 16 s.	2026-12-29 19:54:31.42+00
133605490969018368	185	133605491451363511	133605482932731904	bf8dff33-11b3-3176-bf91-2a2c885d7d45	text	❌ Build 1349 failed on `main`: 1 failure in `GpxImportTest`.	2026-12-29 21:17:31.42+00
133605490969018368	186	133605491451363512	133605455162245120	2beba471-3e48-3c6f-84b5-c7157faf7ae2	text	I can reproduce it locally. A fix is on the way.	2026-12-29 21:21:31.42+00
133605490969018368	187	133605491451363513	133605482932731904	e63d383c-830d-3fcc-b832-e355667cf6d9	text	🚀 Deployed `2.0.0-dev.30` to staging.	2026-12-29 21:27:31.42+00
133605490969018368	188	133605491451363514	133605482932731904	23c80e32-b1b5-3c7b-aaa2-4e9829dd36b7	text	✅ Build 1350 passed on `trail-search`: 715 tests in 3 min 30 s.	2026-12-30 16:50:31.42+00
133605490969018368	189	133605491451363515	133605482932731904	011d5460-eeb1-34fc-abf3-fe016ed76eef	text	✅ Build 1351 passed on `dark-mode`: 715 tests in 4 min 7 s.	2026-12-30 17:33:31.42+00
133605490969018368	190	133605491451363516	133605482932731904	82c17417-c6a4-3dc3-8e5b-a98d963cf6e9	text	✅ Build 1352 passed on `main`: 716 tests in 5 min 44 s.	2026-12-30 18:56:31.42+00
133605490969018368	191	133605491451363517	133605482932731904	22c30145-8520-391a-accc-a385e7246b28	text	✅ Build 1353 passed on `gps-battery`: 716 tests in 3 min 21 s.	2026-12-30 20:19:31.42+00
133605490969018368	192	133605491451363518	133605482932731904	26e9bb32-76c6-3e34-ae58-420881b08b8e	text	✅ Build 1354 passed on `main`: 717 tests in 4 min 58 s.	2026-12-30 21:02:31.42+00
133605490969018368	193	133605491451363519	133605482932731904	ebeca690-5aac-36e9-96e6-315608de7897	text	🚀 Deployed `2.0.0-dev.31` to staging.	2026-12-30 21:12:31.42+00
133605490969018368	194	133605491451363520	133605482932731904	5ec0a715-80e5-34fa-a35d-a22843593922	text	✅ Build 1355 passed on `offline-maps`: 717 tests in 5 min 35 s.	2026-12-31 16:35:31.42+00
133605490969018368	195	133605491451363521	133605482932731904	ea4025df-9f19-32ad-8f5b-e0d27bb3b49d	text	✅ Build 1356 passed on `main`: 718 tests in 3 min 12 s.	2026-12-31 17:58:31.42+00
133605490969018368	196	133605491451363522	133605482932731904	261505b4-a1b2-3a99-8ac2-23be99282599	text	✅ Build 1357 passed on `trail-search`: 718 tests in 4 min 49 s.	2026-12-31 18:41:31.42+00
133605490969018368	197	133605491451363523	133605482932731904	bcf351a2-4978-394b-bb87-446228b0c69e	text	✅ Build 1358 passed on `dark-mode`: 719 tests in 5 min 26 s.	2026-12-31 20:04:31.42+00
133605490969018368	198	133605491451363524	133605482932731904	30d30fde-2da3-3393-a31b-0a3cda232dc5	text	✅ Build 1359 passed on `main`: 719 tests in 3 min 3 s.	2026-12-31 21:27:31.42+00
133605490969018368	199	133605491451363525	133605482932731904	696c0b7d-5ea2-31ff-83af-1a46cf7fab76	text	🚀 Deployed `2.0.0-dev.32` to staging.	2026-12-31 21:37:31.42+00
133605490969018368	200	133605491451363526	133605482932731904	28714463-b80a-3f42-bfeb-35ad3ca751ac	text	✅ Build 1360 passed on `gps-battery`: 720 tests in 4 min 40 s.	2027-01-01 16:20:31.42+00
133605490969018368	201	133605491451363527	133605482932731904	e38b2c6f-0be6-37cf-96bc-2a945cd0ea96	text	✅ Build 1361 passed on `main`: 720 tests in 5 min 17 s.	2027-01-01 17:43:31.42+00
133605490969018368	202	133605491451363528	133605482932731904	9942f78c-c3b7-385e-99b6-e7ceb728369e	text	✅ Build 1362 passed on `offline-maps`: 721 tests in 3 min 54 s.	2027-01-01 19:06:31.42+00
133605490969018368	203	133605491451363529	133605482932731904	4ef7848e-c20b-351e-a3ee-ca6c5ed0fa28	text	✅ Build 1363 passed on `main`: 721 tests in 4 min 31 s.	2027-01-01 20:29:31.42+00
133605490969018368	204	133605491451363530	133605482932731904	d2b4bbfd-1325-3313-bac0-c6f7d7b121df	text	✅ Build 1364 passed on `trail-search`: 722 tests in 5 min 8 s.	2027-01-01 21:12:31.42+00
133605490969018368	205	133605491451363531	133605482932731904	bd0db28d-4f5c-31c7-bca0-f50a6f99207d	text	🚀 Deployed `2.0.0-dev.33` to staging.	2027-01-01 21:22:31.42+00
133605490969018368	206	133605491451363532	133605482932731904	703af606-7780-3e17-8f94-fe1a277a7e7b	text	✅ Build 1365 passed on `dark-mode`: 722 tests in 3 min 45 s.	2027-01-02 16:45:31.42+00
133605490969018368	207	133605491451363533	133605482932731904	be5980f9-2c71-3aa7-bfab-bd786a6a85c7	text	✅ Build 1366 passed on `main`: 723 tests in 4 min 22 s.	2027-01-02 18:08:31.42+00
133605490969018368	208	133605491451363534	133605482932731904	e94d87be-b7a3-3314-8bc2-e50949eb1633	text	✅ Build 1367 passed on `gps-battery`: 723 tests in 5 min 59 s.	2027-01-02 18:51:31.42+00
133605490969018368	209	133605491451363535	133605482932731904	82bdfdeb-831b-3c1b-898b-5f065157b51a	text	✅ Build 1368 passed on `main`: 724 tests in 3 min 36 s.	2027-01-02 20:14:31.42+00
133605490969018368	210	133605491451363536	133605482932731904	c3544c46-b99f-34b8-b92b-39e3ec7a2012	text	✅ Build 1369 passed on `offline-maps`: 724 tests in 4 min 13 s.	2027-01-02 21:37:31.42+00
133605490969018368	211	133605491451363537	133605482932731904	5281156b-37a8-30bd-810e-ca16a1fe23b6	text	🚀 Deployed `2.0.0-dev.34` to staging.	2027-01-02 21:47:31.42+00
133605490969018368	212	133605491451363538	133605482932731904	f33feb76-4006-38a0-b1e3-b5be7853e230	text	✅ Build 1370 passed on `main`: 725 tests in 5 min 50 s.	2027-01-03 16:30:31.42+00
133605490969018368	213	133605491451363539	133605482932731904	114cc3c1-a778-3fb5-8f22-c3b675bf0550	text	✅ Build 1371 passed on `trail-search`: 725 tests in 3 min 27 s.	2027-01-03 17:53:31.42+00
133605490969018368	214	133605491451363540	133605482932731904	9ca01979-6500-393a-ac82-cf1e485180ad	text	❌ Build 1372 failed on `dark-mode`: 1 failure in `SyncQueueTest`.	2027-01-03 19:16:31.42+00
133605490969018368	215	133605491451363541	133605448086454272	2abf3db0-af0c-3500-9fac-e5c14da43281	text	テストデータが古いようです。更新しておきます。	2027-01-03 19:20:31.42+00
133605490969018368	216	133605491451363542	133605482932731904	04004c37-105e-330e-ae6d-380d081dc0d7	text	✅ Build 1373 passed on `main`: 726 tests in 5 min 41 s.	2027-01-03 19:59:31.42+00
133605490969018368	217	133605491451363543	133605482932731904	b43ee0b3-ef64-32e6-8882-68d02589c2bf	text	✅ Build 1374 passed on `gps-battery`: 727 tests in 3 min 18 s.	2027-01-03 21:22:31.42+00
133605490969018368	218	133605491451363544	133605482932731904	a2df0c9d-a5b9-382a-b33b-dd290f5eb7ac	text	🚀 Deployed `2.0.0-dev.35` to staging.	2027-01-03 21:32:31.42+00
133605490969018368	219	133605523088998400	133605520010379264	c259e6d4-689f-3692-95ee-1e06be9d12c9	text	Hello, I am new here. はじめまして	2027-01-04 16:20:38.974+00
\.

COPY missed_message_checkpoints (room_id, seq, rev) FROM STDIN;
133605455896248320	23	20
133605478956531712	8	0
133605479740866560	5	0
133605481024323584	76	22
133605490969018368	219	8
\.

COPY profiles (user_id, reading, status_emoji, status_text, status_until, work_days, work_from, work_to, time_zone, picture_id, job_title, department, phone, job_title_source, department_source, phone_source, job_key, data) FROM STDIN;
133605448086454272	\N	\N	\N	\N	\N	\N	\N	\N	\N	Product manager	Product	\N	\N	\N	\N	\nproduct manager\nproduct\n	\N
133605450775003136	\N	\N	\N	\N	\N	\N	\N	\N	\N	Developer	Engineering	\N	\N	\N	\N	\ndeveloper\nengineering\n	\N
133605452461113344	\N	\N	\N	\N	\N	\N	\N	\N	\N	エンジニア	開発部	\N	\N	\N	\N	\nえんじにあ\n開発部\n	\N
133605455162245120	\N	\N	\N	\N	\N	\N	\N	\N	\N	Designer	Design	\N	\N	\N	\N	\ndesigner\ndesign\n	\N
\.

COPY reactions (room_id, seq, user_id, reaction, rev, is_on) FROM STDIN;
133605455896248320	9	133605450775003136	🎉	3	t
133605455896248320	9	133605455162245120	🎉	4	t
133605455896248320	14	133605452461113344	🙏	5	t
133605455896248320	15	133605448086454272	🚀	6	t
133605455896248320	15	133605450775003136	🚀	7	t
133605455896248320	15	133605452461113344	🚀	8	t
133605455896248320	16	133605448086454272	😍	10	t
133605455896248320	16	133605450775003136	🌲	13	t
133605455896248320	16	133605450775003136	😍	11	t
133605455896248320	16	133605455162245120	🌲	14	t
133605455896248320	16	133605455162245120	😍	12	t
133605455896248320	18	133605455162245120	👍	15	t
133605455896248320	19	133605450775003136	🙌	17	t
133605455896248320	19	133605452461113344	🙌	16	t
133605455896248320	22	133605448086454272	🙋	18	t
133605455896248320	22	133605452461113344	🙋	19	t
133605455896248320	22	133605455162245120	🙋	20	t
133605481024323584	11	133605450775003136	👍	6	t
133605481024323584	11	133605452461113344	👍	7	t
133605481024323584	18	133605448086454272	🎉	9	t
133605481024323584	18	133605450775003136	🎉	10	t
133605481024323584	18	133605452461113344	🎉	11	t
133605481024323584	32	133605448086454272	🙌	12	t
133605481024323584	32	133605450775003136	🙌	13	t
133605481024323584	32	133605455162245120	🙌	14	t
133605481024323584	43	133605448086454272	🎉	15	t
133605481024323584	43	133605450775003136	🎉	16	t
133605481024323584	52	133605448086454272	🔋	17	t
133605481024323584	52	133605450775003136	🔋	18	t
133605481024323584	52	133605452461113344	🔋	19	t
133605481024323584	72	133605450775003136	👍	20	t
133605481024323584	72	133605452461113344	👍	21	t
133605481024323584	72	133605455162245120	👍	22	t
133605490969018368	14	133605450775003136	👀	1	t
133605490969018368	42	133605452461113344	👀	2	t
133605490969018368	71	133605455162245120	👀	3	t
133605490969018368	100	133605448086454272	👀	4	t
133605490969018368	128	133605450775003136	👀	5	t
133605490969018368	157	133605452461113344	👀	6	t
133605490969018368	185	133605455162245120	👀	7	t
133605490969018368	214	133605448086454272	👀	8	t
\.

COPY refresh_families (family_id, user_id, device_id, created_at, revoked_at, client, network, sign_in_method, authenticated_at, provider, provider_session_id) FROM STDIN;
133605448669462528	133605448086454272	4506b40c-21b3-4b98-9bd6-c11bd86ad304	2027-01-04 16:20:21.232954+00	2027-01-04 16:20:21.306085+00			password	2027-01-04 16:20:21.205506+00	\N	\N
133605450946969600	133605450775003136	6dbe505a-9875-47f1-b811-246d3f36c434	2027-01-04 16:20:21.775543+00	2027-01-04 16:20:21.785202+00			password	2027-01-04 16:20:21.770332+00	\N	\N
133605452511444992	133605452461113344	13c5ef4a-247b-4c93-b86c-86fc17452b20	2027-01-04 16:20:22.14836+00	2027-01-04 16:20:22.157916+00			password	2027-01-04 16:20:22.144914+00	\N	\N
133605455309045760	133605455162245120	12f6b47f-aeb3-4ba1-b9c6-df24b5fb50b7	2027-01-04 16:20:22.815608+00	2027-01-04 16:20:22.826482+00			password	2027-01-04 16:20:22.806107+00	\N	\N
133605520413032448	133605520010379264	phone-0	2027-01-04 16:20:38.337713+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:20:38.326679+00	\N	\N
\.

COPY refresh_tokens (hash, family_id, expires_at, used_at) FROM STDIN;
7-KY39Lhwy04PLJRP-XSR0FY08S4ldVqfXqMFkifl8c	133605520413032448	2027-02-03 16:20:38.337713+00	\N
JWwoQPTxsXASNW8nulQL4YT1XWU5I265uzy3GcPBXRk	133605452511444992	2027-02-03 16:20:22.14836+00	\N
ijyKLqpv27o9tyXLcVvkH7QpaoyGXBd-0FllKwkYGPI	133605455309045760	2027-02-03 16:20:22.815608+00	\N
x-4VSxTFCRQOSCwCp50Jgbrou4GCJ-4ma3FMBoe0Ie4	133605450946969600	2027-02-03 16:20:21.775543+00	\N
zSSZxgHX8FiPTbr4oBFYBFKsfMWo5X98D10zOda6niI	133605448669462528	2027-02-03 16:20:21.232954+00	\N
\.

COPY room_events (room_id, number, after_seq, kind, user_id, by_user_id, name, at) FROM STDIN;
133605455896248320	1	22	joined	133605520010379264	\N	\N	2027-01-04 16:20:38.241589+00
133605481024323584	1	75	joined	133605520010379264	\N	\N	2027-01-04 16:20:39.030711+00
133605490969018368	1	218	joined	133605520010379264	\N	\N	2027-01-04 16:20:38.784423+00
\.

COPY room_members (room_id, user_id, role, joined_at, left_at, read_seq, notify, muted_until, furthest_seq, mention_floor, seen_mentions, via_group) FROM STDIN;
133605455896248320	133605448086454272	owner	2027-01-04 16:20:22.955856+00	\N	19	\N	\N	\N	0	\N	f
133605455896248320	133605450775003136	member	2027-01-04 16:20:22.955856+00	\N	22	\N	\N	\N	0	\N	f
133605455896248320	133605452461113344	member	2027-01-04 16:20:22.955856+00	\N	21	\N	\N	\N	0	\N	f
133605455896248320	133605455162245120	member	2027-01-04 16:20:22.955856+00	\N	17	\N	\N	\N	0	\N	f
133605455896248320	133605520010379264	member	2027-01-04 16:20:38.241589+00	\N	22	\N	\N	\N	\N	\N	f
133605478956531712	133605448086454272	member	2027-01-04 16:20:28.453769+00	\N	6	\N	\N	\N	0	\N	f
133605478956531712	133605452461113344	owner	2027-01-04 16:20:28.453769+00	\N	7	\N	\N	\N	0	\N	f
133605478956531712	133605455162245120	member	2027-01-04 16:20:28.453769+00	\N	8	\N	\N	\N	0	\N	f
133605479740866560	133605448086454272	member	2027-01-04 16:20:28.640792+00	\N	4	\N	\N	\N	0	\N	f
133605479740866560	133605450775003136	member	2027-01-04 16:20:28.640792+00	\N	5	\N	\N	\N	0	\N	f
133605481024323584	133605448086454272	owner	2027-01-04 16:20:28.946828+00	\N	74	\N	\N	\N	0	\N	f
133605481024323584	133605450775003136	member	2027-01-04 16:20:28.946828+00	\N	75	\N	\N	\N	0	\N	f
133605481024323584	133605452461113344	member	2027-01-04 16:20:28.946828+00	\N	73	\N	\N	\N	0	\N	f
133605481024323584	133605455162245120	member	2027-01-04 16:20:28.946828+00	\N	71	\N	\N	\N	0	\N	f
133605481024323584	133605520010379264	member	2027-01-04 16:20:39.030711+00	\N	75	\N	\N	\N	\N	\N	f
133605490969018368	133605448086454272	owner	2027-01-04 16:20:31.317952+00	\N	215	\N	\N	\N	0	\N	f
133605490969018368	133605450775003136	member	2027-01-04 16:20:31.317952+00	\N	129	\N	\N	\N	0	\N	f
133605490969018368	133605452461113344	member	2027-01-04 16:20:31.317952+00	\N	158	\N	\N	\N	0	\N	f
133605490969018368	133605455162245120	member	2027-01-04 16:20:31.317952+00	\N	186	\N	\N	\N	0	\N	f
133605490969018368	133605482932731904	member	2027-01-04 16:20:31.317952+00	\N	218	\N	\N	\N	0	\N	f
133605490969018368	133605520010379264	member	2027-01-04 16:20:38.784423+00	\N	218	\N	\N	\N	\N	\N	f
\.

COPY rooms (room_id, room_type, name, name_key, direct_low, direct_high, members_count, last_seq, last_message_at, created_at, search_key, last_rev, has_details, archived_at, expired_seq, events_from, oldest_at, remote_rev, slow_mode_s, topic, admins_only, state_rev, own_unread_until, written_instance, equal_rights, managed, data) FROM STDIN;
133605455896248320	channel	general	general	\N	\N	5	23	2027-01-04 16:20:39.141+00	2027-01-04 16:20:22.955856+00	\ngeneral\n	20	t	\N	0	\N	\N	0	0	Team news · チームのお知らせ	f	1886471730753438747	\N	-4447188309691139934	\N	f	\N
133605478956531712	group	屋久島 Yakushima trip	屋久島 yakushima trip	\N	\N	3	8	2027-01-04 11:45:28.581+00	2027-01-04 16:20:28.453769+00	\n屋久島 yakushima trip\n	0	f	\N	0	\N	\N	0	0		f	1886471720500462586	\N	-4447188309691139934	\N	f	\N
133605479740866560	direct	\N	\N	133605448086454272	133605450775003136	2	5	2027-01-04 14:54:28.718+00	2027-01-04 16:20:28.640792+00	\N	0	f	\N	0	\N	\N	0	0		f	1886471720696546303	\N	-4447188309691139934	\N	f	\N
133605481024323584	channel	engineering	engineering	\N	\N	5	76	2027-01-04 16:20:39.068+00	2027-01-04 16:20:28.946828+00	\nengineering\n	22	t	\N	0	\N	\N	0	0		f	1886471731576570911	\N	-4447188309691139934	\N	f	\N
133605490969018368	channel	builds	builds	\N	\N	6	219	2027-01-04 16:20:38.974+00	2027-01-04 16:20:31.317952+00	\nbuilds\n	8	t	\N	0	\N	\N	0	0		f	1886471731332252701	\N	-4447188309691139934	\N	f	\N
\.

COPY team_settings (only_row, name, registration, invites, emoji, edit_window_s, max_file_size, email_domains, retention_days, room_retention, file_quota, file_quota_per_person, blocked_words, link_previews, meeting_url_template, audit_retention_days, offline_storage) FROM STDIN;
t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	{}	f	\N	0	\N
\.

COPY thread_followers (user_id, room_id, thread_seq, follows, read_seq, inserted_at, last_reply_ms, unread_replies) FROM STDIN;
133605448086454272	133605455896248320	16	t	19	2027-01-04 16:20:27.554089+00	1799078423902	2
133605448086454272	133605481024323584	1	t	4	2027-01-04 16:20:29.124513+00	1796056949014	1
133605448086454272	133605481024323584	28	t	31	2027-01-04 16:20:29.224728+00	1797094289014	1
133605448086454272	133605481024323584	56	t	56	2027-01-04 16:20:29.309899+00	1798304429014	3
133605450775003136	133605455896248320	16	t	20	2027-01-04 16:20:27.554089+00	1799078423902	1
133605450775003136	133605481024323584	1	t	5	2027-01-04 16:20:29.124513+00	1796056949014	0
133605450775003136	133605481024323584	14	t	17	2027-01-04 16:20:29.169111+00	1796575889014	1
133605450775003136	133605481024323584	28	t	30	2027-01-04 16:20:29.224728+00	1797094289014	2
133605450775003136	133605481024323584	40	t	41	2027-01-04 16:20:29.283296+00	1797612089014	2
133605450775003136	133605481024323584	56	t	59	2027-01-04 16:20:29.309899+00	1798304429014	0
133605452461113344	133605455896248320	16	t	21	2027-01-04 16:20:27.464564+00	1799078423902	0
133605452461113344	133605481024323584	28	t	32	2027-01-04 16:20:29.224728+00	1797094289014	0
133605452461113344	133605481024323584	56	t	58	2027-01-04 16:20:29.309899+00	1798304429014	1
133605455162245120	133605455896248320	16	t	17	2027-01-04 16:20:27.464564+00	1799078423902	4
133605455162245120	133605481024323584	1	t	2	2027-01-04 16:20:29.124513+00	1796056949014	3
133605455162245120	133605481024323584	14	t	18	2027-01-04 16:20:29.169111+00	1796575889014	0
133605455162245120	133605481024323584	40	t	43	2027-01-04 16:20:29.283296+00	1797612089014	0
\.

COPY users (user_id, username, username_key, display_name, display_key, password_hash, is_admin, created_at, email, deactivated, former, standing_at, search_key, shown_at, is_bot, credential_epoch, kept_credential, is_guest, expires_at, vote_scope, profile_xid, is_user_manager, self_renamed, deactivated_by, is_managed) FROM STDIN;
133605448086454272	aiko	aiko	Aiko Mori	aiko mori	$argon2id$v=19$m=19456,t=2,p=1$fOBW5gR6OiFQER6nrGiQ7w$RBRR6RFVIwIr7OD5gsx9hbf+PBcuTd/je3C895Io1Ec	t	2027-01-04 16:20:21.10176+00	\N	f	f	\N	\naiko mori\naiko\n	2027-01-04 16:20:22.87704+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	998	f	f	\N	f
133605450775003136	ben	ben	Ben Carter	ben carter	$argon2id$v=19$m=19456,t=2,p=1$s8xQpPc7b1HW3RmGVcIGUw$ZEXQeP/y5rHKeBioen6vkIfKBI2MICEZMcvtqkDiYLI	f	2027-01-04 16:20:21.73472+00	\N	f	f	\N	\nben carter\nben\n	2027-01-04 16:20:22.88578+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	998	f	f	\N	f
133605452461113344	haru	haru	佐藤 陽	佐藤 陽	$argon2id$v=19$m=19456,t=2,p=1$PikNLA4ferPYRpexIBcNug$Yu+5+huf2RqMevaKxZ+GDriIdave8A7z4wXmf9wflT0	f	2027-01-04 16:20:22.136198+00	\N	f	f	\N	\n佐藤 陽\n佐藤陽\nharu\n	2027-01-04 16:20:22.886238+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	998	f	f	\N	f
133605455162245120	mei	mei	Mei Lin	mei lin	$argon2id$v=19$m=19456,t=2,p=1$6RibL77LYCURM5FfBdJaXw$iTUHY76nsIyfBgMVk4ppK7iDQxknPzpEWDEE4znHUL8	f	2027-01-04 16:20:22.780409+00	\N	f	f	\N	\nmei lin\nmei\n	2027-01-04 16:20:22.886571+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	998	f	f	\N	f
133605482932731904	demo-builds	demo-builds	Build Bot	build bot	\N	f	2027-01-04 16:20:29.401024+00	\N	f	f	\N	\nbuild bot\ndemo-builds\ndemo builds\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1039	f	f	\N	f
133605520010379264	mika	mika	Newcomer	newcomer	$argon2id$v=19$m=19456,t=2,p=1$t9449brmmZHoGWrJ0N4iwQ$uq0gIUeMmMUaQTHcJwh5x5NPrrisTd5VME/1lfZtvhk	f	2027-01-04 16:20:38.241589+00	\N	f	f	\N	\nnewcomer\nmika\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
\.

RESET session_replication_role;
