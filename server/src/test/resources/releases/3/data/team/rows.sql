SET session_replication_role = replica;
TRUNCATE api_keys, arriving_files, assistant_tokens, audit_log, bot_events, bot_socket_calls, bot_socket_tickets, bot_subscriptions, bot_tokens, bots, call_participants, calls, code_uses, codes, deleted_rooms, device_cursors, direct_pushes, email_recipients, email_usage, emoji, expected_identities, export_runs, external_ids, file_copies, file_figures, file_moves, files, flyway_schema_history, followers, former_room_names, group_members, group_room_grants, group_rooms, group_sync_queue, held_files, held_messages, held_people, identities, import_runs, imported, imported_files, imported_messages, installation, issued_tokens, ldap_sync, ldap_users, legal_holds, letters, link_images, link_preview_jobs, listeners, mentions, message_changes, message_responses, messages, missed_message_checkpoints, missed_messages, notification_rule_history, notification_settings, oauth_clients, oauth_grants, oauth_tokens, passkeys, pictures, profiles, push_devices, push_log, push_notices, queued_forwards, reactions, recovery_codes, refresh_families, refresh_tokens, remote_authors, remote_departures, remote_erasures, removed_files, reports, room_bans, room_events, room_members, room_retention, rooms, saved_messages, scheduled_messages, scim_users, second_steps, sending_rule_changes, sidebars, sign_in_codes, slack_channels, slack_unsupported_methods, slow_mode_posts, spent_tickets, team_settings, thread_followers, untold, upload_parts, uploads, user_blocks, user_groups, users, webhook_writers, webhooks;
SELECT setval('api_keys_key_id_seq', 5);
SELECT setval('audit_log_number_seq', 121);
SELECT setval('bot_events_event_id_seq', 13);
SELECT setval('bot_subscriptions_subscription_id_seq', 6);
SELECT setval('codes_code_id_seq', 2);
SELECT setval('direct_pushes_push_id_seq', 5);
SELECT setval('file_moves_number_seq', 14);
SELECT setval('group_sync_queue_entry_id_seq', 4);
SELECT setval('held_messages_number_seq', 2);
SELECT setval('legal_holds_hold_id_seq', 3);
SELECT setval('letters_letter_id_seq', 4);
SELECT setval('link_preview_jobs_job_id_seq', 3);
SELECT setval('missed_messages_missed_id_seq', 4);
SELECT setval('saved_messages_number_seq', 4);
SELECT setval('scheduled_messages_scheduled_id_seq', 5);

COPY api_keys (hash, name, created_at, revoked_at, rights, key_id) FROM STDIN;
LnjYLXJJt8yEZKWkPmAKuulRMrtAjTrieh06yBC8zbw	read	2026-12-30 12:13:33.803498+00	\N	{read}	3
MGtxejrTVXFKWHk3RGzKg1dt6LBduQrbfe6eJTdOYBo	manage	2026-12-30 12:13:50.864098+00	\N	{manage}	5
Te0UtLBtk-hp0iRlKXQRAIULKbOZeKBJOQPEhI0Yh4Q	backend	2026-12-30 12:13:00.129219+00	\N	{read,write,manage}	1
bSiosRqYwq2zrvJ_cDnxbjajV8wJ7siPey7NzudC-1U	write	2026-12-30 12:13:40.749368+00	\N	{write}	4
uCEvKhCiBOPQ19OOsvThzEbijpQZ_sctCwhd3GaiymM	former	2026-12-30 12:13:05.361648+00	2026-12-30 12:14:36.259442+00	{read,write,manage}	2
\.

COPY assistant_tokens (token_id, hash, user_id, name, created_at, used_at, issuer, expires_at, scope, redirect_uri) FROM STDIN;
131731339106844672	P2MZQPWq37lXaLlcFpnpa_q5yPrwlY-HqDboUXJdHPI	131731293481205760	Laptop	2026-12-30 12:13:18.693594+00	\N		\N	write	\N
131731514441334784	aySc7LqgG4yZRf3nB23JeGtBYZr4-DhvHRLPd24dJX0	131731291946090496	Kiosk	2026-12-30 12:14:00.496296+00	\N	k5	2027-01-29 12:14:00+00	write	\N
131731521185775616	35S7AjwbOphrl28oyK8FEtfE95kvPvjBq2EbddIlyTg	131731293481205760	confidential client	2026-12-30 12:14:02.104247+00	\N		2027-03-30 12:14:02.229984+00	write	https://assistant.example/callback
131731521919778816	Lz_aH0ABh2S7kOHSLqzhGfVG0vNgezFH4govKFpZv9I	131731291946090496	public client	2026-12-30 12:14:02.279799+00	\N	k5	2027-01-29 12:14:00+00	read	https://assistant.example/callback
131731522519564288	gEt4fEpsqQ5LtJmQRq_2uvm_F4XoqoaJPv9dEl9XvzE	131731297654538240	public client	2026-12-30 12:14:02.422097+00	\N		2026-12-30 12:24:02.421584+00	write	https://assistant.example/callback
\.

COPY audit_log (number, at, user_id, application, action, target, address, detail) FROM STDIN;
1	2026-12-30 12:13:00.129219+00	\N	kodama	api_key_made	backend		\N
2	2026-12-30 12:13:05.361648+00	\N	kodama	api_key_made	former		\N
3	2026-12-30 12:13:06.822677+00	131731289316261888	\N	user_registered	131731289316261888	127.0.0.1	\N
4	2026-12-30 12:13:07.449855+00	131731291946090496	\N	user_registered	131731291946090496	127.0.0.1	\N
5	2026-12-30 12:13:07.816005+00	131731293481205760	\N	user_registered	131731293481205760	127.0.0.1	\N
6	2026-12-30 12:13:08.282988+00	131731295439945728	\N	user_registered	131731295439945728	127.0.0.1	\N
7	2026-12-30 12:13:08.810049+00	131731297654538240	\N	user_registered	131731297654538240	127.0.0.1	\N
8	2026-12-30 12:13:16.925527+00	131731289316261888	\N	retention_changed	131731331544514560	127.0.0.1	days: 36500
9	2026-12-30 12:13:16.964998+00	131731289316261888	\N	hold_made	131731331544514560	127.0.0.1	Case 1
10	2026-12-30 12:13:17.191282+00	131731289316261888	\N	hold_made	131731297654538240	127.0.0.1	Case 2
11	2026-12-30 12:13:17.224743+00	131731289316261888	\N	hold_released	131731297654538240	127.0.0.1	\N
12	2026-12-30 12:13:17.340327+00	131731293481205760	\N	room_archived	131731333058658304	127.0.0.1	last year
13	2026-12-30 12:13:17.443942+00	131731289316261888	\N	user_created	131731333868158976	127.0.0.1	\N
14	2026-12-30 12:13:17.628184+00	131731289316261888	\N	bot_added	131731334639910912	127.0.0.1	deployer
15	2026-12-30 12:13:17.694607+00	131731289316261888	\N	bot_renewed	131731334639910912	127.0.0.1	\N
16	2026-12-30 12:13:17.80566+00	131731289316261888	\N	webhook_made	131731333624889344	127.0.0.1	CI
17	2026-12-30 12:13:18.013601+00	131731289316261888	\N	webhook_made	131731333624889344	127.0.0.1	Old
18	2026-12-30 12:13:18.042088+00	131731289316261888	\N	webhook_ended	131731333624889344	127.0.0.1	Old
19	2026-12-30 12:13:18.092671+00	131731289316261888	\N	listener_added	131731333624889344	127.0.0.1	http://receiver.invalid/events
20	2026-12-30 12:13:18.154518+00	131731289316261888	\N	listener_added	131731333624889344	127.0.0.1	http://receiver.invalid/failing
21	2026-12-30 12:13:18.693594+00	131731293481205760	\N	assistant_added	131731293481205760	127.0.0.1	Laptop
22	2026-12-30 12:13:18.79828+00	131731293481205760	\N	assistant_added	131731293481205760	127.0.0.1	Old
23	2026-12-30 12:13:18.819398+00	131731293481205760	\N	assistant_removed	131731293481205760	127.0.0.1	\N
24	2026-12-30 12:13:18.881363+00	131731289316261888	\N	import_started	131731339832459264	127.0.0.1	\N
25	2026-12-30 12:13:20.143093+00	131731345188585472	\N	user_registered	131731345188585472	127.0.0.1	\N
26	2026-12-30 12:13:20.638911+00	131731345188585472	\N	second_step_on	131731345188585472	127.0.0.1	\N
27	2026-12-30 12:13:21.747358+00	131731289316261888	\N	passkey_added	131731289316261888	127.0.0.1	\N
28	2026-12-30 12:13:22.407387+00	131731293481205760	\N	identity_linked	131731293481205760	127.0.0.1	company
29	2026-12-30 12:13:22.425051+00	131731289316261888	\N	identity_linked	131731297654538240	127.0.0.1	company
30	2026-12-30 12:13:22.472643+00	131731289316261888	\N	invite_made	131731354957119488	127.0.0.1	\N
31	2026-12-30 12:13:22.925635+00	131731356857139200	\N	user_registered	131731356857139200	127.0.0.1	invitation 131731354957119488
32	2026-12-30 12:13:22.964798+00	131731293481205760	\N	invite_made	131731357020717056	127.0.0.1	\N
33	2026-12-30 12:13:23.00787+00	131731289316261888	\N	invite_made	131731357201072128	127.0.0.1	\N
34	2026-12-30 12:13:23.03384+00	131731289316261888	\N	invite_ended	131731357201072128	127.0.0.1	\N
35	2026-12-30 12:13:23.643246+00	131731359868649472	\N	user_registered	131731359868649472	127.0.0.1	\N
36	2026-12-30 12:13:23.682918+00	131731289316261888	\N	reset_made	131731359868649472	127.0.0.1	\N
37	2026-12-30 12:13:23.769331+00	131731289316261888	\N	user_changed	131731356857139200	127.0.0.1	email
38	2026-12-30 12:13:24.247906+00	\N	mail	reset_made	131731356857139200		\N
39	2026-12-30 12:13:25.14256+00	131731289316261888	\N	invite_made	131731366155911168	127.0.0.1	\N
40	2026-12-30 12:13:25.434964+00	131731289316261888	\N	invite_made	131731367380647936	127.0.0.1	\N
41	2026-12-30 12:13:25.46153+00	131731289316261888	\N	user_changed	131731293481205760	127.0.0.1	email
42	2026-12-30 12:13:26.095389+00	131731370153082880	\N	user_registered	131731370153082880	127.0.0.1	\N
43	2026-12-30 12:13:26.128461+00	131731289316261888	\N	user_deactivated	131731370153082880	127.0.0.1	\N
44	2026-12-30 12:13:26.664745+00	131731372539641856	\N	user_registered	131731372539641856		\N
45	2026-12-30 12:13:26.75492+00	131731289316261888	\N	hold_made	131731372539641856	127.0.0.1	Case 3
46	2026-12-30 12:13:26.774827+00	131731289316261888	\N	user_removed	131731372539641856	127.0.0.1	\N
47	2026-12-30 12:13:33.803498+00	\N	kodama	api_key_made	read		\N
48	2026-12-30 12:13:40.749368+00	\N	kodama	api_key_made	write		\N
49	2026-12-30 12:13:50.864098+00	\N	kodama	api_key_made	manage		\N
50	2026-12-30 12:13:52.396875+00	131731289316261888	\N	slow_mode_changed	131731480345837568	127.0.0.1	3600
51	2026-12-30 12:13:52.513032+00	131731293481205760	\N	message_reported	131731480954011648	127.0.0.1	\N
52	2026-12-30 12:13:52.53398+00	131731291946090496	\N	message_reported	131731481042092032	127.0.0.1	\N
53	2026-12-30 12:13:52.546581+00	131731289316261888	\N	report_closed	131731481042092032	127.0.0.1	\N
54	2026-12-30 12:13:52.601821+00	131731289316261888	\N	retention_changed	131731481218252800	127.0.0.1	days: 36500
55	2026-12-30 12:13:52.720444+00	131731289316261888	\N	message_reported	131731481826426880	127.0.0.1	\N
56	2026-12-30 12:13:52.752081+00	131731289316261888	\N	room_deleted	131731481218252800	127.0.0.1	Short-lived
57	2026-12-30 12:13:52.871702+00	131731289316261888	\N	user_banned	131731291946090496	127.0.0.1	131731480345837568
58	2026-12-30 12:13:53.076972+00	131731291946090496	\N	user_blocked	131731297654538240	127.0.0.1	\N
59	2026-12-30 12:13:53.173973+00	131731291946090496	\N	user_blocked	131731293481205760	127.0.0.1	\N
60	2026-12-30 12:13:53.271454+00	131731291946090496	\N	user_unblocked	131731293481205760	127.0.0.1	\N
61	2026-12-30 12:13:53.432858+00	131731289316261888	\N	settings_changed		127.0.0.1	blocked_words: 2
62	2026-12-30 12:13:53.915824+00	131731293481205760	\N	listener_added	131731485467082752	127.0.0.1	http://receiver.invalid/paused
63	2026-12-30 12:13:53.999509+00	131731293481205760	\N	listener_added	131731485467082752	127.0.0.1	http://receiver.invalid/resumed
64	2026-12-30 12:13:54.184743+00	131731289316261888	\N	listener_confirmed	131731485467082752	127.0.0.1	http://receiver.invalid/resumed
65	2026-12-30 12:13:54.883111+00	131731490898706432	\N	user_registered	131731490898706432	127.0.0.1	\N
66	2026-12-30 12:13:54.934628+00	131731289316261888	\N	user_changed	131731490898706432	127.0.0.1	guest: true
67	2026-12-30 12:13:54.934628+00	131731289316261888	\N	user_changed	131731490898706432	127.0.0.1	expires_at: 2099-01-01T00:00:00Z
68	2026-12-30 12:13:54.987961+00	131731289316261888	\N	invite_made	131731491334914048	127.0.0.1	\N
69	2026-12-30 12:13:55.029706+00	131731289316261888	\N	group_created	131731491519463424	127.0.0.1	designers
70	2026-12-30 12:13:55.029706+00	131731289316261888	\N	group_changed	131731491519463424	127.0.0.1	designers
71	2026-12-30 12:13:55.078798+00	131731289316261888	\N	group_member_added	131731297654538240	127.0.0.1	designers
72	2026-12-30 12:13:55.483525+00	\N	company	group_created	131731493448843264	127.0.0.1	research
73	2026-12-30 12:13:55.483525+00	\N	company	group_member_added	131731293481205760	127.0.0.1	research
74	2026-12-30 12:13:55.629604+00	\N	manage	user_created	131731494027657216	127.0.0.1	\N
75	2026-12-30 12:13:55.71974+00	\N	manage	user_created	131731494405144576	127.0.0.1	\N
76	2026-12-30 12:13:55.804705+00	\N	manage	user_deactivated	131731494405144576	127.0.0.1	\N
77	2026-12-30 12:13:55.838255+00	\N	manage	group_created	131731494904266752	127.0.0.1	sales
78	2026-12-30 12:13:57.099595+00	131731289316261888	\N	user_created	131731499987763200	127.0.0.1	ldap
79	2026-12-30 12:13:57.099595+00	131731289316261888	\N	user_created	131731499987763201	127.0.0.1	ldap
80	2026-12-30 12:13:57.099595+00	131731289316261888	\N	user_created	131731499987763202	127.0.0.1	ldap
81	2026-12-30 12:13:57.115543+00	131731289316261888	\N	group_created	131731500289753088	127.0.0.1	accounting
82	2026-12-30 12:13:57.159199+00	131731289316261888	\N	directory_synced		127.0.0.1	Users: 3 created, 0 updated, 0 deactivated, 0 reactivated. Groups: 1 created, 0 updated, 0 deleted. Problems: 0.
83	2026-12-30 12:13:57.311311+00	131731289316261888	\N	user_deactivated	131731499987763200	127.0.0.1	ldap
84	2026-12-30 12:13:57.35371+00	131731289316261888	\N	directory_synced		127.0.0.1	Users: 0 created, 0 updated, 1 deactivated, 0 reactivated. Groups: 0 created, 0 updated, 0 deleted. Problems: 0.
85	2026-12-30 12:13:58.610746+00	131731289316261888	\N	admin_named	131731499987763202	127.0.0.1	\N
86	2026-12-30 12:14:00.216801+00	131731289316261888	\N	token_issued	131731291946090496	127.0.0.1	expires at 2027-01-29T12:14:00.216800848Z
87	2026-12-30 12:14:00.341201+00	131731289316261888	\N	credential_revoked	131731291946090496	127.0.0.1	131731513258541056
88	2026-12-30 12:14:00.402212+00	131731289316261888	\N	token_issued	131731291946090496	127.0.0.1	expires at 2027-01-29T12:14:00.402211987Z
89	2026-12-30 12:14:00.445169+00	\N	manage	token_issued	131731291946090496	127.0.0.1	expires at 2027-01-29T12:14:00.445168640Z
90	2026-12-30 12:14:00.46924+00	\N	former	token_issued	131731291946090496	127.0.0.1	expires at 2027-01-29T12:14:00.469240446Z
91	2026-12-30 12:14:00.496296+00	131731291946090496	\N	assistant_added	131731291946090496	127.0.0.1	Kiosk
92	2026-12-30 12:14:00.852842+00	131731515934507008	\N	user_registered	131731515934507008	127.0.0.1	\N
93	2026-12-30 12:14:00.883434+00	\N	manage	token_issued	131731515934507008	127.0.0.1	expires at 2027-01-29T12:14:00.883434227Z
94	2026-12-30 12:14:00.912525+00	131731515934507008	\N	sign_in_ended	131731515934507008	127.0.0.1	\N
95	2026-12-30 12:14:01.354949+00	131731297654538240	\N	sign_in_code_created	131731297654538240	127.0.0.1	\N
96	2026-12-30 12:14:01.569685+00	131731289316261888	\N	rooms_exported		127.0.0.1	\N
97	2026-12-30 12:14:01.98488+00	131731289316261888	\N	rooms_exported		127.0.0.1	\N
98	2026-12-30 12:14:02.104247+00	131731293481205760	\N	assistant_added	131731293481205760	127.0.0.1	confidential client (OAuth, write, assistant.example)
99	2026-12-30 12:14:02.279799+00	131731291946090496	\N	assistant_added	131731291946090496	127.0.0.1	public client (OAuth, read, assistant.example)
100	2026-12-30 12:14:02.349007+00	131731293481205760	\N	assistant_added	131731293481205760	127.0.0.1	public client (OAuth, write, assistant.example)
101	2026-12-30 12:14:02.395511+00	\N	\N	assistant_removed	131731293481205760	127.0.0.1	public client (OAuth, write, assistant.example): revoked by the client
102	2026-12-30 12:14:02.422097+00	131731297654538240	\N	assistant_added	131731297654538240	127.0.0.1	public client (OAuth, write, assistant.example)
103	2026-12-30 12:14:02.450197+00	131731289316261888	\N	bot_added	131731522637004800	127.0.0.1	ops; rights: read, write, users, rooms; protocol: slack
104	2026-12-30 12:14:03.564636+00	131731522637004800	\N	room_handed_over	131731293481205760	127.0.0.1	incidents (131731526722256896)
105	2026-12-30 12:14:05.860727+00	131731289316261888	\N	bot_added	131731536939581440	127.0.0.1	socket
106	2026-12-30 12:14:08.77896+00	131731289316261888	\N	settings_changed		127.0.0.1	link_previews: true
107	2026-12-30 12:14:20.505523+00	131731598365163520	\N	user_registered	131731598365163520	127.0.0.1	\N
108	2026-12-30 12:14:20.859891+00	131731599849947136	\N	user_registered	131731599849947136	127.0.0.1	\N
109	2026-12-30 12:14:21.248055+00	131731601481531392	\N	user_registered	131731601481531392	127.0.0.1	\N
110	2026-12-30 12:14:21.282141+00	131731289316261888	\N	user_changed	131731601481531392	127.0.0.1	email
111	2026-12-30 12:14:21.60439+00	131731289316261888	\N	group_created	131731602974703616	127.0.0.1	on-call
112	2026-12-30 12:14:21.60439+00	131731289316261888	\N	group_changed	131731602974703616	127.0.0.1	on-call
113	2026-12-30 12:14:22.059175+00	131731604883111936	\N	user_registered	131731604883111936	127.0.0.1	\N
114	2026-12-30 12:14:22.090571+00	131731289316261888	\N	group_member_added	131731604883111936	127.0.0.1	on-call
115	2026-12-30 12:14:22.116857+00	131731598365163520	\N	listener_added	131731601536057344	127.0.0.1	http://receiver.invalid/streams
116	2026-12-30 12:14:23.233978+00	131731289316261888	\N	settings_changed		127.0.0.1	name: 森の Team, registration: open, invites: members, emoji: members, edit_window_s: 86400, max_file_size: 50000000, retention_days: 36500, room_retention: owners, email_domains: [example.com], file_quota_per_person: 900000000
117	2026-12-30 12:14:36.259442+00	\N	kodama	api_key_revoked	former		\N
118	2026-12-30 12:14:36.887839+00	131731297654538240	\N	room_deleted	131731305887956992	127.0.0.1	old news
119	2026-12-30 12:14:36.984856+00	131731289316261888	\N	settings_changed		127.0.0.1	meeting_url_template: https://chat.example.com/meet/{id}
120	2026-12-30 12:14:40.907319+00	131731289316261888	\N	group_member_removed	131731604883111936	127.0.0.1	on-call
121	2026-12-30 12:14:40.936083+00	131731289316261888	\N	group_member_added	131731515934507008	127.0.0.1	on-call
\.

