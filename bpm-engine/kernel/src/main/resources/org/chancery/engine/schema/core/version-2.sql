-- When a decision stopped the legal clock of a case that is still open, in epoch milliseconds.
alter table CH_CASE add column CLOCK_STOPPED_AT_ bigint;

-- 1 if a comment is a message between the office and the applicant; null if it is internal.
alter table CH_COMMENT add column SHARED_ integer;

-- The file field of the application form for which the applicant attached a document; null for any other document.
alter table CH_DOCUMENT add column FIELD_ varchar(64);

-- What staff have asked for on a task. ID_ and ANSWER_ID_ are comments. NUMBER_ counts within the case.
create table CH_TASK_REQUEST (
    CASE_NUMBER_ varchar(64) not null,
    NUMBER_ integer not null,
    ID_ varchar(64) not null,
    TASK_ID_ varchar(64) not null,
    ELEMENT_ varchar(255) not null,
    KIND_ varchar(16) not null,
    STATE_ varchar(16) not null,
    TO_ varchar(64) not null,
    AT_ bigint not null,
    DUE_AT_ bigint,
    CLOSED_AT_ bigint,
    ANSWER_ID_ varchar(64),
    CORRECTED_ varchar(4000),
    primary key (CASE_NUMBER_, NUMBER_)
);
create index CH_TASK_REQUEST_TASK on CH_TASK_REQUEST (TASK_ID_);

-- Links an appeal to the case that it challenges, and to the case that follows it. ATTEMPT_ counts within the original.
create table CH_APPEAL (
    APPEAL_ varchar(64) not null,
    ORIGINAL_ varchar(64) not null,
    ATTEMPT_ integer not null,
    NEW_CASE_ varchar(64),
    primary key (APPEAL_)
);
create index CH_APPEAL_ORIGINAL on CH_APPEAL (ORIGINAL_);
create index CH_APPEAL_NEW_CASE on CH_APPEAL (NEW_CASE_);

-- Who had taken part in the original case when the appeal was lodged.
create table CH_APPEAL_RECUSAL (
    APPEAL_ varchar(64) not null,
    PERSON_ID_ varchar(64) not null,
    primary key (APPEAL_, PERSON_ID_)
);

-- Who may act for whom; only in the main shard. SERVICES_ is a list of keys. FROM_ and UNTIL_ are epoch days.
create table CH_MANDATE (
    ID_ varchar(64) not null,
    PRINCIPAL_ varchar(64) not null,
    AGENT_ varchar(64) not null,
    GRANTOR_ varchar(64) not null,
    SERVICES_ varchar(4000) not null,
    FROM_ bigint not null,
    UNTIL_ bigint not null,
    GRANTED_AT_ bigint not null,
    ENDED_AT_ bigint,
    primary key (ID_)
);
create index CH_MANDATE_PRINCIPAL on CH_MANDATE (PRINCIPAL_);
create index CH_MANDATE_AGENT on CH_MANDATE (AGENT_);

-- The sealed files of letters and certificates. HASH_ is the SHA-256 in hex; the content is in the record's private part.
create table CH_ISSUED_FILE (
    HASH_ varchar(64) not null,
    CASE_ varchar(64) not null,
    NAME_ varchar(100) not null,
    DEPARTMENT_ varchar(64) not null,
    ISSUED_ON_ bigint not null,
    CHECK_PATH_ varchar(200) not null,
    RECORD_ varchar(64) not null,
    primary key (HASH_)
);
create index CH_ISSUED_FILE_CASE on CH_ISSUED_FILE (CASE_);

-- Documents that wait for a font. CHARACTERS_ is in base64, and is encrypted if ENCRYPTED_ is 1.
create table CH_FONT_INCIDENT (
    CASE_ varchar(64) not null,
    NAME_ varchar(100) not null,
    CHARACTERS_ varchar(20000) not null,
    ENCRYPTED_ integer not null,
    AT_ bigint not null,
    primary key (CASE_, NAME_)
);

-- The department of an account, in clear, so that other organisations can tell whose row it is.
alter table CH_ACCOUNT add column ORG_ varchar(64);

-- The node that has rendered a file. Other organisations render their own. Only on a shared ledger.
alter table CH_ISSUED_FILE add column NODE_ varchar(255);
