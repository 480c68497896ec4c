CREATE TABLE millrace_meta (version INTEGER NOT NULL, clock INTEGER) STRICT;
INSERT INTO millrace_meta VALUES (3,1798894321027);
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
, followUpsDueAt INTEGER NOT NULL DEFAULT 0, trimmed INTEGER NOT NULL DEFAULT 0, counted TEXT, keyLimits INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO millrace_queues VALUES (1,'hooks','{"codec":"json","maxDeliveries":1,"perKey":{"concurrency":null,"whenFailed":"wait"}}',0,35,0,1798895003736.0,'{"restsUntil":0,"starts":[],"turn":34,"heldBack":0}',8,0,0,0,0,0,0,0,8,0,0,64,0,42,1798895002775000,0,0,1798894996962,0,0,0,35891087603424,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (2,'lone','{"codec":"json","maxDeliveries":1}',0,5,0,1798895007514.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,5,1798895003057000,0,0,1798894996996,0,0,0,58981352911162,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (3,'file','{"codec":"json","maxDeliveries":1}',0,3,0,1798895007549.0,NULL,1,0,0,0,0,0,0,0,1,0,0,6,0,3,1798895003323000,0,0,1798894996996,0,0,0,65580668260165,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (4,'bad-rows','{"codec":"json"}',0,1,0,9.0e+999,NULL,1,0,0,0,0,0,0,1,0,0,0,66,66,1,0,0,0,1798894997145,0,0,0,66443899552039,0,0,NULL,0);
INSERT INTO millrace_queues VALUES (5,'staged','{"codec":"json","maxDeliveries":2}',0,1,0,1798895011692.0,NULL,1,0,0,0,0,0,0,0,0,1,0,8,0,1,1798895003356000,0,0,1798895003348,0,0,0,41307465017560,0,0,NULL,0);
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
INSERT INTO millrace_messages VALUES (1,1,'hook 0',1,1798895003736,0,1798894999833,1798895003736,28,0,8,1798894996962,NULL,'drop',1,4,4,'8.X0WD81zST9x6GJ9t.1798894999836000',1798894999836000,1798894999836,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203022',NULL,'{"lines":[{"at":1798894997921,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798894997917000,"written":1}',NULL,NULL,'{"since":1798894997062,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (2,1,'hook 1',1,1798895006767,0,1798895002733,1798895006767,40,0,8,1798894996962,NULL,'drop',1,5,5,'8.X0WD81zST9x6GJ9t.1798895002753000',1798895002753000,1798895002753,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203122',NULL,'{"lines":[{"at":1798894998006,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798894998003000,"written":1}',NULL,NULL,'{"since":1798894997117,"calls":0,"delivery":5}');
INSERT INTO millrace_messages VALUES (3,1,'hook 2',1,1798895006762,0,1798895002732,1798895006762,39,0,8,1798894996962,NULL,'drop',1,5,5,'8.X0WD81zST9x6GJ9t.1798895002750000',1798895002750000,1798895002750,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203222',NULL,'{"lines":[{"at":1798894997978,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798894997976000,"written":1}',NULL,NULL,'{"since":1798894997128,"calls":0,"delivery":5}');
INSERT INTO millrace_messages VALUES (4,1,'hook 3',1,1798895006762,0,1798895002733,1798895006762,42,0,8,1798894996962,NULL,'drop',1,4,4,'8.X0WD81zST9x6GJ9t.1798895002775000',1798895002775000,1798895002775,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203322',NULL,'{"lines":[{"at":1798894998121,"attempt":1,"text":"Millrace waits out an outage of 1 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798894998116000,"written":1}',NULL,NULL,'{"since":1798894997142,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (5,1,'hook 4',1,1798895006763,0,1798895002732,1798895006763,37,0,8,1798894996962,NULL,'drop',1,4,4,'8.X0WD81zST9x6GJ9t.1798895002734001',1798895002734001,1798895002734,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203422',NULL,'{"lines":[{"at":1798894997159,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798894997145000,"written":1}',NULL,NULL,'{"since":1798894997165,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (6,1,'hook 5',1,1798895006762,0,1798895002732,1798895006762,38,0,8,1798894996962,NULL,'drop',1,4,4,'8.X0WD81zST9x6GJ9t.1798895002747000',1798895002747000,1798895002747,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203522',NULL,'{"lines":[{"at":1798894997176,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798894997165000,"written":1}',NULL,NULL,'{"since":1798894997186,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (7,1,'hook 6',1,1798895006763,0,1798895002733,1798895006763,41,0,8,1798894996962,NULL,'drop',1,4,4,'8.X0WD81zST9x6GJ9t.1798895002771000',1798895002771000,1798895002771,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203622',NULL,'{"lines":[{"at":1798894997193,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798894997186000,"written":1}',NULL,NULL,'{"since":1798894997194,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (8,1,'hook 7',1,1798895007762,0,1798895002732,1798895007762,36,0,8,1798894996962,NULL,'drop',1,4,4,'8.X0WD81zST9x6GJ9t.1798895002734000',1798895002734000,1798895002734,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'anna',NULL,X'22686F6F6B203722',NULL,'{"lines":[{"at":1798894997200,"attempt":1,"text":"Millrace waits out an outage of 0 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798894997194000,"written":1}',NULL,NULL,'{"since":1798894997202,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (9,2,'lone',1,1798895007514,0,1798895003055,1798895007514,5,0,6,1798894996996,NULL,'drop',1,4,4,'6.NbWPkyV-_i13AWez.1798895003057000',1798895003057000,1798895003057,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'226C6F6E6522',NULL,'{"lines":[{"at":1798895003067,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798895003057000,"written":1}',NULL,NULL,'{"since":1798894997128,"calls":0,"delivery":4}');
INSERT INTO millrace_messages VALUES (10,3,'file',1,1798895007549,0,1798895003319,1798895007549,3,0,6,1798894996996,NULL,'drop',1,2,2,'6.BwTU7axMKk72boEu.1798895003323000',1798895003323000,1798895003323,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2266696C6522',NULL,'{"lines":[{"at":1798895003330,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"mergeMap\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798895003323000,"written":1}','{"json":"\u0000[{\"name\":\"mapParts\",\"among\":[9101403874353],\"at\":0,\"first\":0,\"runs\":[5],\"sum\":193881392683062,\"formula\":2,\"furthest\":5,\"setAside\":1,\"setAsideIds\":[[1,\"bc5e0yg1e3gmpns2EuP-sWlk0_lwo0OKAkI3HjxfrKM\",180559690271587]]}]\n","fence":1798894997078000,"written":5}',NULL,'{"since":1798894997189,"calls":0,"delivery":2}');
INSERT INTO millrace_messages VALUES (11,4,'bc5e0yg1e3gmpns2EuP-sWlk0_lwo0OKAkI3HjxfrKM',0,NULL,0,1798894997145,1798894997145,1,0,66,1798894997145,NULL,'drop',1,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'{"millrace-reason":"bad","millrace-queue":"file","millrace-id":"file","millrace-part":"1"}',X'31',NULL,NULL,NULL,NULL,NULL);
INSERT INTO millrace_messages VALUES (12,5,'staged',2,1798895014682,0,1798895003348,1798895003348,1,0,8,1798895003348,NULL,'drop',1,1,0,'8.I_-a5dkXGsNbqr48.1798895003356000',1798895003356000,1798895003356,'vm:12622',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,X'2273746167656422',NULL,'{"lines":[{"at":1798895009180,"attempt":1,"text":"Millrace waits out an outage of 6 s in \"send\": Error: connect ECONNREFUSED 127.0.0.1:443"}],"fence":1798895003356000,"written":1}',NULL,NULL,NULL);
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
INSERT INTO millrace_lines VALUES (1,'anna',35,0,0,8,0,0,NULL,0,0,1798895002733,34,NULL,8,'{"error":"Error: connect ECONNREFUSED 127.0.0.1:443","failures":8,"probeMs":0,"since":1798894997062,"closedUntil":0}');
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
INSERT INTO millrace_additions VALUES (9);
INSERT INTO millrace_additions VALUES (10);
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
CREATE TABLE millrace_key_limits (
  queue INTEGER NOT NULL,
  key TEXT NOT NULL,
  limits TEXT NOT NULL,
  PRIMARY KEY (queue, key)
) STRICT, WITHOUT ROWID;
CREATE TRIGGER millrace_key_limits_removal AFTER DELETE ON millrace_queues
  BEGIN DELETE FROM millrace_key_limits WHERE queue = old.id; END;