COPY bot_events (event_id, subscription_id, after_seq, kind, seq, user_id, detail, happened_at, attempts, retry_reason, due_at) FROM STDIN;
9	4	3	joined	\N	131731536939581440	131731293481205760	2026-12-30 12:14:05.894427+00	6	http_error	1970-01-01 00:00:00+00
10	5	3	joined	\N	131731536939581440	131731293481205760	2026-12-30 12:14:05.894447+00	0		-infinity
11	4	4	reaction_added	4	131731293481205760	:blossom:	2026-12-30 12:14:06.013477+00	0		-infinity
12	5	4	reaction_added	4	131731293481205760	:blossom:	2026-12-30 12:14:06.014115+00	0		-infinity
13	1	0	user_changed	\N	131731601481531392	\N	2026-12-30 12:14:21.283566+00	5	http_error	1970-01-01 00:00:00+00
\.

COPY bot_socket_tickets (hash, token_id, expires_at) FROM STDIN;
5rQVeE2TXaVwIcv-Ja85hAzQN7vlVsm_oXSFOWqX9Tg	131731536939581441	2026-12-30 12:15:05.918491+00
\.

COPY bot_subscriptions (subscription_id, user_id, room_id, queued_seq, due_at) FROM STDIN;
1	131731522637004800	\N	0	2026-12-30 12:14:52.867367+00
3	131731522637004800	131731526445432832	0	2026-12-30 12:14:03.641606+00
4	131731522637004800	131731526722256896	3	2026-12-30 12:15:09.862851+00
5	131731536939581440	131731526722256896	3	-infinity
\.

COPY bot_tokens (token_id, hash, user_id, ended_at) FROM STDIN;
131731334639910913	hcsMuh78u3nq6-UxLqLYZXqQcB99ThvoPW63q1H4xiE	131731334639910912	2026-12-30 12:13:17.694607+00
131731334916734976	yjtSyEAKN77Ym_Mg-rndlbn7dhdWoEW_Oi9z9ylZILY	131731334639910912	\N
131731522637004801	rjC15VO4KAxa5Hjrp5BKQBwJ6zV6Qs2HRjGF6X1qQds	131731522637004800	\N
131731536939581441	_sf66Cr9VlLgZB_JcB-H1hT62WLl_DLbype3t6bNlSA	131731536939581440	\N
\.

COPY bots (user_id, url, secret, rights, commands, created_at, used_at, protocol, grants) FROM STDIN;
131731334639910912	http://receiver.invalid/bot	whsec_d/gORuAP+Dq/DkO+AbOWPDXTfJsZbwHs	{read,write}	[["deploy", "version", "Deploys"]]	2026-12-30 12:13:17.628184+00	2026-12-30 12:13:17.755522+00	kodama	{}
131731522637004800	http://receiver.invalid/slack	whsec_a9q3oDXzGxpMaOwKNwYN89lnO69Ag6qI	{read,write}	[["ship", "", ""]]	2026-12-30 12:14:02.450197+00	2026-12-30 12:14:02.476868+00	slack	{users,rooms}
131731536939581440	\N	\N	{read,write}	[]	2026-12-30 12:14:05.860727+00	2026-12-30 12:14:05.906372+00	slack	{}
\.

COPY call_participants (call_id, user_id, device_id, session_id, position, member_since, seen_at) FROM STDIN;
131731667868975104	131731598365163520	phone-7	kodama-1-b1eaf4b3:4	0	2026-12-30 12:14:21.261888+00	2026-12-30 12:14:37.070839+00
131731667868975104	131731599849947136	phone-8	kodama-1-b1eaf4b3:5	1	2026-12-30 12:14:21.261888+00	2026-12-30 12:14:37.184425+00
\.

COPY calls (call_id, room_id, version, starter_id, user_ids, ringing_ids, meeting_url, client_id, started_at, active_at, ended_at, posted_at) FROM STDIN;
131731574226944000	131731540731232256	1	131731293481205760	{131731293481205760}	{131731289316261888,131731291946090496,131731297654538240,131731334639910912}	\N	e5f9b43a-3199-4b00-b5ac-0ff36b9cb63b	2026-12-30 12:14:14.733018+00	\N	2026-12-30 12:14:15.041162+00	2026-12-30 12:14:15.197972+00
131731576231821312	131731540731232256	3	131731293481205760	{131731293481205760,131731297654538240}	{131731289316261888,131731334639910912,131731291946090496}	\N	6d56800a-0017-4eec-b41d-5ed73ef3435f	2026-12-30 12:14:15.22259+00	2026-12-30 12:14:15.300694+00	2026-12-30 12:14:16.342415+00	2026-12-30 12:14:16.442031+00
131731667868975104	131731601536057344	2	131731598365163520	{131731598365163520,131731599849947136}	{131731604883111936,131731601481531392}	https://chat.example.com/meet/c33xi2zwa542iv6o219g6jpxf0g9ble	b527a4fa-b98e-4bb0-8349-a70c94488936	2026-12-30 12:14:37.070839+00	2026-12-30 12:14:37.184425+00	\N	\N
\.

COPY code_uses (code_id, user_id) FROM STDIN;
131731354957119488	131731356857139200
\.

COPY codes (code_id, kind, hash, user_id, room_ids, uses_left, created_at, expires_at, email, undeliverable, issuer, for_guests, guest_seconds) FROM STDIN;
1	reset	ROQQVOi8ZYjPs1KL35sa59RmfU1bZKi9cNpK4D5Bwgo	131731359868649472	{}	1	2026-12-30 12:13:23.682918+00	2026-12-31 12:13:23.682918+00	\N	\N	i131731289316261888_0_131731289395953664	f	\N
2	reset	WtCh7Ppq8KJ-OQQ9kiMk3ZkykaI8ejine7DIUIqTA9k	131731356857139200	{}	1	2026-12-30 12:13:24.247906+00	2026-12-31 12:13:24.247906+00	\N	\N		f	\N
131731354957119488	invite	X9MRUz-EwFHreYDPOjZmvLZfdWcfd13vfU9hNeXTj5g	131731289316261888	{131731311982280704}	2	2026-12-30 12:13:22.472643+00	2027-01-06 12:13:22.472643+00	\N	\N		f	\N
131731357020717056	invite	EVsg7brA0VOvyvDVpSkUp3O1b_pWQCfH5gnYGcdFkKc	131731293481205760	{}	\N	2026-12-30 12:13:22.964798+00	2027-01-06 12:13:22.964798+00	\N	\N		f	\N
131731357201072128	invite	9gnKr9G5Z7HUUPDzafGZh8brdyPoQzFCSmpbJsVNZ18	131731289316261888	{}	\N	2026-12-30 12:13:23.00787+00	2026-12-30 12:13:23.03384+00	\N	\N		f	\N
131731366155911168	invite	wW8Pc5QriVvUCzNtTGbp9Y4FpDzP6UF_za7PNBlNqNc	131731289316261888	{}	1	2026-12-30 12:13:25.14256+00	2027-01-06 12:13:25.14256+00	sent@example.com	\N		f	\N
131731367380647936	invite	US17ruY_OjaHvImM6vdEqk-aiSY2X2-VePfb3udyVYY	131731289316261888	{}	1	2026-12-30 12:13:25.434964+00	2027-01-06 12:13:25.434964+00	queued@example.com	\N		f	\N
131731491334914048	invite	mrBQ1H4IROlwN1TLJiph90Y1AlJWAONNwkkMnkoQB6E	131731289316261888	{131731488189186048}	\N	2026-12-30 12:13:54.987961+00	2027-01-06 12:13:54.987961+00	\N	\N		t	86400
\.

COPY deleted_rooms (room_id, deleted_at, last_seq, held_seq, last_rev) FROM STDIN;
131731305887956992	2026-12-30 12:14:36.887949+00	1	0	0
\.

COPY device_cursors (user_id, device_id, room_id, last_seq) FROM STDIN;
131731291946090496	phone-1	131731304298315776	1
131731291946090496	phone-1	131731305212674048	7
\.

COPY direct_pushes (push_id, user_id, device_id, room_id, seq, created_at, due_at, attempts, outcome, detail, call_id, caller_id, stop_reason, is_leased) FROM STDIN;
1	131731293481205760	phone-2	131731540731232256	10	2026-12-30 12:14:14.249348+00	\N	1	accepted	\N	\N	\N	\N	f
2	131731289316261888	phone-0	131731540731232256	\N	2026-12-30 12:14:14.731916+00	\N	2	accepted	\N	131731574226944000	131731293481205760	missed	f
3	131731289316261888	phone-0	131731540731232256	\N	2026-12-30 12:14:15.222134+00	\N	2	accepted	\N	131731576231821312	131731293481205760	missed	f
4	131731599849947136	phone-8	131731601536057344	\N	2026-12-30 12:14:37.070693+00	\N	0	pending	\N	131731667868975104	131731598365163520	answered	f
5	131731601481531392	phone-9	131731601536057344	\N	2026-12-30 12:14:37.070693+00	2026-12-30 12:15:22.070693+00	1	accepted	\N	131731667868975104	131731598365163520	\N	f
\.

COPY email_recipients (user_id, enabled, language, unsubscribe_token, next_at) FROM STDIN;
131731291946090496	f	ja	07d50038-4b57-43dd-991f-9b0c5236cddc	1970-01-01 00:00:00+00
131731293481205760	t	\N	9bf86555-adaf-4a35-811a-4daeb47a1a87	2026-12-30 12:19:14.804+00
131731601481531392	t	\N	0a45bbf0-0c6a-4b12-9329-58bef9b1e426	2026-12-30 12:19:23.172+00
\.

