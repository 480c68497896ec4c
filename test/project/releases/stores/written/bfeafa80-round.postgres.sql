-- bfeafa80.schema.sql 9523bd08275e8d9b78b44f95be2238e5f70d053934f049e588a748180ebd82f0
INSERT INTO millrace_store.format VALUES (1, 9);
INSERT INTO millrace_store.key_queues VALUES ('round', 'b', 1799034500550000, 1, 0, 0, 1, false, 0, NULL, true, NULL, 'b5', -1, 1814802500550, 3, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('round', 'c', 1799034500550000, 1, 0, 0, 1, false, 0, NULL, true, NULL, 'c5', -1, 1814802500550, 4, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('round', 'a', 1799034500571000, 1, 0, 0, 2, false, -1, NULL, true, NULL, 'a5', -1, 1814802500550, 2, NULL, NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034500550000, 1799034500550, 1799034500550, 2, -1, 1814802500550, NULL, NULL, NULL, NULL, NULL, 5, 4, 1, 0, NULL, NULL, 'round', 'a5', 'ready', 'a', 'a', NULL, NULL, NULL, '\x22613522', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034500550000, 1799034500550, 1799034500550, 3, -1, 1814802500550, NULL, NULL, NULL, NULL, NULL, 5, 4, 1, 0, NULL, NULL, 'round', 'b5', 'ready', 'b', 'b', NULL, NULL, NULL, '\x22623522', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034500550000, 1799034500550, 1799034500550, 4, -1, 1814802500550, NULL, NULL, NULL, NULL, NULL, 5, 4, 1, 0, NULL, NULL, 'round', 'c5', 'ready', 'c', 'c', NULL, NULL, NULL, '\x22633522', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034500589000, 1799034500550, 1799034500550, 1, -1, 1811648900550, NULL, NULL, NULL, 1, 1799034500589, 4, 4, 1, 1, NULL, false, 'round', 'a4', 'done', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('round', 1799034500589000, 1799034500589, 'QO1nec_tAgVyYwQD.5', 0, 0, 1799034500536000, 0, 12, 1, 1, 3, 12, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799034500571001, 1799034500589, 0, 0, 0, 0, false, 0, NULL, 1, 0, 0, true, NULL, true, false, 65535, 3153600000, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{-1,1,1811648900550,1}}', NULL, NULL, 1799035100572, NULL, 0, 0, 0, 1799034500509, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queues VALUES ('round', '{"codec":"json","ageing":{"stepMs":3153600000,"cap":65535},"perKey":{"concurrency":null,"whenFailed":"wait"}}', true);
SELECT pg_catalog.setval('millrace_store.inbox_number_seq', 1, false);
