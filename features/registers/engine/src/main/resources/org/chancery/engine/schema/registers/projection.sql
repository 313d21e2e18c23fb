-- Documents issued in open and archived cases, on SQLite.

create table CH_ISSUED_DOCUMENT (CODE_ text primary key, CASE_ text, ISSUED_ON_ integer, PARTY_ text) without rowid, strict;
create index CH_ISSUED_DOCUMENT_CASE on CH_ISSUED_DOCUMENT (CASE_);