COPY email_usage (user_id, kind, expires_at) FROM STDIN;
131731356857139200	reset	2026-12-30 13:13:24.221976+00
\.

COPY emoji (name, picture_id, content_type, picture, user_id, created_at) FROM STDIN;
blossom	WfwkK807AURNT9JJsmVwRw	image/png	\\x89504e470d0a1a0a0000000d4948445200000020000000200806000000737a7af4000000a749444154785ea5cc2112c0300cc0b03e7d3fef8263a42b90a1cffdee7d715eeda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50dd73ee8bf36a9aa9c8504d331519aa69a6224335cd5464a8a6998a0cd5345391a19a662a3254d34c45866a9aa9c8504d331519aa69a6224335cd5464a8a6998a0cd5345391a19a662a32443fb980f87955a887bc0000000049454e44ae426082	131731289316261888	2026-12-30 12:13:12.685663+00
\.

COPY expected_identities (identity_id, provider, subject, email, user_id, created_at) FROM STDIN;
131731354759987200	company	subject-of-ken	\N	131731297654538240	2026-12-30 12:13:22.425051+00
\.

COPY export_runs (export_id, format, state, claimed, rooms, all_rooms, messages, updated_at) FROM STDIN;
131731518929240064	kodama	done	t	16	16	37	2026-12-30 12:14:01.962612+00
131731520669876224	kodama	running	f	0	0	0	2026-12-30 12:14:01.981248+00
\.

COPY external_ids (kind, external_id, id) FROM STDIN;
room	ticket:7	131731334249840640
user	crm:42	131731333868158976
\.

COPY file_copies (file_id, blob_id) FROM STDIN;
131731547853160448	131731546158661632
\.

COPY file_figures (kind, id, files, bytes) FROM STDIN;
all	0	8	10898
person	131731293481205760	3	6964
person	131731297654538240	2	3917
person	131731341367574528	1	8
person	131731522637004800	1	3
person	131731598365163520	1	6
room	131731311982280704	3	6964
room	131731331544514560	1	6
room	131731341992525824	1	8
room	131731531751227392	1	3
room	131731540731232256	1	3911
room	131731601536057344	1	6
\.

COPY files (file_id, room_id, user_id, seq, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, title) FROM STDIN;
131731321041977344	131731311982280704	131731293481205760	8	桜.png	image/png	6948	\\x3a65d5cc03c06427af7de006270dc821815abaa286a693ba61c23e9b7bffa28e	900	900	\N	{360}	2026-12-30 12:13:16.489+00	\N
131731330005204992	131731311982280704	131731293481205760	8	notes.txt	text/plain	10	\\xf05b80fc09f14f600c158f9a3c7fc2fdd48e3e51008d0d75e5ea38a0c4476c79	\N	\N	\N	{}	2026-12-30 12:13:16.562+00	\N
131731342290321408	131731341992525824	131731341367574528	1	plan.txt	text/plain	8	\\xaab8f06fecd1c041e9a3d5a86114f9e522b546918db8503a045fe4a423b3642a	\N	\N	\N	{}	2026-12-30 12:13:19.482+00	\N
131731518174265344	131731311982280704	131731297654538240	10	linked.txt	text/plain	6	\\x2272bea616a05ae194c58b63752b39924a7beed67597c20dcb5586d1ee517290	\N	\N	\N	{}	2026-12-30 12:14:01.426+00	\N
131731531751227392	131731526722256896	131731522637004800	3	log.txt	text/plain	3	\\x836ff184e7b41b1e13cb5fd89fa1de98dbbab99e9d2918913ff43b86a5c7c213	\N	\N	\N	{}	2026-12-30 12:14:04.722+00	Build log
131731547853160448	131731540731232256	131731297654538240	6	map.png	image/png	3911	\\x3de987ccd2a101a30c170dc81a77bdb6ff5b4b5f8d3df3b8bf1bf457fc49cc64	600	600	\N	{360}	2026-12-30 12:14:08.45422+00	\N
131731602337169408	131731601536057344	131731598365163520	\N	agenda.txt	text/plain	6	\\xdf71fb0bd94cb72795bae4dce7bb6bd33efa6f7aa7ad11d78bfd6f734ca30e0b	\N	\N	\N	{}	infinity	\N
\.

COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM STDIN;
1	1	schema	SQL	V1__schema.sql	33182772	kodama	2026-12-30 12:12:49.366076	57	t
2	2	departures	SQL	V2__departures.sql	668353517	kodama	2026-12-30 12:12:49.487648	4	t
3	3	push	SQL	V3__push.sql	-1041594556	kodama	2026-12-30 12:12:49.503565	41	t
4	4	sign ins	SQL	V4__sign_ins.sql	-1381695362	kodama	2026-12-30 12:12:49.568815	7	t
5	5	push payload	SQL	V5__push_payload.sql	1017466689	kodama	2026-12-30 12:12:49.592103	5	t
6	6	room events	SQL	V6__room_events.sql	-352448457	kodama	2026-12-30 12:12:49.604695	8	t
7	8	people	SQL	V8__people.sql	1022976212	kodama	2026-12-30 12:12:49.63167	39	t
8	8.1	search keys	SQL	V8_1__search_keys.sql	-358791742	kodama	2026-12-30 12:12:49.69755	14	t
9	9	message changes	SQL	V9__message_changes.sql	1750188368	kodama	2026-12-30 12:12:49.735609	22	t
10	10	saved messages	SQL	V10__saved_messages.sql	-1493180948	kodama	2026-12-30 12:12:49.779645	15	t
11	11	marked unread	SQL	V11__marked_unread.sql	-593286440	kodama	2026-12-30 12:12:49.813242	9	t
12	12	threads	SQL	V12__threads.sql	-2045066855	kodama	2026-12-30 12:12:49.833437	36	t
13	13	profiles	SQL	V13__profiles.sql	1148636297	kodama	2026-12-30 12:12:49.917433	23	t
14	14	followers	SQL	V14__followers.sql	-1423997583	kodama	2026-12-30 12:12:49.970919	15	t
15	15	identities	SQL	V15__identities.sql	1680114033	kodama	2026-12-30 12:12:50.007245	16	t
16	16	mentions	SQL	V16__mentions.sql	1525862078	kodama	2026-12-30 12:12:50.047431	13	t
17	17	named by edits	SQL	V17__named_by_edits.sql	-157546770	kodama	2026-12-30 12:12:50.081191	6	t
18	18	second steps	SQL	V18__second_steps.sql	-323725300	kodama	2026-12-30 12:12:50.098007	28	t
19	19	letters	SQL	V19__letters.sql	-709117323	kodama	2026-12-30 12:12:50.135329	23	t
20	20	passkeys	SQL	V20__passkeys.sql	-49525787	kodama	2026-12-30 12:12:50.171596	20	t
21	21	archived rooms	SQL	V21__archived_rooms.sql	465329681	kodama	2026-12-30 12:12:50.216857	16	t
22	21.1	email domains	SQL	V21_1__email_domains.sql	-2130252879	kodama	2026-12-30 12:12:50.256144	17	t
23	21.2	expected identities	SQL	V21_2__expected_identities.sql	1875658855	kodama	2026-12-30 12:12:50.303107	31	t
24	22	retention	SQL	V22__retention.sql	-901826555	kodama	2026-12-30 12:12:50.3504	55	t
25	24	quiet days	SQL	V24__quiet_days.sql	332365328	kodama	2026-12-30 12:12:50.428698	8	t
26	25	files	SQL	V25__files.sql	-1781271649	kodama	2026-12-30 12:12:50.458006	60	t
27	26	uploads	SQL	V26__uploads.sql	-221190461	kodama	2026-12-30 12:12:50.545332	22	t
28	27	file figures	SQL	V27__file_figures.sql	-1895004386	kodama	2026-12-30 12:12:50.585546	27	t
29	28	emoji	SQL	V28__emoji.sql	-1501151050	kodama	2026-12-30 12:12:50.628469	17	t
30	29	applications	SQL	V29__applications.sql	-1552935959	kodama	2026-12-30 12:12:50.660206	24	t
31	30	imports	SQL	V30__imports.sql	-858945848	kodama	2026-12-30 12:12:50.702478	35	t
32	31	webhooks	SQL	V31__webhooks.sql	917850344	kodama	2026-12-30 12:12:50.78084	32	t
33	32	assistants	SQL	V32__assistants.sql	1290705154	kodama	2026-12-30 12:12:50.841586	33	t
34	33	listeners	SQL	V33__listeners.sql	1708791254	kodama	2026-12-30 12:12:50.89703	22	t
35	34	import runs	SQL	V34__import_runs.sql	225358839	kodama	2026-12-30 12:12:50.948714	14	t
36	35	bots	SQL	V35__bots.sql	-1624654982	kodama	2026-12-30 12:12:50.986933	49	t
37	36	imported files	SQL	V36__imported_files.sql	-1389025519	kodama	2026-12-30 12:12:51.057673	17	t
38	37	events from	SQL	V37__events_from.sql	-2059204171	kodama	2026-12-30 12:12:51.091465	20	t
39	38	plain messages	SQL	V38__plain_messages.sql	1089628188	kodama	2026-12-30 12:12:51.126835	46	t
40	39	oldest messages	SQL	V39__oldest_messages.sql	-1620842287	kodama	2026-12-30 12:12:51.199443	12	t
41	40	remote messages	SQL	V40__remote_messages.sql	-1046159809	kodama	2026-12-30 12:12:51.226543	33	t
42	41	remote rev	SQL	V41__remote_rev.sql	-606480278	kodama	2026-12-30 12:12:51.273048	11	t
43	42	credentials	SQL	V42__credentials.sql	734357925	kodama	2026-12-30 12:12:51.312063	46	t
44	45	paused listeners	SQL	V45__paused_listeners.sql	-1687052117	kodama	2026-12-30 12:12:51.390887	48	t
45	46	bot accounts	SQL	V46__bot_accounts.sql	616241327	kodama	2026-12-30 12:12:51.46172	17	t
46	47	change times	SQL	V47__change_times.sql	-116594928	kodama	2026-12-30 12:12:51.496769	17	t
47	50	email limits	SQL	V50__email_limits.sql	-1939113132	kodama	2026-12-30 12:12:51.527044	13	t
48	52	export runs	SQL	V52__export_runs.sql	1640739403	kodama	2026-12-30 12:12:51.553077	12	t
49	53	former room names	SQL	V53__former_room_names.sql	-1305615987	kodama	2026-12-30 12:12:51.580141	15	t
50	54	unread mentions	SQL	V54__unread_mentions.sql	-230083102	kodama	2026-12-30 12:12:51.621696	11	t
51	55	guests	SQL	V55__guests.sql	1880275612	kodama	2026-12-30 12:12:51.649289	20	t
52	56	groups	SQL	V56__groups.sql	1031141263	kodama	2026-12-30 12:12:51.681773	32	t
53	57	moderation	SQL	V57__moderation.sql	-149645175	kodama	2026-12-30 12:12:51.73475	50	t
54	58	ldap	SQL	V58__ldap.sql	-1287443421	kodama	2026-12-30 12:12:51.805694	10	t
55	59	scim	SQL	V59__scim.sql	268545788	kodama	2026-12-30 12:12:51.829224	9	t
56	60	group mentions	SQL	V60__group_mentions.sql	927098236	kodama	2026-12-30 12:12:51.84577	18	t
57	61	polls and forwards	SQL	V61__polls_and_forwards.sql	-57864490	kodama	2026-12-30 12:12:51.874219	25	t
58	62	topics and sidebars	SQL	V62__topics_and_sidebars.sql	2007481422	kodama	2026-12-30 12:12:51.913449	31	t
59	63	scheduled messages	SQL	V63__scheduled_messages.sql	-1123244908	kodama	2026-12-30 12:12:51.965476	53	t
60	64	notifications	SQL	V64__notifications.sql	765074557	kodama	2026-12-30 12:12:52.039493	71	t
61	65	sign in codes	SQL	V65__sign_in_codes.sql	-12016650	kodama	2026-12-30 12:12:52.153027	12	t
62	66	link previews	SQL	V66__link_previews.sql	1853408073	kodama	2026-12-30 12:12:52.185056	24	t
63	67	calls	SQL	V67__calls.sql	-1629126733	kodama	2026-12-30 12:12:52.226526	51	t
64	68	call notifications	SQL	V68__call_notifications.sql	1304112115	kodama	2026-12-30 12:12:52.299022	16	t
65	69	slack api	SQL	V69__slack_api.sql	-44380645	kodama	2026-12-30 12:12:52.34126	21	t
66	70	file titles	SQL	V70__file_titles.sql	672930454	kodama	2026-12-30 12:12:52.383719	5	t
67	71	bot events	SQL	V71__bot_events.sql	1167123911	kodama	2026-12-30 12:12:52.406406	98	t
68	72	bot protocol and grants	SQL	V72__bot_protocol_and_grants.sql	-1014191667	kodama	2026-12-30 12:12:52.543245	4	t
69	73	streams	SQL	V73__streams.sql	1298097748	kodama	2026-12-30 12:12:52.555707	8	t
70	74	oauth	SQL	V74__oauth.sql	1054409460	kodama	2026-12-30 12:12:52.577238	33	t
\.

COPY followers (room_id, seq, taken_until, name, rev) FROM STDIN;
131731304298315776	3	\N	push	0
131731304948432896	0	\N	push	0
131731305212674048	13	\N	push	0
131731305434972160	1	\N	push	0
131731305644687360	1	\N	push	0
131731311982280704	10	\N	push	10
131731331544514560	1	\N	push	2
131731333058658304	1	\N	push	0
131731333624889344	4	\N	push	0
131731480345837568	1	\N	push	0
131731485467082752	0	\N	push	0
131731488189186048	1	\N	push	0
131731526722256896	4	\N	push	4
131731540731232256	13	\N	push	11
131731601536057344	1	\N	push	0
\.

COPY former_room_names (room_id, user_id, left_at, name) FROM STDIN;
131731540731232256	131731291946090496	2026-12-30 12:14:16.818937+00	Planning
\.

COPY group_members (group_id, user_id) FROM STDIN;
131731491519463424	131731297654538240
131731493448843264	131731293481205760
131731494904266752	131731494027657216
131731500289753088	131731499987763201
131731602974703616	131731515934507008
\.

COPY group_room_grants (room_id, user_id) FROM STDIN;
131731488189186048	131731297654538240
131731601536057344	131731604883111936
\.

COPY group_rooms (group_id, room_id) FROM STDIN;
131731491519463424	131731488189186048
131731602974703616	131731601536057344
\.

COPY group_sync_queue (room_id, entry_id, user_id, revoked) FROM STDIN;
131731601536057344	3	131731604883111936	t
131731601536057344	4	131731515934507008	f
\.

COPY held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews) FROM STDIN;
131731332089774080	131731331544514560	131731293481205760	contract.txt	text/plain	6	\N	\N	\N	{}
\.

COPY held_messages (number, room_id, seq, message_id, user_id, message_type, content, accepted_at, replaced_at) FROM STDIN;
1	131731331544514560	1	131731332295294976	131731293481205760	text	original wording	2026-12-30 12:13:17.069+00	2026-12-30 12:13:17.13866+00
2	131731331544514560	1	131731332295294976	131731293481205760	text	later wording	2026-12-30 12:13:17.069+00	2026-12-30 12:13:17.170085+00
\.

COPY held_people (user_id, username, display_name, email) FROM STDIN;
131731372539641856	former	former	\N
\.

