CREATE TABLE millrace_meta (version INTEGER NOT NULL, clock INTEGER) STRICT;
INSERT INTO millrace_meta VALUES (3,1798857129512);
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
INSERT INTO millrace_queues VALUES (1,'hooks','{"codec":"json","maxDeliveries":1,"perKey":{"concurrency":null,"whenFailed":"wait"}}',0,9,0,1798857791974.0,'{"restsUntil":0,"starts":[],"turn":8,"heldBack":7}',8,0,0,0,0,0,0,7,1,0,0,64,56,16,1798857790995000,0,0,1798857785028,0,0,0,53208770199174,0,0,NULL);
INSERT INTO millrace_queues VALUES (2,'lone','{"codec":"json","maxDeliveries":1}',0,5,0,1798857795428.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,5,1798857791138000,0,0,1798857785048,0,0,0,56486378639873,0,0,NULL);
INSERT INTO millrace_queues VALUES (3,'file','{"codec":"json","maxDeliveries":1}',0,3,0,1798857795078.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,3,1798857790767000,0,0,1798857785048,0,0,0,69548308760289,0,0,NULL);
INSERT INTO millrace_queues VALUES (4,'bad-rows','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,66,66,1,0,0,0,1798857785166,0,0,0,30619262950253,0,0,NULL);
INSERT INTO millrace_queues VALUES (5,'staged','{"codec":"json","maxDeliveries":2}',0,1,0,1798857799527.0,NULL,1,0,0,0,0,0,0,0,0,1,0,8,0,1,1798857791192000,0,0,1798857791180,0,0,0,9381736233299,0,0,NULL);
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
, stack TEXT, log TEXT, cursor TEXT, countsForKey INTEGER, outage TEXT) STRICT;
INSERT INTO millrace_messages VALUES (1,1,'hook 0',0,NULL,0,1798857786050,1798857786050,9,0,8,1798857785028,NULL,'drop',1,1,1,'8.mGOtIycueAHy7191.1798857785075000',1798857785075000,1798857785075,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203022',NULL,NULL,NULL,NULL,'{"since":1798857785115,"calls":0,"delivery":1}');
INSERT INTO millrace_messages VALUES (2,1,'hook 1',0,NULL,0,1798857786101,1798857786101,10,0,8,1798857785028,NULL,'drop',1,1,1,'8.mGOtIycueAHy7191.1798857785075001',1798857785075001,1798857785075,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203122',NULL,NULL,NULL,NULL,'{"since":1798857785157,"calls":0,"delivery":1}');
INSERT INTO millrace_messages VALUES (3,1,'hook 2',0,NULL,0,1798857786146,1798857786146,11,0,8,1798857785028,NULL,'drop',1,1,1,'8.mGOtIycueAHy7191.1798857785157000',1798857785157000,1798857785157,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203222',NULL,NULL,NULL,NULL,'{"since":1798857785166,"calls":0,"delivery":1}');
INSERT INTO millrace_messages VALUES (4,1,'hook 3',0,NULL,0,1798857786057,1798857786057,12,0,8,1798857785028,NULL,'drop',1,1,1,'8.mGOtIycueAHy7191.1798857785166000',1798857785166000,1798857785166,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203322',NULL,NULL,NULL,NULL,'{"since":1798857785178,"calls":0,"delivery":1}');
INSERT INTO millrace_messages VALUES (5,1,'hook 4',0,NULL,0,1798857786110,1798857786110,13,0,8,1798857785028,NULL,'drop',1,1,1,'8.mGOtIycueAHy7191.1798857785178000',1798857785178000,1798857785178,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203422',NULL,'{"lines":[{"at":1798857785183,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798857785178000,"written":1}',NULL,NULL,'{"since":1798857785189,"calls":0,"delivery":1}');
INSERT INTO millrace_messages VALUES (6,1,'hook 5',0,NULL,0,1798857787093,1798857787093,14,0,8,1798857785028,NULL,'drop',1,1,1,'8.mGOtIycueAHy7191.1798857786110000',1798857786110000,1798857786110,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203522',NULL,'{"lines":[{"at":1798857786115,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798857786110000,"written":1}',NULL,NULL,'{"since":1798857786116,"calls":0,"delivery":1}');
INSERT INTO millrace_messages VALUES (7,1,'hook 6',0,NULL,0,1798857788924,1798857788924,15,0,8,1798857785028,NULL,'drop',1,1,1,'8.mGOtIycueAHy7191.1798857788071000',1798857788071000,1798857788071,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203622',NULL,'{"lines":[{"at":1798857788075,"attempt":1,"text":"Millrace waits out an outage of 3 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798857788071000,"written":1}',NULL,NULL,'{"since":1798857788076,"calls":0,"delivery":1}');
INSERT INTO millrace_messages VALUES (8,1,'hook 7',1,1798857791974,0,1798857785028,1798857791974,16,0,8,1798857785028,NULL,'drop',1,1,1,'8.mGOtIycueAHy7191.1798857790995000',1798857790995000,1798857790995,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203722',NULL,'{"lines":[{"at":1798857791001,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798857790995000,"written":1}',NULL,NULL,'{"since":1798857791002,"calls":0,"delivery":1}');
INSERT INTO millrace_messages VALUES (9,2,'lone',1,1798857795428,0,1798857791136,1798857795428,5,0,6,1798857785048,NULL,'drop',1,4,4,'6.hy-1xA1A-dSaG8p5.1798857791138000',1798857791138000,1798857791138,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226C6F6E6522',NULL,'{"lines":[{"at":1798857791143,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798857791138000,"written":1}',NULL,NULL,'{"since":1798857785157,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (10,3,'file',1,1798857795078,0,1798857790766,1798857795078,3,0,6,1798857785048,NULL,'drop',1,2,2,'6.hJa8Ow7tKPF2d-fX.1798857790767000',1798857790767000,1798857790767,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696C6522',NULL,'{"lines":[{"at":1798857790778,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"mergeMap\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798857790767000,"written":1}','{"json":"\u0000[{\"name\":\"mapParts\",\"among\":[9101403874353],\"at\":0,\"first\":0,\"runs\":[5],\"sum\":193881392683062,\"formula\":2,\"furthest\":5,\"setAside\":1,\"setAsideIds\":[[1,\"mnvYMKyqJsUkA4D5ICCOq9IO0ReUoIN-WmyvzBRST_Q\",180559690271587]]}]\n","fence":1798857785131000,"written":5}',NULL,'{"since":1798857785189,"calls":0,"delivery":2}');
INSERT INTO millrace_messages VALUES (11,4,'mnvYMKyqJsUkA4D5ICCOq9IO0ReUoIN-WmyvzBRST_Q',0,NULL,0,1798857785166,1798857785166,1,0,66,1798857785166,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'{"millrace-reason":"bad","millrace-queue":"file","millrace-id":"file","millrace-part":"1"}',X'31',NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (12,5,'staged',2,1798857802269,0,1798857791180,1798857791180,1,0,8,1798857791180,NULL,'drop',1,1,0,'8.7oVVWY0yQO2_5ZRl.1798857791192000',1798857791192000,1798857791192,'vm:9416',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2273746167656422',NULL,'{"lines":[{"at":1798857796767,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798857791192000,"written":1}',NULL,NULL,NULL);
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
  dueAt REAL, stalled INTEGER NOT NULL DEFAULT 0, outage TEXT,
  PRIMARY KEY (queue, key)
) STRICT, WITHOUT ROWID;
INSERT INTO millrace_lines VALUES (1,'anna',9,7,0,1,0,0,NULL,0,0,1798857786050,9,1798857795717.0,1,'{"error":"Error: connect ECONNREFUSED 127.0.0.1:443","failures":8,"probeMs":4715,"since":1798857785115,"closedUntil":1798857795717}');
CREATE TABLE millrace_places (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  rank INTEGER NOT NULL,
  place INTEGER NOT NULL,
  arrival INTEGER NOT NULL,
  PRIMARY KEY (queue, key, rank, place, arrival)
) STRICT, WITHOUT ROWID;
INSERT INTO millrace_places VALUES (1,'anna',0,1798857786050,9);
INSERT INTO millrace_places VALUES (1,'anna',0,1798857786057,12);
INSERT INTO millrace_places VALUES (1,'anna',0,1798857786101,10);
INSERT INTO millrace_places VALUES (1,'anna',0,1798857786110,13);
INSERT INTO millrace_places VALUES (1,'anna',0,1798857786146,11);
INSERT INTO millrace_places VALUES (1,'anna',0,1798857787093,14);
INSERT INTO millrace_places VALUES (1,'anna',0,1798857788924,15);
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
INSERT INTO millrace_additions VALUES (9);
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
CREATE INDEX millrace_failing ON millrace_lines (queue) WHERE outage IS NOT NULL;
