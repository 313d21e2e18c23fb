-- Tables of the case projection, on SQLite. See CaseProjection.

-- The leaf that holds the rows of an archived case. It is obsolete while the case is in the database again.
create table ARCHIVED_CASE (ROOT_ID_ text primary key, LEAF_ integer) without rowid, strict;

-- The leaves that hold history of a root process instance.
create table HISTORY_LEAF (LEAF_ integer, ROOT_ID_ text, primary key (LEAF_, ROOT_ID_)) without rowid, strict;
create index HISTORY_LEAF_ROOT on HISTORY_LEAF (ROOT_ID_);

create table CH_ARCHIVE (ID_ integer primary key, RECORDS_ integer) strict;

create table CH_CASE (
    NUMBER_ text primary key, ROOT_ID_ text, SERVICE_ text, DEFINITION_ID_ text, TITLE_ text, APPLICANT_ text,
    ORG_ text, STATUS_ text, STARTED_AT_ integer, ENDED_AT_ integer, PROMISED_AT_ integer, STATUTORY_AT_ integer,
    IDEMPOTENCY_KEY_ text, SUBMITTED_CONTENT_ text, CLOSED_LATE_AT_ integer, JURISDICTION_ text, FILED_BY_ text,
    CLOCK_STOPPED_AT_ integer
) strict;
create index CH_CASE_ROOT on CH_CASE (ROOT_ID_);
create index CH_CASE_IDEMPOTENCY on CH_CASE (IDEMPOTENCY_KEY_);
create index CH_CASE_APPLICANT on CH_CASE (APPLICANT_, STARTED_AT_);
create index CH_CASE_STARTED on CH_CASE (STARTED_AT_);
create index CH_CASE_SERVICE on CH_CASE (SERVICE_, STARTED_AT_);
create index CH_CASE_ENDED on CH_CASE (ENDED_AT_);
create index CH_CASE_CLOSED_LATE on CH_CASE (CLOSED_LATE_AT_) where CLOSED_LATE_AT_ is not null;

create table CH_CASE_GROUP (ROOT_ID_ text, GROUP_ text, TASK_ID_ text, primary key (ROOT_ID_, GROUP_, TASK_ID_)) without rowid, strict;

create table CH_PARTY (CASE_NUMBER_ text, PARTY_ text, PERSON_ID_ text, primary key (CASE_NUMBER_, PARTY_)) without rowid, strict;
create index CH_PARTY_PERSON on CH_PARTY (PERSON_ID_);

create table CH_TERM (ROOT_ID_ text, FIELD_ text, TERM_ text, SUBMITTED_AT_ integer, primary key (ROOT_ID_, FIELD_)) without rowid, strict;
create index CH_TERM_NEWEST on CH_TERM (TERM_, SUBMITTED_AT_);

create table CH_DOCUMENT (CASE_NUMBER_ text, ID_ text, SIZE_ integer, BY_ text, AT_ integer, primary key (CASE_NUMBER_, ID_)) without rowid, strict;

create table CH_MENTION (
    CASE_NUMBER_ text, COMMENT_ID_ text, PERSON_ID_ text, AT_ integer, UNREAD_ integer,
    primary key (CASE_NUMBER_, COMMENT_ID_, PERSON_ID_)
) without rowid, strict;
create index CH_MENTION_PERSON on CH_MENTION (PERSON_ID_, UNREAD_, AT_);

-- From Operaton's history. Its times are epoch microseconds.
create table ACT_HI_PROCINST (ID_ text primary key, ROOT_PROC_INST_ID_ text) without rowid, strict;
create table ACT_HI_TASKINST (ID_ text primary key, ROOT_PROC_INST_ID_ text) without rowid, strict;
create table ACT_HI_ACTINST (
    ID_ text primary key, ROOT_PROC_INST_ID_ text, PROC_DEF_ID_ text, ACT_ID_ text, START_TIME_ integer,
    END_TIME_ integer, ACT_INST_STATE_ integer
) strict;
create index STEP_DURATIONS on ACT_HI_ACTINST (PROC_DEF_ID_, ACT_ID_, END_TIME_, START_TIME_, ACT_INST_STATE_);