COPY identities (identity_id, issuer, subject, user_id, provider, label, created_at, last_used_at, room_ids, gave_admin) FROM STDIN;
131731354684489728	http://provider.invalid	subject-of-hana	131731293481205760	company	subject-of-hana	2026-12-30 12:13:22.407387+00	2026-12-30 12:13:55.563083+00	{}	f
\.

COPY import_runs (run_id, state, told, report, updated_at) FROM STDIN;
131731339832459264	done		{"counted":{"people":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"guests":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"rooms":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"messages":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"files":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"emoji":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"replies":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"reactions":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"edited":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"pinned":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"other":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0}},"named":[]}	2026-12-30 12:13:19.571512+00
\.

COPY imported (kind, external_id, id, is_open) FROM STDIN;
room	mattermost:a/old	131731341992525824	t
user	mattermost:yuzu	131731341367574528	t
\.

COPY imported_files (file_id, source_id) FROM STDIN;
131731342290321408	04ec28cd-4c34-3d67-a8c2-7893cce7e944
\.

COPY imported_messages (room_id, client_id, seq) FROM STDIN;
131731341992525824	f3f64260-d016-30ff-a98f-99cca6b9a9a5	1
\.

COPY installation (key, value) FROM STDIN;
files.link-key	qQJwf9IP3h/jAaTe+n3GbsMR47dCQU62vei9pVLfgAo=
ingest.partitions	8
mail.missed-since	2026-12-30T12:12:53.480482734Z
push.reports-since	2026-12-30T12:12:54.289948841Z
push.vapid-key	L8pbx9ZYrM0q_5MQ6BriEEHAgMRp5weLaY_fMbHKQLo.BL9atdqZSpH14tOB17kwa5AO7KdzWPGuX8aQE28K4_gIprWBxwp7c6f7uNsV-bknj8B0pzbGYXVeCR-C2qC4mLk
\.

COPY issued_tokens (token_id, user_id, issuer, created_at, expires_at, revoked) FROM STDIN;
131731513258541056	131731291946090496	i131731289316261888_0_131731289395953664	2026-12-30 12:14:00.216801+00	2027-01-29 12:14:00.216801+00	t
131731514042875904	131731291946090496	i131731289316261888_0_131731289395953664	2026-12-30 12:14:00.402212+00	2027-01-29 12:14:00.402212+00	f
131731514214842368	131731291946090496	k5	2026-12-30 12:14:00.445169+00	2027-01-29 12:14:00.445169+00	f
131731514323894272	131731291946090496	k2	2026-12-30 12:14:00.46924+00	2027-01-29 12:14:00.46924+00	f
\.

COPY ldap_sync (singleton, lease_owner, lease_until, synced_at, last_sync, last_dry_run) FROM STDIN;
t	\N	\N	2026-12-30 12:13:57.35371+00	{"state":"done","finished_at":"2026-12-30T12:13:57.353Z","users":{"created":0,"updated":0,"deactivated":1,"reactivated":0},"groups":{"created":0,"updated":0,"deleted":0},"changes":["Deactivate user absent"],"problems":[],"problems_count":0}	{"state":"done","finished_at":"2026-12-30T12:13:56.683Z","users":{"created":3,"updated":0,"deactivated":0,"reactivated":0},"groups":{"created":1,"updated":0,"deleted":0},"changes":["Create user absent","Create user noriko","Create user operator","Create group accounting"],"problems":[],"problems_count":0}
\.

COPY ldap_users (user_id, external_id, login, suspended, fallback_hash) FROM STDIN;
131731499987763200	e5671794-bf87-3bab-aa0d-5e0ded530e68	absent	t	\N
131731499987763201	59ac338f-5f5a-3e81-82f6-ba942c4c2137	noriko	f	\N
131731499987763202	4b583376-b276-3b92-bc3e-1da60d10de59	operator	f	$argon2id$v=19$m=19456,t=2,p=1$7UY9GE2XdGXPegqGYWpzRA$xQtrunSRekzeMvnHlywUmAWC3lXoOY7CCJOjWUvQmE0
\.

COPY legal_holds (hold_id, room_id, user_id, name, reason, created_at, released_at) FROM STDIN;
1	131731331544514560	\N	Legal	Case 1	2026-12-30 12:13:16.964998+00	\N
3	\N	131731372539641856	former (@former)	Case 3	2026-12-30 12:13:26.75492+00	\N
\.

COPY letters (letter_id, kind, typed, user_id, code_id, language, attempts, created_at, due_at) FROM STDIN;
4	invite	\N	\N	131731367380647936	en	3	2026-12-30 12:13:25.434964+00	2026-12-30 12:15:11.453168+00
\.

COPY link_images (token, room_id, seq, jpeg) FROM STDIN;
20412d3b-5c32-4988-8c9a-7d07b4e29b04	131731540731232256	8	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9
\.

COPY link_preview_jobs (job_id, room_id, seq, queued_at, due_at) FROM STDIN;
3	131731601536057344	2	2026-12-30 12:14:37.304287+00	2026-12-30 12:16:38.272784+00
\.

COPY listeners (listener_id, room_id, url, secret, made_by, created_at, done_seq, done_rev, due_at, attempts, error, paused, resumed_at, streaming_seqs) FROM STDIN;
131731336586067968	131731333624889344	http://receiver.invalid/events	whsec_0EgrM5b4pMY7ZJHuyVbZI6wTGmkGcozJ	131731289316261888	2026-12-30 12:13:18.092671+00	4	0	2026-12-30 12:13:18.771988+00	0	\N	\N	\N	{}
131731336846114816	131731333624889344	http://receiver.invalid/failing	whsec_8MJ1AQUTEbGtgQz0kWoN6e5VjU7PhiLz	131731289316261888	2026-12-30 12:13:18.154518+00	4	0	2026-12-30 12:13:51.599851+00	0	\N	\N	\N	{}
131731486838620160	131731485467082752	http://receiver.invalid/paused	whsec_SbDicKUL7/9LctQ885/hVTxGNufJlXsw	131731293481205760	2026-12-30 12:13:53.915824+00	0	0	infinity	0	\N	owner_lost_access	\N	{}
131731487190941696	131731485467082752	http://receiver.invalid/resumed	whsec_328JpGj4I9SzVHKVxNAoYNor9xeeedD2	131731289316261888	2026-12-30 12:13:53.999509+00	0	0	2026-12-30 12:13:54.184743+00	0	\N	\N	2026-12-30 12:13:54.184743+00	{}
131731605122187264	131731601536057344	http://receiver.invalid/streams	whsec_dbRcaqSKXYvKmz0XDp5xWIZ6ZFkjG9eN	131731598365163520	2026-12-30 12:14:22.116857+00	3	0	2026-12-30 12:14:37.997535+00	0	\N	\N	\N	{3}
\.

COPY mentions (room_id, seq, user_id, message_id, rev, is_on, position, author_id, via_groups) FROM STDIN;
131731311982280704	1	131731293481205760	131731314461114368	\N	f	2	131731291946090496	\N
131731311982280704	1	131731297654538240	131731314461114368	1	t	2	131731291946090496	\N
131731311982280704	3	131731293481205760	131731317992718336	\N	t	\N	131731289316261888	\N
131731488189186048	1	131731297654538240	131731492165386240	\N	t	\N	131731289316261888	{131731491519463424}
131731540731232256	9	131731293481205760	131731567566389248	\N	t	\N	131731297654538240	\N
131731540731232256	10	131731293481205760	131731568187146240	\N	t	\N	131731297654538240	\N
131731540731232256	11	131731293481205760	131731572725383168	\N	t	\N	131731289316261888	{0}
131731540731232256	11	131731297654538240	131731572725383168	\N	t	\N	131731289316261888	{0}
131731601536057344	1	131731601481531392	131731601900961792	\N	t	\N	131731598365163520	\N
\.

COPY message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, thread_seq, in_room, quiet, mentions, replies, skipped, shown_seq, files, buttons, sent_by, sent_at, changed_at, extras) FROM STDIN;
131731311982280704	1	8	2026-12-30 12:13:12.999+00	2026-12-30 12:13:13.578+00	f	[["👍", 2, 131731293481205760, 131731289316261888], [":blossom:", 1, 131731297654538240]]	\N	\N	f	f	{20,24,131731297654538240}	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:13:13.578+00	\N
131731311982280704	2	2	\N	\N	t	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:13:13.336071+00	\N
131731311982280704	3	\N	\N	\N	f	\N	1	\N	f	f	{0,5,131731293481205760}	\N	\N	\N	\N	\N	\N	\N	\N	\N
131731311982280704	4	\N	\N	\N	f	\N	\N	\N	f	t	\N	\N	1	\N	\N	\N	\N	\N	\N	\N
131731311982280704	5	10	\N	\N	f	\N	\N	\N	\N	\N	\N	{2,7,1798632793945,131731291946090496,131731293481205760}	\N	\N	\N	\N	\N	\N	2026-12-30 12:13:13.959017+00	\N
131731311982280704	6	\N	\N	\N	f	\N	\N	5	f	f	\N	\N	2	5	\N	\N	\N	\N	\N	\N
131731311982280704	7	\N	\N	\N	f	\N	\N	5	t	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
131731311982280704	8	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[131731321041977344, "桜.png", "image/png", 6948, 900, 900, 0, 360], [131731330005204992, "notes.txt", "text/plain", 10, 0, 0, 0]]	\N	\N	\N	\N	\N
131731311982280704	10	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[131731518174265344, "linked.txt", "text/plain", 6, 0, 0, 0]]	\N	\N	\N	\N	\N
131731331544514560	1	2	\N	\N	t	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:13:17.172113+00	\N
131731333624889344	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	[["approve", "Approve", "primary"]]	\N	\N	\N	\N
131731341992525824	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[131731342290321408, "plan.txt", "text/plain", 8, 0, 0, 0]]	\N	\N	\N	\N	\N
131731341992525824	2	1	\N	\N	t	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:08.658562+00	\N
131731488189186048	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"groups": [[9, 19, 131731491519463424]]}
131731526722256896	1	3	\N	2026-12-30 12:14:04.514+00	f	[["🚀", 1, 131731522637004800]]	\N	\N	f	f	\N	{1,2,1798632844139,131731522637004800}	\N	\N	\N	[["ship", "Ship", ""]]	\N	\N	2026-12-30 12:14:04.514+00	{"source": "{\\"text\\":\\"Ship it?\\",\\"blocks\\":[{\\"type\\":\\"section\\",\\"text\\":{\\"type\\":\\"mrkdwn\\",\\"text\\":\\"*Ship* it?\\"}},{\\"type\\":\\"actions\\",\\"elements\\":[{\\"action_id\\":\\"ship\\",\\"text\\":{\\"type\\":\\"plain_text\\",\\"text\\":\\"Ship\\"},\\"value\\":\\"build-17\\",\\"type\\":\\"button\\"}]}]}"}
131731526722256896	2	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	1	1	\N	\N	\N	\N	\N	{"source": "{\\"attachments\\":[{\\"color\\":\\"good\\",\\"text\\":\\"All passed\\",\\"title\\":\\"Tests\\"}]}"}
131731526722256896	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[131731531751227392, "log.txt", "text/plain", 3, 0, 0, 0]]	\N	\N	\N	\N	\N
131731526722256896	4	4	\N	\N	f	[[":blossom:", 1, 131731293481205760]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:06.000659+00	\N
131731540731232256	1	1	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:07.084906+00	{"stream_end": 1, "interrupted": false}
131731540731232256	2	11	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:13.307146+00	{"stream_end": 11, "interrupted": true}
131731540731232256	3	3	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:07.463697+00	{"poll": {"closed": false, "options": [["寿司", 2, [131731289316261888, 131731297654538240]], ["Ramen", 0, []], ["Curry", 1, [131731297654538240]]], "multiple": true, "anonymous": false}}
131731540731232256	4	5	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:07.630179+00	{"poll": {"closed": true, "options": [["寿司", 0, []], ["Ramen", 1, []], ["Curry", 0, []]], "multiple": false, "anonymous": true}}
131731540731232256	5	8	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:07.875618+00	{"confirmations": 1}
131731540731232256	6	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"forwarded": {"at": 1798632848330, "seq": 2, "room": 131731341992525824, "user": 131731297654538240, "files": [[131731547853160448, "map.png", "image/png", 3911, 600, 600, null, [360]]], "content": "The map"}}
131731540731232256	7	9	\N	\N	f	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:09.051615+00	{"links_removed": true}
131731540731232256	8	10	\N	\N	f	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2026-12-30 12:14:13.073381+00	{"links": [["http://receiver.invalid/page", "Cherry forecast", "満開", "Weather", "/api/v1/link-images/20412d3b-5c32-4988-8c9a-7d07b4e29b04"]]}
131731540731232256	9	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,131731293481205760}	\N	\N	\N	\N	\N	\N	\N	\N	\N
131731540731232256	10	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,131731293481205760}	\N	\N	\N	\N	\N	\N	\N	\N	\N
131731540731232256	11	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"groups": [[0, 5, 0]]}
131731540731232256	12	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"call": {"users": [131731293481205760], "missed": true, "seconds": 0}}
131731540731232256	13	\N	\N	\N	f	\N	\N	\N	f	t	\N	\N	1	\N	\N	\N	\N	\N	\N	{"call": {"users": [131731293481205760, 131731297654538240], "missed": false, "seconds": 1}}
131731601536057344	1	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,131731601481531392}	\N	\N	\N	\N	\N	\N	\N	\N	\N
131731601536057344	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"streaming": true}
\.

COPY message_responses (room_id, seq, user_id, rev, choices, kind) FROM STDIN;
131731540731232256	3	131731289316261888	3	1	/vote
131731540731232256	3	131731297654538240	2	5	/vote
131731540731232256	4	131731297654538240	4	2	/vote
131731540731232256	5	131731293481205760	8	0	/confirmation
131731540731232256	5	131731297654538240	6	1	/confirmation
\.

