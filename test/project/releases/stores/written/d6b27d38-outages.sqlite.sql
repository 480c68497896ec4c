CREATE TABLE millrace_meta (version INTEGER NOT NULL, clock INTEGER) STRICT;
INSERT INTO millrace_meta VALUES (3,1798790998532);
CREATE TABLE millrace_queues (
  id INTEGER PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,
  settings TEXT NOT NULL DEFAULT '{}',
  isPaused INTEGER NOT NULL DEFAULT 0,
  wakes INTEGER NOT NULL DEFAULT 0,
  cancels INTEGER NOT NULL DEFAULT 0,
  nextDueAt REAL NOT NULL DEFAULT 9e999,
  gate TEXT,
  enqueued INTEGER NOT NULL DEFAULT 0,
  acked INTEGER NOT NULL DEFAULT 0,
  forwarded INTEGER NOT NULL DEFAULT 0,
  purged INTEGER NOT NULL DEFAULT 0,
  expired INTEGER NOT NULL DEFAULT 0,
  cancelled INTEGER NOT NULL DEFAULT 0,
  dropped INTEGER NOT NULL DEFAULT 0,
  ready INTEGER NOT NULL DEFAULT 0,
  delayed INTEGER NOT NULL DEFAULT 0,
  claimed INTEGER NOT NULL DEFAULT 0,
  dead INTEGER NOT NULL DEFAULT 0,
  bytes INTEGER NOT NULL DEFAULT 0,
  readyBytes INTEGER NOT NULL DEFAULT 0,
  arrivals INTEGER NOT NULL DEFAULT 0,
  fence INTEGER NOT NULL DEFAULT 0,
  deaths INTEGER NOT NULL DEFAULT 0,
  ends INTEGER NOT NULL DEFAULT 0,
  latestArrivalAt INTEGER NOT NULL DEFAULT 0,
  forgotten INTEGER NOT NULL DEFAULT 0,
  forgottenBefore INTEGER NOT NULL DEFAULT 0,
  missed INTEGER NOT NULL DEFAULT 0,
  generation INTEGER NOT NULL DEFAULT 0
, followUpsDueAt INTEGER NOT NULL DEFAULT 0, trimmed INTEGER NOT NULL DEFAULT 0, counted TEXT) STRICT;
INSERT INTO millrace_queues VALUES (1,'hooks','{"codec":"json","maxDeliveries":1,"perKey":{"concurrency":null,"whenFailed":"wait"}}',0,30,0,1798791325712.0,'{"restsUntil":0,"starts":[],"turn":32,"heldBack":0}',8,0,0,0,0,0,0,0,8,0,0,64,0,40,1798791321009000,0,0,1798791315243,0,0,0,40252716294912,0,0,NULL);
INSERT INTO millrace_queues VALUES (2,'lone','{"codec":"json","maxDeliveries":1}',0,5,0,1798791324703.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,5,1798791320290000,0,0,1798791315272,0,0,0,70324117134551,0,0,NULL);
INSERT INTO millrace_queues VALUES (3,'file','{"codec":"json","maxDeliveries":1}',0,2,0,1798791325881.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,2,1798791315370000,0,0,1798791315272,0,0,0,62013251764367,0,0,NULL);
INSERT INTO millrace_queues VALUES (4,'bad-rows','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,66,66,1,0,0,0,1798791315423,0,0,0,42976052960305,0,0,NULL);
INSERT INTO millrace_queues VALUES (5,'staged','{"codec":"json","maxDeliveries":2}',0,1,0,1798791329513.0,NULL,1,0,0,0,0,0,0,0,0,1,0,8,0,1,1798791321177000,0,0,1798791321167,0,0,0,66564535601841,0,0,NULL);
CREATE TABLE millrace_messages (
  seq INTEGER PRIMARY KEY,
  queue INTEGER NOT NULL,
  id TEXT NOT NULL,
  state INTEGER NOT NULL,
  dueAt INTEGER,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrivedAt INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  priority INTEGER NOT NULL,
  size INTEGER NOT NULL,
  enqueuedAt INTEGER NOT NULL,
  ttlMs INTEGER,
  whenExpired TEXT NOT NULL,
  attempt INTEGER NOT NULL,
  deliveryCount INTEGER NOT NULL,
  returns INTEGER NOT NULL,
  token TEXT,
  fence INTEGER,
  claimedAt INTEGER,
  consumer TEXT,
  isAtMostOnce INTEGER,
  isCancelRequested INTEGER,
  endNumber INTEGER,
  endedAt INTEGER,
  attempts INTEGER,
  reason TEXT,
  errors TEXT,
  progress BLOB,
  result BLOB,
  key TEXT,
  headers TEXT,
  bytes BLOB
, stack TEXT, log TEXT, cursor TEXT, countsForKey INTEGER) STRICT;
INSERT INTO millrace_messages VALUES (1,1,'hook 0',1,1798791325712,0,1798791320957,1798791325712,34,0,8,1798791315243,NULL,'drop',1,4,4,'8.CR7L9Xo5qf8C7-Ec.1798791320961001',1798791320961001,1798791320961,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203022',NULL,'{"lines":[{"at":1798791317961,"attempt":1,"text":"Millrace waits out an outage of 3 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791317959000,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (2,1,'hook 1',1,1798791325725,0,1798791320957,1798791325725,36,0,8,1798791315243,NULL,'drop',1,4,4,'8.CR7L9Xo5qf8C7-Ec.1798791320976000',1798791320976000,1798791320976,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203122',NULL,'{"lines":[{"at":1798791318079,"attempt":1,"text":"Millrace waits out an outage of 3 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791318073000,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (3,1,'hook 2',1,1798791325712,0,1798791320957,1798791325712,38,0,8,1798791315243,NULL,'drop',1,4,4,'8.CR7L9Xo5qf8C7-Ec.1798791320995000',1798791320995000,1798791320995,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203222',NULL,'{"lines":[{"at":1798791316381,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791316373001,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (4,1,'hook 3',1,1798791325712,0,1798791320958,1798791325712,39,0,8,1798791315243,NULL,'drop',1,4,4,'8.CR7L9Xo5qf8C7-Ec.1798791320999000',1798791320999000,1798791320999,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203322',NULL,'{"lines":[{"at":1798791317809,"attempt":1,"text":"Millrace waits out an outage of 2 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791317799000,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (5,1,'hook 4',1,1798791325717,0,1798791320957,1798791325717,35,0,8,1798791315243,NULL,'drop',1,4,4,'8.CR7L9Xo5qf8C7-Ec.1798791320965000',1798791320965000,1798791320965,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203422',NULL,'{"lines":[{"at":1798791318033,"attempt":1,"text":"Millrace waits out an outage of 3 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791318020000,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (6,1,'hook 5',1,1798791325713,0,1798791320958,1798791325713,40,0,8,1798791315243,NULL,'drop',1,4,4,'8.CR7L9Xo5qf8C7-Ec.1798791321009000',1798791321009000,1798791321009,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203522',NULL,'{"lines":[{"at":1798791316379,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791316373000,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (7,1,'hook 6',1,1798791325713,0,1798791320957,1798791325713,33,0,8,1798791315243,NULL,'drop',1,4,4,'8.CR7L9Xo5qf8C7-Ec.1798791320961000',1798791320961000,1798791320961,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203622',NULL,'{"lines":[{"at":1798791317913,"attempt":1,"text":"Millrace waits out an outage of 3 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791317909000,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (8,1,'hook 7',1,1798791325712,0,1798791320957,1798791325712,37,0,8,1798791315243,NULL,'drop',1,4,4,'8.CR7L9Xo5qf8C7-Ec.1798791320980000',1798791320980000,1798791320980,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203722',NULL,'{"lines":[{"at":1798791316405,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791316399000,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (9,2,'lone',1,1798791324703,0,1798791320285,1798791324703,5,0,6,1798791315272,NULL,'drop',1,4,4,'6.beTVQYXpZ6ChHKlX.1798791320290000',1798791320290000,1798791320290,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226C6F6E6522',NULL,'{"lines":[{"at":1798791320291,"attempt":1,"text":"Millrace waits out an outage of 5 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791320290000,"written":1}',NULL,NULL);
INSERT INTO millrace_messages VALUES (10,3,'file',1,1798791325881,0,1798791315272,1798791325881,2,0,6,1798791315272,NULL,'drop',1,1,1,'6.C4BKezyMiijImVgh.1798791315370000',1798791315370000,1798791315370,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696C6522',NULL,'{"lines":[{"at":1798791321146,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"mergeMap\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791315370000,"written":1}','{"json":"\u0000[{\"name\":\"mapParts\",\"among\":[9101403874353],\"at\":0,\"first\":0,\"runs\":[5],\"sum\":193881392683062,\"formula\":2,\"furthest\":5,\"setAside\":1,\"setAsideIds\":[[1,\"jEgL_2CgIStPCmeqjCpEbeudaaHIZzZDSmzCE_WKoJ0\"]]}]\n","fence":1798791315370000,"written":5}',NULL);
INSERT INTO millrace_messages VALUES (11,4,'jEgL_2CgIStPCmeqjCpEbeudaaHIZzZDSmzCE_WKoJ0',0,NULL,0,1798791315423,1798791315423,1,0,66,1798791315423,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'{"millrace-reason":"bad","millrace-queue":"file","millrace-id":"file","millrace-part":"1"}',X'31',NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (12,5,'staged',2,1798791332849,0,1798791321167,1798791321167,1,0,8,1798791321167,NULL,'drop',1,1,0,'8.fbPDJNtezs3GTG2N.1798791321177000',1798791321177000,1798791321177,'vm:9863',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2273746167656422',NULL,'{"lines":[{"at":1798791327383,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798791321177000,"written":1}',NULL,NULL);
CREATE TABLE millrace_lines (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  turn INTEGER NOT NULL,
  ready INTEGER NOT NULL,
  claimed INTEGER NOT NULL,
  waiting INTEGER NOT NULL,
  isPaused INTEGER NOT NULL,
  restsUntil INTEGER NOT NULL,
  starts TEXT,
  isOpen INTEGER NOT NULL,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  dueAt REAL,
  PRIMARY KEY (queue, key)
) STRICT, WITHOUT ROWID;
INSERT INTO millrace_lines VALUES (1,'anna',33,0,0,8,0,0,NULL,0,0,1798791320958,32,NULL);
CREATE TABLE millrace_places (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  PRIMARY KEY (queue, key, rank, place, arrival)
) STRICT, WITHOUT ROWID;
CREATE UNIQUE INDEX millrace_by_id ON millrace_messages (queue, id);
CREATE INDEX millrace_ready ON millrace_messages (queue, rank, place, arrival) WHERE state = 0;
CREATE INDEX millrace_oldest ON millrace_messages (queue, arrivedAt, arrival) WHERE state = 0 AND rank <> 0;
CREATE INDEX millrace_due ON millrace_messages (queue, state, dueAt, arrival) WHERE dueAt IS NOT NULL;
CREATE INDEX millrace_dead ON millrace_messages (queue, endNumber) WHERE state = 3;
CREATE INDEX millrace_ended ON millrace_messages (queue, endNumber) WHERE state > 3;
CREATE INDEX millrace_open_lines ON millrace_lines (queue, rank, turn, place, arrival) WHERE isOpen = 1;
CREATE INDEX millrace_due_lines ON millrace_lines (queue, dueAt) WHERE dueAt IS NOT NULL;
CREATE TABLE millrace_additions (number INTEGER PRIMARY KEY) STRICT;
INSERT INTO millrace_additions VALUES (1);
INSERT INTO millrace_additions VALUES (2);
INSERT INTO millrace_additions VALUES (3);
INSERT INTO millrace_additions VALUES (4);
INSERT INTO millrace_additions VALUES (5);
INSERT INTO millrace_additions VALUES (6);
INSERT INTO millrace_additions VALUES (7);
INSERT INTO millrace_additions VALUES (8);
CREATE TABLE millrace_reclaims (
  queue INTEGER NOT NULL,
  cancels INTEGER NOT NULL,
  id TEXT NOT NULL,
  PRIMARY KEY (queue, cancels, id)
) STRICT, WITHOUT ROWID;
CREATE TABLE millrace_history (
  queue INTEGER NOT NULL,
  number INTEGER NOT NULL,
  endedAt INTEGER NOT NULL,
  id TEXT NOT NULL,
  key TEXT,
  details TEXT NOT NULL,
  result BLOB,
  bytes BLOB,
  PRIMARY KEY (queue, number)
) STRICT;
CREATE INDEX millrace_history_by_id ON millrace_history (queue, id, number);
CREATE INDEX millrace_history_by_key ON millrace_history (queue, key, number) WHERE key IS NOT NULL;
CREATE TRIGGER millrace_history_removal AFTER DELETE ON millrace_queues
  BEGIN DELETE FROM millrace_history WHERE queue = old.id; END;
CREATE INDEX millrace_untried ON millrace_messages (queue, key) WHERE countsForKey = 1 AND state = 1 AND deliveryCount = 0;
CREATE INDEX millrace_backlogs ON millrace_lines (queue, ready DESC, key) WHERE ready > 1 AND key <> '';
CREATE TABLE millrace_bookings (
  name TEXT NOT NULL,
  key TEXT NOT NULL,
  expiresAt REAL NOT NULL,
  state TEXT NOT NULL,
  PRIMARY KEY (name, key)
) STRICT;
CREATE INDEX millrace_bookings_by_expiry ON millrace_bookings (expiresAt);