COPY messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) FROM STDIN;
131731304298315776	1	131731310304559104	131731289316261888	0df9cb9d-6ec6-3502-864a-8c643d7aedcc	text	just the two of us	2026-12-30 12:13:11.825+00
131731304298315776	2	131731310480719872	131731291946090496	b7031f74-4631-3ced-8ac4-5125ebf71d90	text	はい	2026-12-30 12:13:11.864+00
131731304298315776	3	131731540320190464	131731291946090496	8630e65c-c6a9-422e-9402-e59d813f3a55	text	a notification is pending	2026-12-30 12:14:06.663+00
131731305212674048	1	131731307628593152	131731289316261888	a31297fb-abdc-3bd8-8ae5-81920337a4ce	text	Good morning!	2026-12-30 12:13:11.121+00
131731305212674048	2	131731307980914688	131731291946090496	a7745e2a-960c-36c8-8fac-1ef0ed5e50a9	text	おはようございます。今日の花見は何時からですか？	2026-12-30 12:13:11.271+00
131731305212674048	3	131731308144492544	131731293481205760	a8c0dadf-6341-3e94-b68b-a74ea66af7f1	text	🌸 12時に上野公園で👨‍👩‍👧‍👦	2026-12-30 12:13:11.308+00
131731305212674048	4	131731308354207744	131731289316261888	4abd659f-2fac-30f8-b68c-04a3ec8a1bfe	text	İstanbul'dan selamlar, ẞ, ﬁ, Ω ≠ Ω	2026-12-30 12:13:11.361+00
131731305212674048	5	131731308496814080	131731291946090496	88a16c78-17ac-3b23-967e-859d7b4cd3bf	text	مرحبا بالجميع، שלום	2026-12-30 12:13:11.393+00
131731305212674048	6	131731308664586240	131731293481205760	5d4de047-e679-387b-a88b-43e56a070779	text	tabs\there, "quotes", back\\slash, C:\\new\\table	2026-12-30 12:13:11.434+00
131731305212674048	7	131731308844941312	131731289316261888	90d76871-8d9a-3c92-a6c6-3d98750694a7	text	two\nlines\r\nand a third	2026-12-30 12:13:11.477+00
131731305212674048	8	131731309046267904	131731291946090496	f7861342-a58c-3f4c-8163-59b53519d369	text	が and é, two characters each; が and é, one each	2026-12-30 12:13:11.523+00
131731305212674048	9	131731309285343232	131731293481205760	dbe69608-06a6-3417-bca1-686116fe285c	text	\\. \\N and a line of\n\\.\nits own	2026-12-30 12:13:11.581+00
131731305212674048	10	131731309537001472	131731289316261888	c708c199-0636-3d82-8808-53b5211a99c8	text	𠮷野家で𩸽を食べた	2026-12-30 12:13:11.64+00
131731305212674048	11	131731309834797056	131731291946090496	646b16c9-bf38-3dfe-a11a-862389deb961	text	zero​width, no break	2026-12-30 12:13:11.708+00
131731305212674048	12	131731309981597696	131731293481205760	fd0b58d6-79d0-3f81-b836-2cb9c560a015	text	xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx	2026-12-30 12:13:11.749+00
131731305212674048	13	131731310178729984	131731297654538240	7ae5f708-7e04-3e91-aa98-1677bfd00bab	poll	{"question":"弁当？","options":[1,2]}	2026-12-30 12:13:11.793+00
131731305434972160	1	131731310640103424	131731293481205760	73889d08-f198-3d1b-9a99-ac584351511c	text	a room without a name	2026-12-30 12:13:11.906+00
131731305644687360	1	131731310753349632	131731297654538240	7cce7d5d-3cad-32fa-83a8-83413d2c5483	text	I am leaving	2026-12-30 12:13:11.933+00
131731305887956992	1	131731310862401536	131731297654538240	43090a87-37da-3a1e-8a36-b86448401222	text	soon gone	2026-12-30 12:13:11.959+00
131731311982280704	1	131731314461114368	131731291946090496	f8fd6879-471e-4f0a-87c2-a2ff96a7239f	text	final blueprint for @ken	2026-12-30 12:13:12.81+00
131731311982280704	2	131731315891372032	131731293481205760	b88a8792-5298-4168-a883-9d305c2aba20	deleted	—	2026-12-30 12:13:13.158+00
131731311982280704	3	131731317992718336	131731289316261888	919907dd-b5e3-4351-9964-04b5ecdd0061	text	@hana agreed?	2026-12-30 12:13:13.659+00
131731311982280704	4	131731318269542400	131731289316261888	f3127a8b-f5bc-4ed0-bfc1-f09a426ffa03	text	no hurry	2026-12-30 12:13:13.724+00
131731311982280704	5	131731318500229120	131731289316261888	859abbf6-859c-4bde-9d79-5a0f168879c4	text	Where do we meet?	2026-12-30 12:13:13.78+00
131731311982280704	6	131731318823190528	131731293481205760	67d75dad-e2fc-4bca-9e6a-795fe885d9d1	text	上野	2026-12-30 12:13:13.849+00
131731311982280704	7	131731319192289280	131731291946090496	bcb48da6-5274-41af-a114-d678c9a05cf8	text	Yes	2026-12-30 12:13:13.945+00
131731311982280704	8	131731330672099328	131731293481205760	b2ab55c6-bf25-44df-8e12-e1c3fb12eda0	file	桜.png\nnotes.txt	2026-12-30 12:13:16.681+00
131731311982280704	9	131731372850020352	131731372539641856	00000000-0000-0000-0000-000000000001	text	Goodbye	2026-12-30 12:13:26.736+00
131731311982280704	10	131731518509809664	131731297654538240	f0fb8cf5-976f-4f3e-b312-a9de886b6dd0	file	linked.txt	2026-12-30 12:14:01.462+00
131731331544514560	1	131731332295294976	131731293481205760	af21b3d3-b480-467e-a44b-6c976f6eecbd	deleted	—	2026-12-30 12:13:17.069+00
131731333058658304	1	131731333209653248	131731293481205760	138f8ae2-ff2f-4a1e-986e-ace72fbb0554	text	That was all.	2026-12-30 12:13:17.287+00
131731333624889344	1	131731335231307776	131731334639910912	00000000-0000-0000-0000-000000000002	text	Deploy now?	2026-12-30 12:13:17.768+00
131731333624889344	2	131731335931756544	131731335789150208	e5d94b9d-7e65-4630-b3cf-bd8cdf390941	text	Build **passed**	2026-12-30 12:13:17.936+00
131731333624889344	3	131731336141471744	131731336057585664	3a1694db-9250-48c9-bccd-ca9a07725ec6	text	Disk	2026-12-30 12:13:17.982+00
131731333624889344	4	131731337009692672	131731293481205760	a8858e8a-ba6a-47b3-9381-d3e051a9376c	text	delivered once	2026-12-30 12:13:18.192+00
131731341992525824	1	131731342483259392	131731341367574528	f3f64260-d016-30ff-a98f-99cca6b9a9a5	text	from before	2026-05-01 01:46:40+00
131731341992525824	2	131731547299512320	131731297654538240	868d8ace-7c48-47a1-b723-db37112fea2e	deleted	—	2026-12-30 12:14:08.33+00
131731480345837568	1	131731480740102144	131731297654538240	7b9a6aed-4826-46d7-92cb-89b65818d956	text	Buy now!	2026-12-30 12:13:52.456+00
131731488189186048	1	131731492165386240	131731289316261888	5b0d5e67-93af-4314-86ee-5f266086c610	text	Welcome, @designers	2026-12-30 12:13:55.183+00
131731526722256896	1	131731528488058880	131731522637004800	75e1c733-b82c-4bb9-ac36-04bd0076ab68	text	**Ship** it?	2026-12-30 12:14:03.844+00
131731526722256896	2	131731529792487424	131731522637004800	2fdad9fd-e700-46ec-ba11-0d20c49a315e	text	**Tests**\nAll passed	2026-12-30 12:14:04.139+00
131731526722256896	3	131731532598476800	131731522637004800	d92b6a6f-120f-3df9-9fd1-4dce9df62eae	file	log.txt	2026-12-30 12:14:04.816+00
131731526722256896	4	131731537279320064	131731293481205760	ca20e893-760f-49e1-9261-6eca6957c0e8	text	while the bots were offline	2026-12-30 12:14:05.941+00
131731540731232256	1	131731541427486720	131731334639910912	94ca795a-e12b-4996-8788-87f68f5c4483	text	The build has passed.	2026-12-30 12:14:06.924+00
131731540731232256	2	131731542316679168	131731334639910912	c1b591f5-9815-4d75-99b4-190e2947571e	text	The build	2026-12-30 12:14:07.142+00
131731540731232256	3	131731542882910208	131731293481205760	1d870fd7-baef-4f64-9864-4aa1bf63094b	text	Lunch?	2026-12-30 12:14:07.261+00
131731540731232256	4	131731543763714048	131731293481205760	1efd660b-c500-4c62-999f-33fc8ced90b1	text	Dinner?	2026-12-30 12:14:07.486+00
131731540731232256	5	131731544464162816	131731289316261888	b910270f-f1b8-49ce-95d7-00837a8ea3cf	text	Please confirm	2026-12-30 12:14:07.651+00
131731540731232256	6	131731547786051584	131731297654538240	f9ae2e1f-b363-47e8-b576-012a60ccb757	text	FYI	2026-12-30 12:14:08.444+00
131731540731232256	7	131731549627351040	131731293481205760	9656ee8b-627e-4969-bde1-5f39c94dfeab	text	http://receiver.invalid/page	2026-12-30 12:14:08.885+00
131731540731232256	8	131731550491377664	131731293481205760	a0ad563f-5eb8-4561-9f36-ec844606126f	text	http://receiver.invalid/page	2026-12-30 12:14:09.089+00
131731540731232256	9	131731567566389248	131731297654538240	6e05e401-ca3f-402c-9cb2-b29a7d834c52	text	@hana first	2026-12-30 12:14:13.162+00
131731540731232256	10	131731568187146240	131731297654538240	f89e7f92-c909-42bc-98ed-d6e535853cc0	text	@hana second	2026-12-30 12:14:13.308+00
131731540731232256	11	131731572725383168	131731289316261888	ae9db1f0-ddff-487b-a38b-3f6ae7cb8b05	text	@here can we talk?	2026-12-30 12:14:14.39+00
131731540731232256	12	131731575896276992	131731293481205760	e5f9b43a-3199-4b00-b5ac-0ff36b9cb63b	call	Missed call	2026-12-30 12:14:15.141+00
131731540731232256	13	131731581088825344	131731293481205760	6d56800a-0017-4eec-b41d-5ed73ef3435f	call	Call ended (0:01)	2026-12-30 12:14:16.381+00
131731540731232256	14	131731586751135744	131731297654538240	11d6ce7c-a841-4125-ad92-3b71d55b756e	text	Sent on schedule	2026-12-30 12:14:17.455+00
131731601536057344	1	131731601900961792	131731598365163520	09d3d247-4c2c-41db-9329-ffee5a7d49ef	text	@jiro are you there?	2026-12-30 12:14:21.348+00
131731601536057344	2	131731668821082112	131731598365163520	d4a9725e-bcb8-4a64-8eca-48642b51b7fc	text	http://receiver.invalid/page	2026-12-30 12:14:37.301+00
131731601536057344	3	131731669609611264	131731334639910912	bc9bec57-55f4-463b-b349-fcb02130ae14	text	Writing…	2026-12-30 12:14:37.488+00
\.

COPY missed_message_checkpoints (room_id, seq, rev) FROM STDIN;
131731304298315776	3	0
131731305212674048	13	0
131731305434972160	1	0
131731305644687360	1	0
131731305887956992	1	0
131731311982280704	10	10
131731331544514560	1	2
131731333058658304	1	0
131731333624889344	4	0
131731341992525824	2	1
131731480345837568	1	0
131731488189186048	1	0
131731526722256896	4	4
131731540731232256	14	11
131731601536057344	3	0
\.

COPY missed_messages (missed_id, user_id, room_id, after_seq, to_seq, not_before, due_at) FROM STDIN;
1	131731293481205760	131731540731232256	8	9	2026-12-30 12:12:53.480483+00	2026-12-30 12:14:14.776+00
2	131731293481205760	131731540731232256	9	10	2026-12-30 12:12:53.480483+00	2026-12-30 12:14:14.776+00
3	131731293481205760	131731540731232256	10	11	2026-12-30 12:12:53.480483+00	2026-12-30 12:14:15.804+00
4	131731601481531392	131731601536057344	0	1	2026-12-30 12:12:53.480483+00	2026-12-30 12:14:23.158+00
\.

COPY notification_rule_history (user_id, rule, subject_id, thread_seq, notify, muted_until, follows, valid_from, valid_until) FROM STDIN;
131731291946090496	room_members	131731305212674048	\N	\N	\N	\N	\N	2026-12-30 12:14:06.507856+00
131731291946090496	user_blocks	131731293481205760	\N	\N	\N	\N	2026-12-30 12:13:53.174487+00	2026-12-30 12:13:53.276295+00
131731293481205760	room_members	131731485467082752	\N	none	2099-01-01 00:00:00+00	\N	\N	2026-12-30 12:13:53.782243+00
131731293481205760	room_members	131731485467082752	\N	\N	\N	\N	\N	2026-12-30 12:13:53.758835+00
131731293481205760	thread_followers	131731311982280704	5	\N	\N	t	\N	2026-12-30 12:13:14.088041+00
\.

COPY notification_settings (user_id, notify, quiet_from, quiet_to, time_zone, quiet_days, inserted_at) FROM STDIN;
131731289316261888	mentions	22:00:00	07:00:00	Asia/Tokyo	\N	2026-12-30 12:14:06.484344+00
131731293481205760	all	23:00:00	06:00:00	UTC	67	2026-12-30 12:13:12.774207+00
\.

COPY oauth_clients (client_id, name, redirect_uris, secret_hash, expires_at) FROM STDIN;
qn8go8b7zbgc1skmvce6c2nlb22xzeq	confidential client	{https://assistant.example/callback}	_uEFIvXfbfUEXnBD_U7Yp8cTuOZMwwjrUieU8AotjGc	2027-12-30 12:14:02.239994+00
ta69rtjxe7g4f5kspkh33lu28ekcc2a	public client	{https://assistant.example/callback}	\N	2027-12-30 12:14:02.374146+00
\.

COPY oauth_grants (token_id, client_id, code_challenge, not_after, family_hash, generation, rotated_at, retries) FROM STDIN;
131731521185775616	qn8go8b7zbgc1skmvce6c2nlb22xzeq	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	\N	AZHHRBf3kMkEcu1ILedV0s0fzP96kYquwyCva5ngEcM	1	2026-12-30 12:14:02.200254+00	1
131731521919778816	ta69rtjxe7g4f5kspkh33lu28ekcc2a	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	2027-01-29 12:14:00+00	YjNs_1eulJj67y10EeEbJ4Pb4HJq6s41kJ83G5kJHic	0	\N	0
131731522519564288	ta69rtjxe7g4f5kspkh33lu28ekcc2a	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	\N	\N	0	\N	0
\.

COPY oauth_tokens (access_hash, refresh_hash, token_id, generation, scope, access_expires_at) FROM STDIN;
BSv-cGChEFaD2sJeleVFzbKYpDqRLX4Pd5wR5-03py8	OO1h7DCo4DGwk0dHxiCyDlhyW8k893mLcK-vde5Im44	131731521185775616	0	write	2026-12-30 13:14:02.164742+00
Y4WCBx-ssNOqbTjbbHe1v7blB-W0c2TjY53fjzIKR_M	4qfjVBbsB-HtS7jWQ0lZt3rKoVdoSbu-ZRKhjUoXLrw	131731521185775616	1	write	2026-12-30 13:14:02.20019+00
YERuHHPKd3a5Eyiq2KpLKEZ9Tb4VNwWEOeIfysLr2gs	yNuIf8w8Iw7mJnPdOBH3Al4eo_FXtR_4LljaDWv6V9o	131731521919778816	0	read	2026-12-30 13:14:02.315452+00
xmVxjq91JmdRggxeXfmCoUUT_FfV2ebAtEfIjz4g21M	YL4RJGlmhf0Iz6WlaIIKSH0DQtM2iZhVTRLJRVc93wI	131731521185775616	1	write	2026-12-30 13:14:02.229984+00
\.

COPY passkeys (passkey_id, user_id, credential_id, public_key, sign_count, backup_eligible, name, created_at, last_used_at) FROM STDIN;
131731351916249088	131731289316261888	Vhu48EheU1m669tP3QiJjg	AAAAAAAAAAAAAAAAAAAAAAAQVhu48EheU1m669tP3QiJjqUBAgMmIAEhWCAkNiI7fGziExylMtoc_69jIbgTPNe-865gIPoQBLLGXCJYIEqi0Qtzfl8KwzSgLeIwI2Ym-EOC9xsHGiKZLlccGcLT	1	f	Java-http-client/25.0.3	2026-12-30 12:13:21.747358+00	\N
\.

COPY pictures (picture_id, user_id, small, large) FROM STDIN;
KWKUllUAmn_KYrkw_6iE9A	131731293481205760	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9
\.

COPY profiles (user_id, reading, status_emoji, status_text, status_until, work_days, work_from, work_to, time_zone, picture_id) FROM STDIN;
131731293481205760	はな	🌴	休暇中	2026-12-31 12:13:12.239107+00	123	09:00:00	17:30:00	Asia/Tokyo	KWKUllUAmn_KYrkw_6iE9A
\.

COPY push_devices (user_id, device_id, kind, address, public_key, secret, language, sign_in, created_at, payload, inserted_at) FROM STDIN;
131731289316261888	phone-0	log	phone-0	\N	\N	en	phone-0	2026-12-30 12:14:06.607001+00	notification	2026-12-30 12:14:06.607804+00
131731293481205760	phone-2	log	phone-2	\N	\N	en	phone-2	2026-12-30 12:14:13.546438+00	notification	2026-12-30 12:14:13.546705+00
131731295439945728	phone-3	webpush	https://push.invalid/kenta	BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4	BTBZMqHH6r4Tts7J_aSIgg	ja	phone-3	2026-12-30 12:14:06.562669+00	notification	2026-12-30 12:14:06.563847+00
131731599849947136	phone-8	log	phone-8	\N	\N	en	phone-8	2026-12-30 12:14:21.290698+00	notification	2026-12-30 12:14:21.290832+00
131731601481531392	phone-9	log	phone-9	\N	\N	en	phone-9	2026-12-30 12:14:21.303564+00	notification	2026-12-30 12:14:21.303802+00
\.

COPY push_log (user_id, room_id, device_id, entries, updated_at) FROM STDIN;
131731289316261888	131731304298315776	phone-0	[["accepted", null, 1798632791864, 3, 1798632847427]]	2026-12-30 12:14:07.427+00
131731599849947136	131731601536057344	phone-8	[["accepted", null, 1798632861348, 1, 1798632861846]]	2026-12-30 12:14:21.846+00
131731601481531392	131731601536057344	phone-9	[["accepted", null, 1798632861348, 1, 1798632861846], ["accepted", null, 1798632861348, 2, 1798632877729]]	2026-12-30 12:14:37.729+00
\.

COPY push_notices (room_id, user_id, device_id, newest_seq, told_seq, since, due_at, attempts, named_seq) FROM STDIN;
131731601536057344	131731601481531392	phone-9	2	2	2026-12-30 12:14:37.735+00	2026-12-30 12:14:47.723+00	0	\N
\.

COPY reactions (room_id, seq, user_id, reaction, rev, is_on) FROM STDIN;
131731311982280704	1	131731289316261888	👍	3	t
131731311982280704	1	131731293481205760	👍	4	t
131731311982280704	1	131731297654538240	:blossom:	7	t
131731311982280704	1	131731297654538240	👍	6	f
131731526722256896	1	131731522637004800	🚀	2	t
131731526722256896	4	131731293481205760	:blossom:	4	t
\.

COPY recovery_codes (user_id, hash) FROM STDIN;
131731345188585472	0kLW6jD86gGwNLYpuoFVnUWLeVAzFQLb8beHVstQsFU
131731345188585472	BHJoh-aDtuqJURkh2ECmY0d_EIBpuRy2lKpzJYNivq8
131731345188585472	PqNNxfArlpj9w2cFQ9iLicQNXQFt7T6MIVvC62_fp5U
131731345188585472	RQ83mBvZFdnH6sSiWppJr3yzIhyyRZ-YpfXN940jqm8
131731345188585472	Slob3vaOyAS6y-KHIwYCz2D3tXm3fAPCzWE0DALNfBk
131731345188585472	XRysAFoK7UD2YcIPqtN-GKQAOShQ5GfZ0JIV9VkZNzA
131731345188585472	c-R7qW5HgOI5KOoXKdy90DblcFoFf8mcgzb3HWGk2Fc
131731345188585472	cCCfkqtruihc1xStb0xGWBv0HW1XmGyNXdxssfoPwfA
131731345188585472	oolYimZY350Q9gSc6DIggVpPEkhVSmEXmkI4xfTJauk
131731345188585472	x5QGIgnHhvHDzky_9CAqASbIiE80tpO6zdVfDFx1IiU
\.

COPY refresh_families (family_id, user_id, device_id, created_at, revoked_at, client, network) FROM STDIN;
131731289395953664	131731289316261888	phone-0	2026-12-30 12:13:06.841331+00	\N	Java-http-client/25.0.3	127.0.0.1
131731291971256320	131731291946090496	phone-1	2026-12-30 12:13:07.455346+00	\N	Java-http-client/25.0.3	127.0.0.1
131731293531537408	131731293481205760	phone-2	2026-12-30 12:13:07.827503+00	\N	Java-http-client/25.0.3	127.0.0.1
131731295498665984	131731295439945728	phone-3	2026-12-30 12:13:08.296135+00	\N	Java-http-client/25.0.3	127.0.0.1
131731297667121152	131731297654538240	phone-4	2026-12-30 12:13:08.813907+00	\N	Java-http-client/25.0.3	127.0.0.1
131731302217940992	131731297654538240	phone-4	2026-12-30 12:13:09.898476+00	\N	Java-http-client/25.0.3	127.0.0.1
131731303602061312	131731297654538240	borrowed	2026-12-30 12:13:10.22874+00	2026-12-30 12:13:10.256201+00	Java-http-client/25.0.3	127.0.0.1
131731345234722816	131731345188585472	42c070e5-2d33-444e-aaf4-0182ba0b69d6	2026-12-30 12:13:20.154255+00	\N	Java-http-client/25.0.3	127.0.0.1
131731356941025280	131731356857139200	80c810c0-b874-497a-bc98-c631b2a94f0a	2026-12-30 12:13:22.94564+00	\N	Java-http-client/25.0.3	127.0.0.1
131731359931564032	131731359868649472	767632f1-38d9-4ecd-936a-8cc214f626af	2026-12-30 12:13:23.658746+00	\N	Java-http-client/25.0.3	127.0.0.1
131731370178248704	131731370153082880	dcb8183b-d6cf-4c76-9d6f-ac062e171d62	2026-12-30 12:13:26.101382+00	2026-12-30 12:13:26.128461+00	Java-http-client/25.0.3	127.0.0.1
131731490940649472	131731490898706432	phone-5	2026-12-30 12:13:54.893116+00	\N	Java-http-client/25.0.3	127.0.0.1
131731493721473024	131731293481205760	c2deb265-56b9-4176-8abe-ab05ce55c7bb	2026-12-30 12:13:55.556851+00	\N	Java-http-client/25.0.3	127.0.0.1
131731504148512768	131731499987763201	49905df2-3836-41f0-850b-4a3215aaea94	2026-12-30 12:13:58.042442+00	\N	Java-http-client/25.0.3	127.0.0.1
131731506388271104	131731499987763202	98b67657-0cba-466c-b338-aff25181a094	2026-12-30 12:13:58.576861+00	\N	Java-http-client/25.0.3	127.0.0.1
131731513011077120	131731499987763202	4ed53e3f-b592-4514-8eca-51bf9390f95a	2026-12-30 12:14:00.155236+00	\N	Java-http-client/25.0.3	127.0.0.1
131731515955478528	131731515934507008	phone-6	2026-12-30 12:14:00.857592+00	\N	Java-http-client/25.0.3	127.0.0.1
131731598419689472	131731598365163520	phone-7	2026-12-30 12:14:20.518757+00	\N	Java-http-client/25.0.3	127.0.0.1
131731599883501568	131731599849947136	phone-8	2026-12-30 12:14:20.867223+00	\N	Java-http-client/25.0.3	127.0.0.1
131731601498308608	131731601481531392	phone-9	2026-12-30 12:14:21.252131+00	\N	Java-http-client/25.0.3	127.0.0.1
131731604929249280	131731604883111936	phone-10	2026-12-30 12:14:22.070108+00	\N	Java-http-client/25.0.3	127.0.0.1
\.

COPY refresh_tokens (hash, family_id, expires_at, used_at) FROM STDIN;
5ocDSj4HmblxeOjNSq45n0yvl6ajXvy5AFiHCCxkWIM	131731598419689472	2027-01-29 12:14:20.518757+00	\N
7DN7CfhjQ7p49JsaPViGLgouvx96r7yD2eI5_Ik2JR8	131731302217940992	2027-01-29 12:13:09.898476+00	\N
8s9KjuLzYY2XJc_sAgYFLGtd9qiLvec9DLrNcR_XnpA	131731289395953664	2027-01-29 12:13:06.841331+00	\N
IHSFp0BjN74KPFjKjKbA91ToRER00rZQmu05zi0J2TQ	131731293531537408	2027-01-29 12:13:07.827503+00	2026-12-30 12:13:10.278818+00
KB6vHWXTqnw0S-uohf6cxPke-i0iJnnVEXvIsQvHCHo	131731297667121152	2027-01-29 12:13:08.813907+00	\N
KXqS6s6FNkT-lchjdqJ7-y85ABvMk-obj1q4QCwdR_U	131731295498665984	2027-01-29 12:13:08.296135+00	\N
M1bgkS5LVnWSpOBREnYPrhUhuINE_sENTyANrX8TnC0	131731515955478528	2027-01-29 12:14:00.857592+00	\N
R5PhycZpA65cRiPNBXZ2Asp2gdC7PI_QzqGcRRw7Wu4	131731604929249280	2027-01-29 12:14:22.070108+00	\N
Tz-snCkhWKcaVuAui0sHXxxxWgA25TfPrBJpHycEsck	131731513011077120	2027-01-29 12:14:00.155236+00	\N
VtAMqPW4M2hFiwO9friax_GKY8u3rveBFRBCBi8UoAA	131731345234722816	2027-01-29 12:13:20.154255+00	\N
WxCexiG4QViKcElotpP-WTbaFq1KaSwAvvsbiLl7fuk	131731291971256320	2027-01-29 12:13:07.455346+00	\N
dKftv-S669S6C_Ywnux7lpUTySFamenluBkQXTfN4kM	131731303602061312	2027-01-29 12:13:10.22874+00	\N
e6VftQFZXxwcOgOWbcusRx4NSpaX4NCzurWX5j5WPDg	131731490940649472	2027-01-29 12:13:54.893116+00	\N
jN48mQqzIWzPRz5vk6sI9uHPPN_7_3YLRRYfRF3EITs	131731293531537408	2027-01-29 12:13:10.278818+00	\N
lSlAeTwqOa2Mk_c_-gPFd_iZqXQMlIf2XpmrQJOK7ms	131731370178248704	2027-01-29 12:13:26.101382+00	\N
lV-FGXKXtxvIF51BH9h9yrtjccdQWzGfI57vGdMnBxU	131731504148512768	2027-01-29 12:13:58.042442+00	\N
mIHLen6_S1MLuoZcKsFlAdqhQRqjYdWksEWm3bLUAPc	131731359931564032	2027-01-29 12:13:23.658746+00	\N
n_PL58QVZ3SidmZ8BnMhx4GbUt_6xU8XHfE4qdM6E9o	131731601498308608	2027-01-29 12:14:21.252131+00	\N
sN5QcqmjD1XhMCLNQYVsR0SWmMzhan0uEI-btQ2-2-8	131731599883501568	2027-01-29 12:14:20.867223+00	\N
sbWfSB-1Qhlj50JK9QGX9_zc0WJBnP2kEb2nAAaaKTY	131731356941025280	2027-01-29 12:13:22.94564+00	\N
y1ZpuECPt8_S_OjjsN9E1hHLeb8yf2u1e7ZDKlmO2i8	131731506388271104	2027-01-29 12:13:58.576861+00	\N
yr2QskXVYTpN0i38C9tX4pT4CWxGSBW_yMeuMH1BVv0	131731493721473024	2027-01-29 12:13:55.556851+00	\N
\.

COPY removed_files (file_id, removed_at) FROM STDIN;
131731330265251840	2026-12-30 12:13:16.749183+00
131731546158661632	2026-12-30 12:14:08.618423+00
\.

COPY reports (report_id, room_id, seq, message_id, author_id, message_type, content, accepted_at, reporter_id, reason, state, created_at, room_deleted, retention_days) FROM STDIN;
131731480954011648	131731480345837568	1	131731480740102144	131731297654538240	text	Buy now!	2026-12-30 12:13:52.456+00	131731293481205760	Spam	open	2026-12-30 12:13:52.513032+00	f	\N
131731481042092032	131731480345837568	1	131731480740102144	131731297654538240	text	Buy now!	2026-12-30 12:13:52.456+00	131731291946090496	広告	closed	2026-12-30 12:13:52.53398+00	f	\N
131731481826426880	131731481218252800	1	131731481411190784	131731297654538240	text	An insult	2026-12-30 12:13:52.621+00	131731289316261888	Rude	open	2026-12-30 12:13:52.720444+00	t	36500
\.

COPY room_bans (room_id, user_id, until, banned_at) FROM STDIN;
131731480345837568	131731291946090496	2099-01-01 00:00:00+00	2026-12-30 12:13:52.871702+00
\.

COPY room_events (room_id, number, after_seq, kind, user_id, by_user_id, name, at) FROM STDIN;
131731305212674048	1	13	left	131731297654538240	131731289316261888	\N	2026-12-30 12:13:12.208248+00
131731305644687360	1	0	joined	131731291946090496	\N	\N	2026-12-30 12:13:10.82278+00
131731305644687360	2	0	joined	131731293481205760	\N	\N	2026-12-30 12:13:10.915456+00
131731305644687360	3	0	joined	131731297654538240	\N	\N	2026-12-30 12:13:10.961671+00
131731305644687360	4	1	renamed	131731289316261888	\N	General 総合	2026-12-30 12:13:12.108232+00
131731305644687360	5	1	left	131731297654538240	\N	\N	2026-12-30 12:13:12.168632+00
131731311982280704	1	8	joined	131731356857139200	131731289316261888	\N	2026-12-30 12:13:22.925635+00
131731311982280704	2	8	joined	131731372539641856	131731289316261888	\N	2026-12-30 12:13:26.699885+00
131731311982280704	3	9	left	131731372539641856	\N	\N	2026-12-30 12:13:26.774827+00
131731333624889344	1	0	joined	131731334639910912	131731289316261888	\N	2026-12-30 12:13:17.723572+00
131731333624889344	2	1	joined	131731335789150208	131731289316261888	\N	2026-12-30 12:13:17.916251+00
131731333624889344	3	2	joined	131731336057585664	131731289316261888	\N	2026-12-30 12:13:17.975466+00
131731341992525824	1	1	joined	131731297654538240	\N	\N	2026-12-30 12:13:19.634071+00
131731480345837568	1	1	left	131731291946090496	131731289316261888	\N	2026-12-30 12:13:52.871702+00
131731488189186048	1	0	joined	131731490898706432	131731289316261888	\N	2026-12-30 12:13:54.962786+00
131731488189186048	2	0	joined	131731297654538240	\N	\N	2026-12-30 12:13:55.101456+00
131731526722256896	1	0	joined	131731293481205760	131731522637004800	\N	2026-12-30 12:14:03.4884+00
131731526722256896	2	3	joined	131731536939581440	131731293481205760	\N	2026-12-30 12:14:05.886538+00
131731540731232256	1	0	joined	131731334639910912	131731289316261888	\N	2026-12-30 12:14:06.832289+00
131731540731232256	2	13	left	131731291946090496	\N	\N	2026-12-30 12:14:16.818937+00
131731540731232256	3	13	renamed	131731289316261888	\N	Spring planning	2026-12-30 12:14:16.834905+00
131731601536057344	1	1	joined	131731604883111936	\N	\N	2026-12-30 12:14:22.104693+00
131731601536057344	2	2	joined	131731334639910912	131731598365163520	\N	2026-12-30 12:14:37.436744+00
\.

COPY room_members (room_id, user_id, role, joined_at, left_at, read_seq, notify, muted_until, furthest_seq, mention_floor, seen_mentions, via_group) FROM STDIN;
131731304298315776	131731289316261888	member	2026-12-30 12:13:10.39454+00	\N	0	\N	\N	\N	\N	\N	f
131731304298315776	131731291946090496	member	2026-12-30 12:13:10.39454+00	\N	0	\N	\N	\N	\N	\N	f
131731304948432896	131731289316261888	member	2026-12-30 12:13:10.549079+00	\N	0	\N	\N	\N	\N	\N	f
131731304948432896	131731297654538240	member	2026-12-30 12:13:10.549079+00	\N	0	\N	\N	\N	\N	\N	f
131731305212674048	131731289316261888	owner	2026-12-30 12:13:10.612743+00	\N	0	\N	\N	\N	\N	\N	f
131731305212674048	131731291946090496	member	2026-12-30 12:13:10.612743+00	\N	5	none	2099-01-01 00:00:00+00	\N	0	\N	f
131731305212674048	131731293481205760	admin	2026-12-30 12:13:10.612743+00	\N	0	\N	\N	\N	\N	\N	f
131731305212674048	131731295439945728	member	2026-12-30 12:13:10.612743+00	\N	12	\N	\N	\N	0	\N	f
131731305212674048	131731297654538240	member	2026-12-30 12:13:10.612743+00	2026-12-30 12:13:12.208248+00	0	\N	\N	\N	\N	\N	f
131731305434972160	131731293481205760	owner	2026-12-30 12:13:10.665184+00	\N	0	\N	\N	\N	\N	\N	f
131731305434972160	131731295439945728	member	2026-12-30 12:13:10.665184+00	\N	0	\N	\N	\N	\N	\N	f
131731305644687360	131731289316261888	owner	2026-12-30 12:13:10.715118+00	\N	0	\N	\N	\N	\N	\N	f
131731305644687360	131731291946090496	member	2026-12-30 12:13:10.82278+00	\N	0	\N	\N	\N	\N	\N	f
131731305644687360	131731293481205760	member	2026-12-30 12:13:10.915456+00	\N	0	\N	\N	\N	\N	\N	f
131731305644687360	131731297654538240	member	2026-12-30 12:13:10.961671+00	2026-12-30 12:13:12.168632+00	0	\N	\N	\N	\N	\N	f
131731311982280704	131731289316261888	owner	2026-12-30 12:13:12.226618+00	\N	0	\N	\N	\N	\N	\N	f
131731311982280704	131731291946090496	member	2026-12-30 12:13:12.226618+00	\N	0	\N	\N	\N	\N	\N	f
131731311982280704	131731293481205760	member	2026-12-30 12:13:12.226618+00	\N	0	\N	\N	\N	\N	\N	f
131731311982280704	131731297654538240	member	2026-12-30 12:13:12.226618+00	\N	2	\N	\N	5	1	\N	f
131731311982280704	131731356857139200	member	2026-12-30 12:13:22.925635+00	\N	8	\N	\N	\N	\N	\N	f
131731311982280704	131731372539641856	member	2026-12-30 12:13:26.699885+00	2026-12-30 12:13:26.774827+00	8	\N	\N	\N	\N	\N	f
131731331544514560	131731289316261888	owner	2026-12-30 12:13:16.891009+00	\N	0	\N	\N	\N	\N	\N	f
131731331544514560	131731293481205760	member	2026-12-30 12:13:16.891009+00	\N	0	\N	\N	\N	\N	\N	f
131731333058658304	131731293481205760	owner	2026-12-30 12:13:17.251889+00	\N	0	\N	\N	\N	\N	\N	f
131731333624889344	131731289316261888	owner	2026-12-30 12:13:17.386185+00	\N	0	\N	\N	\N	\N	\N	f
131731333624889344	131731293481205760	member	2026-12-30 12:13:17.386185+00	\N	0	\N	\N	\N	\N	\N	f
131731333624889344	131731334639910912	member	2026-12-30 12:13:17.723572+00	\N	0	\N	\N	\N	\N	\N	f
131731333624889344	131731335789150208	member	2026-12-30 12:13:17.916251+00	\N	1	\N	\N	\N	\N	\N	f
131731333624889344	131731336057585664	member	2026-12-30 12:13:17.975466+00	\N	2	\N	\N	\N	\N	\N	f
131731334249840640	131731333868158976	owner	2026-12-30 12:13:17.535025+00	\N	0	\N	\N	\N	\N	\N	f
131731341992525824	131731297654538240	member	2026-12-30 12:13:19.634071+00	\N	1	\N	\N	\N	\N	\N	f
131731341992525824	131731341367574528	owner	2026-05-01 01:46:40+00	\N	1	\N	\N	\N	\N	\N	f
131731480345837568	131731289316261888	owner	2026-12-30 12:13:52.367822+00	\N	0	\N	\N	\N	\N	\N	f
131731480345837568	131731291946090496	member	2026-12-30 12:13:52.367822+00	2026-12-30 12:13:52.871702+00	0	\N	\N	\N	\N	\N	f
131731480345837568	131731293481205760	member	2026-12-30 12:13:52.367822+00	\N	0	\N	\N	\N	\N	\N	f
131731480345837568	131731297654538240	member	2026-12-30 12:13:52.367822+00	\N	0	\N	\N	\N	\N	\N	f
131731483042775040	131731291946090496	member	2026-12-30 12:13:53.010146+00	\N	0	\N	\N	\N	\N	\N	f
131731483042775040	131731297654538240	member	2026-12-30 12:13:53.010146+00	\N	0	\N	\N	\N	\N	\N	f
131731485467082752	131731289316261888	owner	2026-12-30 12:13:53.588796+00	\N	0	\N	\N	\N	\N	\N	f
131731485467082752	131731293481205760	member	2026-12-30 12:13:53.588796+00	\N	0	all	\N	\N	\N	\N	f
131731488189186048	131731289316261888	owner	2026-12-30 12:13:54.237482+00	\N	0	\N	\N	\N	\N	\N	f
131731488189186048	131731297654538240	member	2026-12-30 12:13:55.101456+00	\N	0	\N	\N	\N	\N	\N	t
131731488189186048	131731490898706432	member	2026-12-30 12:13:54.962786+00	\N	0	\N	\N	\N	\N	\N	f
131731526445432832	131731522637004800	member	2026-12-30 12:14:03.358858+00	\N	0	\N	\N	\N	\N	\N	f
131731526722256896	131731293481205760	owner	2026-12-30 12:14:03.4884+00	\N	0	\N	\N	\N	\N	\N	f
131731526722256896	131731522637004800	member	2026-12-30 12:14:03.424608+00	\N	0	\N	\N	\N	\N	\N	f
131731526722256896	131731536939581440	member	2026-12-30 12:14:05.886538+00	\N	3	\N	\N	\N	\N	\N	f
131731540731232256	131731289316261888	owner	2026-12-30 12:14:06.764086+00	\N	0	\N	\N	\N	\N	\N	f
131731540731232256	131731291946090496	member	2026-12-30 12:14:06.764086+00	2026-12-30 12:14:16.818937+00	0	\N	\N	\N	\N	\N	f
131731540731232256	131731293481205760	member	2026-12-30 12:14:06.764086+00	\N	0	\N	\N	\N	8	{10}	f
131731540731232256	131731297654538240	member	2026-12-30 12:14:06.764086+00	\N	0	\N	\N	\N	\N	\N	f
131731540731232256	131731334639910912	member	2026-12-30 12:14:06.832289+00	\N	0	\N	\N	\N	\N	\N	f
131731601536057344	131731334639910912	member	2026-12-30 12:14:37.436744+00	\N	2	\N	\N	\N	\N	\N	f
131731601536057344	131731598365163520	owner	2026-12-30 12:14:21.261888+00	\N	0	\N	\N	\N	\N	\N	f
131731601536057344	131731599849947136	member	2026-12-30 12:14:21.261888+00	\N	0	\N	\N	\N	\N	\N	f
131731601536057344	131731601481531392	member	2026-12-30 12:14:21.261888+00	\N	0	\N	\N	\N	\N	\N	f
131731601536057344	131731604883111936	member	2026-12-30 12:14:22.104693+00	\N	1	\N	\N	\N	\N	\N	t
\.

COPY room_retention (room_id, days) FROM STDIN;
131731331544514560	36500
\.

COPY rooms (room_id, room_type, name, name_key, direct_low, direct_high, members_count, last_seq, last_message_at, created_at, search_key, last_rev, has_details, archived_at, expired_seq, events_from, oldest_at, remote_rev, slow_mode_s, topic, admins_only) FROM STDIN;
131731304298315776	direct	\N	\N	131731289316261888	131731291946090496	2	3	2026-12-30 12:14:06.663+00	2026-12-30 12:13:10.39454+00	\N	0	f	\N	0	\N	\N	0	0		f
131731304948432896	direct	\N	\N	131731289316261888	131731297654538240	2	0	\N	2026-12-30 12:13:10.549079+00	\N	0	f	\N	0	\N	\N	0	0		f
131731305212674048	group	花見 Hanami 🌸	花見 hanami 🌸	\N	\N	4	13	2026-12-30 12:13:11.793+00	2026-12-30 12:13:10.612743+00	\n花見 hanami 🌸\n	0	f	\N	0	\N	\N	0	0		f
131731305434972160	group	\N	\N	\N	\N	2	1	2026-12-30 12:13:11.906+00	2026-12-30 12:13:10.665184+00	\N	0	f	\N	0	\N	\N	0	0		f
131731305644687360	channel	General 総合	general 総合	\N	\N	3	1	2026-12-30 12:13:11.933+00	2026-12-30 12:13:10.715118+00	\ngeneral 総合\n	0	f	\N	0	\N	\N	0	0		f
131731311982280704	group	Design	design	\N	\N	5	10	2026-12-30 12:14:01.462+00	2026-12-30 12:13:12.226618+00	\ndesign\n	10	t	\N	0	admins	\N	0	0		f
131731331544514560	group	Legal	legal	\N	\N	2	1	2026-12-30 12:13:17.069+00	2026-12-30 12:13:16.891009+00	\nlegal\n	2	t	\N	0	\N	\N	0	0		f
131731333058658304	channel	last year	last year	\N	\N	1	1	2026-12-30 12:13:17.287+00	2026-12-30 12:13:17.251889+00	\nlast year\n	0	f	2026-12-30 12:13:17.340327+00	0	\N	\N	0	0		f
131731333624889344	group	Alerts	alerts	\N	\N	5	4	2026-12-30 12:13:18.192+00	2026-12-30 12:13:17.386185+00	\nalerts\n	0	t	\N	0	\N	\N	0	0		f
131731334249840640	group	\N	\N	\N	\N	1	0	\N	2026-12-30 12:13:17.535025+00	\N	0	f	\N	0	\N	\N	0	0		f
131731341992525824	channel	Imported	imported	\N	\N	2	2	2026-12-30 12:14:08.33+00	2026-05-01 01:46:40+00	\nimported\n	1	t	\N	0	\N	\N	0	0		f
131731480345837568	channel	town square	town square	\N	\N	3	1	2026-12-30 12:13:52.456+00	2026-12-30 12:13:52.367822+00	\ntown square\n	0	f	\N	0	\N	\N	0	3600		f
131731483042775040	direct	\N	\N	131731291946090496	131731297654538240	2	0	\N	2026-12-30 12:13:53.010146+00	\N	0	f	\N	0	\N	\N	0	0		f
131731485467082752	channel	announcements	announcements	\N	\N	2	0	\N	2026-12-30 12:13:53.588796+00	\nannouncements\n	0	f	\N	0	\N	\N	0	0		t
131731488189186048	group	Partners	partners	\N	\N	3	1	2026-12-30 12:13:55.183+00	2026-12-30 12:13:54.237482+00	\npartners\n	0	t	\N	0	\N	\N	0	0		f
131731526445432832	channel	ownerless	ownerless	\N	\N	1	0	\N	2026-12-30 12:14:03.358858+00	\nownerless\n	0	f	\N	0	\N	\N	0	0		f
131731526722256896	channel	incidents	incidents	\N	\N	3	4	2026-12-30 12:14:05.941+00	2026-12-30 12:14:03.424608+00	\nincidents\n	4	t	\N	0	\N	\N	0	0	Outages	f
131731540731232256	group	Spring planning	spring planning	\N	\N	4	14	2026-12-30 12:14:17.455+00	2026-12-30 12:14:06.764086+00	\nspring planning\n	11	t	\N	0	\N	\N	0	0	春の計画	f
131731601536057344	group	Night shift	night shift	\N	\N	5	3	2026-12-30 12:14:37.488+00	2026-12-30 12:14:21.261888+00	\nnight shift\n	0	t	\N	0	\N	\N	0	0		f
\.

COPY saved_messages (room_id, seq, user_id, number, remind_at, reminded_at) FROM STDIN;
131731311982280704	1	131731293481205760	1	\N	\N
131731540731232256	10	131731293481205760	3	\N	2026-12-30 12:14:13.662636+00
131731601536057344	1	131731599849947136	4	2026-12-31 12:14:21.412+00	\N
\.

COPY scheduled_messages (scheduled_id, room_id, user_id, client_id, send_at, state, version, body, file_ids, reason, draft, appends, due_at) FROM STDIN;
1	131731540731232256	131731297654538240	6ef46c12-4fda-4d6a-843e-c4ae04c3da36	2026-12-31 12:14:16.51+00	cancelled	0	\N	{}	\N	\N	0	\N
2	131731540731232256	131731297654538240	11d6ce7c-a841-4125-ad92-3b71d55b756e	2026-12-31 12:14:16.693+00	sent	0	\N	{}	\N	\N	0	\N
3	131731540731232256	131731291946090496	e68ee8ba-4758-4de6-bf76-d43253404067	2026-12-31 12:14:16.753+00	failed	0	{"content": "Too late", "client_id": "e68ee8ba-4758-4de6-bf76-d43253404067"}	{}	not_found	\N	0	\N
4	131731601536057344	131731598365163520	b9887b9f-2e30-4e05-83c6-38537dbc50d6	2026-12-31 12:14:21.476+00	waiting	1	{"content": "Still waiting", "file_ids": ["131731602337169408"], "client_id": "b9887b9f-2e30-4e05-83c6-38537dbc50d6"}	{131731602337169408}	\N	\N	0	2026-12-31 12:14:21.476+00
5	131731601536057344	131731599849947136	81c91851-f768-41a8-b17b-3f9ee3b5af82	2026-12-30 12:14:40.082+00	sending	1	{"content": "Being sent", "client_id": "81c91851-f768-41a8-b17b-3f9ee3b5af82"}	{}	\N	{"roomId":{"value":131731601536057344},"userId":{"value":131731599849947136},"clientId":"81c91851-f768-41a8-b17b-3f9ee3b5af82","messageType":"text","content":"Being sent","acceptedAt":"2026-12-30T12:14:40.868Z","origin":null,"placement":{"quoteSeq":null,"threadSeq":null,"inRoom":false,"quiet":false},"fileIds":[],"buttons":[],"extras":{"groupMentions":[],"poll":null,"confirmations":null,"forwarded":null,"links":[],"linksRemoved":false,"call":null,"stream":null,"source":null},"imported":false,"keepsThreadUnread":false}	0	2026-12-30 12:14:40.87453+00
\.

COPY scim_users (user_id, user_name_key, attributes, search, modified_at) FROM STDIN;
131731494027657216	aoi@example.com	{"name": {"givenName": "aoi", "familyName": "森"}, "userName": "aoi@example.com", "externalId": "idp-aoi", "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "Sales"}}	{"id": "131731494027657216", "name": {"givenName": "aoi", "familyName": "森"}, "userName": "aoi@example.com", "externalId": "idp-aoi", "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "sales"}}	2026-12-30 12:13:55.656849+00
131731494405144576	\N	\N	\N	2026-12-30 12:13:55.816107+00
\.

COPY second_steps (user_id, secret, last_code, created_at) FROM STDIN;
131731345188585472	I7MRQNMZH3PL7HSPG4VJ2HS36T6EOUSL	59954426	2026-12-30 12:13:20.638911+00
\.

COPY sending_rule_changes (room_id, version) FROM STDIN;
0	1798632833453194
131731480345837568	1798632832404121
131731483042775040	1798632833096815
131731485467082752	1798632834133678
\.

COPY sidebars (user_id, rev, layout) FROM STDIN;
131731293481205760	1	{"sections":[{"name":"仕事","rooms":[131731540731232256],"collapsed":true}],"favorites":[131731311982280704]}
\.

COPY sign_in_codes (family_id, hash, epoch, expires_at) FROM STDIN;
131731302217940992	cAFE5kT6uKlohnFiVgRo74GPq1IX8FdDObXD_Fhc_dM	1	2026-12-30 12:16:01.354949+00
\.

COPY slack_channels (room_id, creator_id, awaits_owner, purpose) FROM STDIN;
131731526445432832	131731522637004800	t	
131731526722256896	131731522637004800	f	Outages
\.

COPY slack_unsupported_methods (user_id, method, calls, last_called_at) FROM STDIN;
131731522637004800	views.open	1	2026-12-30 12:14:03.75932+00
\.

COPY slow_mode_posts (room_id, user_id, client_id, accepted_at, stored_at) FROM STDIN;
131731480345837568	131731297654538240	7b9a6aed-4826-46d7-92cb-89b65818d956	2026-12-30 12:13:52.456+00	2026-12-30 12:13:52.46466+00
\.

COPY spent_tickets (hash, expires_at) FROM STDIN;
HGBRkttKXQ-yrJKbT3Nin3AI-DitfZsfmlY1Xq7Pc-M	2026-12-30 12:23:21.920484+00
NwLPRqI0dVGLSQIwAu_D9iEEUM5diuARH2tJ1ry43Ig	2026-12-30 12:23:20.644103+00
UjkginFTCr-02iaCMxs0eByEGsoElnqih2uH5tC3NhI	2026-12-30 12:23:55.343426+00
rzFk74t1X7Dq7Rlxe-qm8MXc8H2v3zWAko84NUOR9JI	2026-12-30 12:23:55.551952+00
t5dpfGiUR6am4fvP09K5NvhfnYGpGkXy7JlBzMujHZA	2026-12-30 12:23:21.50134+00
\.

COPY team_settings (only_row, name, registration, invites, emoji, edit_window_s, max_file_size, email_domains, retention_days, room_retention, file_quota, file_quota_per_person, blocked_words, link_previews, meeting_url_template) FROM STDIN;
t	森の Team	open	members	members	86400	50000000	{example.com}	36500	owners	\N	900000000	{jackpot,禁句}	t	https://chat.example.com/meet/{id}
\.

COPY thread_followers (user_id, room_id, thread_seq, follows, read_seq, inserted_at) FROM STDIN;
131731289316261888	131731311982280704	5	t	5	2026-12-30 12:13:13.861456+00
131731291946090496	131731311982280704	5	t	7	2026-12-30 12:13:13.946211+00
131731293481205760	131731311982280704	5	f	6	2026-12-30 12:13:13.861456+00
131731297654538240	131731311982280704	5	t	6	2026-12-30 12:13:13.825608+00
131731522637004800	131731526722256896	1	t	2	2026-12-30 12:14:04.158745+00
\.

COPY untold (listener_id, seq, rev, given_up_at, error, again) FROM STDIN;
131731336846114816	4	0	2026-12-30 12:13:51.576095+00	503 	f
\.

COPY upload_parts (upload_id, first_byte, part) FROM STDIN;
131731331221553152	0	131731331305439232
\.

COPY uploads (upload_id, room_id, user_id, length, metadata, received, turn, file_id, expires_at) FROM STDIN;
131731331221553152	131731311982280704	131731293481205760	11	filename aGFsZi50eHQ=	6	1	\N	2026-12-31 12:13:16.840949+00
\.

COPY user_blocks (user_id, blocked_id, created_at) FROM STDIN;
131731291946090496	131731297654538240	2026-12-30 12:13:53.081068+00
\.

COPY user_groups (group_id, handle, handle_key, name, source, external_id, search_key, created_at, is_large) FROM STDIN;
131731491519463424	designers	designers	デザイン	local	\N	\nでざいん\ndesigners\n	2026-12-30 12:13:55.029706+00	f
131731493448843264	research	research	research	openid	company:research	\nresearch\n	2026-12-30 12:13:55.483525+00	f
131731494904266752	sales	sales	Sales	scim	idp-sales	\nsales\n	2026-12-30 12:13:55.838255+00	f
131731500289753088	accounting	accounting	accounting	ldap	d4c143f0-04d8-3b72-86e6-f999dea9d0d7	\naccounting\n	2026-12-30 12:13:57.115543+00	f
131731602974703616	on-call	on-call	On call	local	\N	\non call\non-call\n	2026-12-30 12:14:21.60439+00	f
\.

COPY users (user_id, username, username_key, display_name, display_key, password_hash, is_admin, created_at, email, deactivated, former, standing_at, search_key, shown_at, is_bot, credential_epoch, kept_credential, is_guest, expires_at) FROM STDIN;
131731289316261888	sakura	sakura	桜 Sakura	桜 sakura	$argon2id$v=19$m=19456,t=2,p=1$oEKkSUfYEofcWJV9vj+7Gg$+FtcXzkmbMgWwG7hTjDiZTBrBlYCucAi4ZIY3crWlx0	t	2026-12-30 12:13:06.822677+00	\N	f	f	\N	\n桜 sakura\nsakura\n	2026-12-30 12:13:10.335392+00	f	0	0	f	\N
131731291946090496	Ren.Ito	ren.ito	Ren Itō	ren itō	$argon2id$v=19$m=19456,t=2,p=1$dx8fACCZHmAXL5Yz63CbzA$iwwekMb6HCaGjRDI9nG2TJlZ9AkxeRIbo22Sx4YqTsE	f	2026-12-30 12:13:07.449855+00	\N	f	f	\N	\nren ito\nren.ito\n	\N	f	0	0	f	\N
131731293481205760	hana	hana	花	花	$argon2id$v=19$m=19456,t=2,p=1$wkvG0Cz2TYYPcTmvS+M8nQ$Ou/UfkuZh3OAv553kypeEWsBMqv2D09NCGXndwdgOd4	f	2026-12-30 12:13:07.816005+00	hana@example.com	f	f	\N	\n花\nhana\nはな\n	2026-12-30 12:13:12.614632+00	f	0	0	f	\N
131731295439945728	健太	健太	健太	健太	$argon2id$v=19$m=19456,t=2,p=1$uONrWp9iVFoEGvHKteTcwg$aXaxkHOCJVODze1kKO0INKZYEf2KR66LSxBFLKuMznY	f	2026-12-30 12:13:08.282988+00	\N	f	f	\N	\n健太\n	\N	f	0	0	f	\N
131731297654538240	ken	ken	ken	ken	$argon2id$v=19$m=19456,t=2,p=1$9pp/Rtsho56jAxLNcOJJ1Q$bES42vZ/DBxnVJNnlEO9FqQgvsMJy9PouP1F9Fk/fKc	f	2026-12-30 12:13:08.810049+00	\N	f	f	2026-12-30 12:13:09.52791+00	\nken\n	\N	f	1	131731297667121152	f	\N
131731333868158976	customer	customer	customer	customer	\N	f	2026-12-30 12:13:17.443942+00	\N	f	f	\N	\ncustomer\n	\N	f	0	0	f	\N
131731334639910912	deployer	deployer	Deployer	deployer	\N	f	2026-12-30 12:13:17.628184+00	\N	f	f	\N	\ndeployer\n	\N	t	0	0	f	\N
131731335789150208	CI-131731335789150208	ci-131731335789150208	CI	ci	\N	f	2026-12-30 12:13:17.902828+00	\N	f	f	\N	\nci\nci-131731335789150208\nci 131731335789150208\n	\N	t	0	0	f	\N
131731336057585664	Grafana-131731336057585664	grafana-131731336057585664	Grafana	grafana	\N	f	2026-12-30 12:13:17.966156+00	\N	f	f	\N	\ngrafana\ngrafana-131731336057585664\ngrafana 131731336057585664\n	\N	t	0	0	f	\N
131731341367574528	yuzu	yuzu	yuzu	yuzu	\N	f	2026-12-30 12:13:19.232718+00	\N	f	f	\N	\nyuzu\n	\N	f	0	0	f	\N
131731345188585472	careful	careful	careful	careful	$argon2id$v=19$m=19456,t=2,p=1$L7LMwjQ0dk4dh/Tn8zgWkA$OCNA6hh/zWBIkLi7/unDeQA8uYyKx1nELFUfgcP6Zw8	f	2026-12-30 12:13:20.143093+00	\N	f	f	\N	\ncareful\n	\N	f	0	0	f	\N
131731356857139200	invited	invited	invited	invited	$argon2id$v=19$m=19456,t=2,p=1$Asj1BS8Fj0XY2Vyo/atZDA$FDkGkyXKnOLtbwUbMhhg9oMSFvz/7WZVTT5+6byHcDs	f	2026-12-30 12:13:22.925635+00	invited@example.com	f	f	\N	\ninvited\n	\N	f	0	0	f	\N
131731359868649472	forgetful	forgetful	forgetful	forgetful	$argon2id$v=19$m=19456,t=2,p=1$W2sKXOX7BwaHCy78IxGVRQ$44UJBljOqCqcyBfkLVH6dm9KSdlKK5e31KSNXxpYDK0	f	2026-12-30 12:13:23.643246+00	\N	f	f	\N	\nforgetful\n	\N	f	0	0	f	\N
131731370153082880	deactivated	deactivated	deactivated	deactivated	$argon2id$v=19$m=19456,t=2,p=1$Ju+EsrYs5Jlikn20FwU0JA$knD6LJL4QV8DA+D4Sm/GsrBCEZ5ypN3sBZllZHVaouA	f	2026-12-30 12:13:26.095389+00	\N	t	f	2026-12-30 12:13:26.151777+00	\ndeactivated\n	2026-12-30 12:13:26.144114+00	f	1	0	f	\N
131731372539641856		􏿿131731372539641856	—	􏿿	\N	f	2026-12-30 12:13:26.664745+00	\N	t	t	2026-12-30 12:13:26.834494+00	\N	2026-12-30 12:13:26.833359+00	f	1	0	f	\N
131731490898706432	partner	partner	partner	partner	$argon2id$v=19$m=19456,t=2,p=1$B+0y949DXEl58WhmUt2AdQ$g2/n7vzAW0kUxyMW5Kfza/Q9dU4g3m6KNhuwiF12KNM	f	2026-12-30 12:13:54.883111+00	\N	f	f	2026-12-30 12:13:54.935898+00	\npartner\n	2026-12-30 12:13:54.935898+00	f	0	0	t	2099-01-01 00:00:00+00
131731494027657216	aoi	aoi	aoi 森	aoi 森	\N	f	2026-12-30 12:13:55.629604+00	\N	f	f	\N	\naoi 森\naoi\n	\N	f	0	0	f	\N
131731494405144576	retired	retired	retired 森	retired 森	\N	f	2026-12-30 12:13:55.71974+00	\N	t	f	2026-12-30 12:13:55.810432+00	\nretired 森\nretired\n	2026-12-30 12:13:55.808892+00	f	1	0	f	\N
131731499987763200	absent	absent	absent	absent	\N	f	2026-12-30 12:13:57.050823+00	\N	t	f	2026-12-30 12:13:57.324223+00	\nabsent\n	2026-12-30 12:13:57.319821+00	f	1	0	f	\N
131731499987763201	noriko	noriko	noriko	noriko	\N	f	2026-12-30 12:13:57.050823+00	\N	f	f	\N	\nnoriko\n	\N	f	0	0	f	\N
131731499987763202	operator	operator	operator	operator	\N	t	2026-12-30 12:13:57.050823+00	\N	f	f	2026-12-30 12:13:58.612524+00	\noperator\n	\N	f	0	0	f	\N
131731515934507008	wary	wary	wary	wary	$argon2id$v=19$m=19456,t=2,p=1$Q7yWWqWacXC9E7J0FVED6w$FzFDdYbkzO6or3/gjBybVSXxkmkYAhgMt0fomwjnEbU	f	2026-12-30 12:14:00.852842+00	\N	f	f	2026-12-30 12:14:00.920126+00	\nwary\n	\N	f	1	131731515955478528	f	\N
131731522637004800	ops	ops	Ops	ops	\N	f	2026-12-30 12:14:02.450197+00	\N	f	f	\N	\nops\n	\N	t	0	0	f	\N
131731536939581440	socket	socket	Socket	socket	\N	f	2026-12-30 12:14:05.860727+00	\N	f	f	\N	\nsocket\n	\N	t	0	0	f	\N
131731598365163520	mio	mio	mio	mio	$argon2id$v=19$m=19456,t=2,p=1$ibdoba7X44X0QUABP2RzvA$azo4aXB8pvxEs/mntMplRInjY9XrIuXwkQb8v/S5gm4	f	2026-12-30 12:14:20.505523+00	\N	f	f	\N	\nmio\n	\N	f	0	0	f	\N
131731599849947136	taro	taro	taro	taro	$argon2id$v=19$m=19456,t=2,p=1$wrMn25dUWE5RRQhm0CTgEw$WVCrOFBKl/tl6W+V18klAQCb3ljnmWkb5KiJM3nwkZA	f	2026-12-30 12:14:20.859891+00	\N	f	f	\N	\ntaro\n	\N	f	0	0	f	\N
131731601481531392	jiro	jiro	jiro	jiro	$argon2id$v=19$m=19456,t=2,p=1$F8fNxCYCwiAn+ZmKX4sSMw$73AQ8soBu8r/m3UWFh1uT6PVp19K3oRiMkxgBXYJJW4	f	2026-12-30 12:14:21.248055+00	jiro@example.com	f	f	\N	\njiro\n	\N	f	0	0	f	\N
131731604883111936	leaving	leaving	leaving	leaving	$argon2id$v=19$m=19456,t=2,p=1$pxrh8KkTX/cdCW7cc65nRA$z8dcpVxgD7qpNCaS7iXaH5wMKK/IT/yBAtjuO/A7lBQ	f	2026-12-30 12:14:22.059175+00	\N	f	f	\N	\nleaving\n	\N	f	0	0	f	\N
\.

COPY webhook_writers (webhook_id, name, user_id) FROM STDIN;
131731335382302720	CI	131731335789150208
131731335382302720	Grafana	131731336057585664
\.

COPY webhooks (webhook_id, hash, room_id, name, made_by, created_at, used_at, url, secret) FROM STDIN;
131731335382302720	Jh2T5jAT4BC3giMvPJe34H0V0eR3lacbmKgnosxJetI	131731333624889344	CI	131731289316261888	2026-12-30 12:13:17.80566+00	2026-12-30 12:13:17.863052+00	\N	\N
\.

RESET session_replication_role;
