-- Cases and the back office. Runs on H2 and PostgreSQL. Times are epoch milliseconds.

create table CH_CASE (
    NUMBER_ varchar(64) not null,
    ROOT_ID_ varchar(64) not null,
    SERVICE_ varchar(255) not null,
    DEFINITION_ID_ varchar(64) not null,
    TITLE_ varchar(4000) not null,
    APPLICANT_ varchar(64) not null,
    ORG_ varchar(64) not null,
    STATUS_ varchar(32) not null,
    STARTED_AT_ bigint not null,
    ENDED_AT_ bigint,
    PROMISED_AT_ bigint,
    STATUTORY_AT_ bigint,
    IDEMPOTENCY_KEY_ varchar(64) not null,
    SUBMITTED_CONTENT_ varchar(64) not null,
    AT_RISK_AT_ bigint,
    PAUSED_AT_ bigint,
    CLOSED_LATE_AT_ bigint,
    JURISDICTION_ varchar(64),
    FILED_BY_ varchar(64),
    primary key (NUMBER_)
);
create unique index CH_CASE_IDEMPOTENCY on CH_CASE (IDEMPOTENCY_KEY_);
create index CH_CASE_ROOT on CH_CASE (ROOT_ID_);
create index CH_CASE_APPLICANT on CH_CASE (APPLICANT_);
create index CH_CASE_WATCHED on CH_CASE (ENDED_AT_, PROMISED_AT_);

-- Encrypted personal fields.
create table CH_FIELD (
    CASE_NUMBER_ varchar(64) not null,
    FIELD_ varchar(64) not null,
    PERSON_ID_ varchar(64) not null,
    CIPHERTEXT_ bytea not null,
    COMMITMENT_ varchar(64) not null,
    primary key (CASE_NUMBER_, FIELD_)
);

-- Erasure requests and their progress.
create table CH_ERASURE (
    ID_ varchar(64) not null,
    CASE_NUMBER_ varchar(64) not null,
    PERSON_ID_ varchar(64) not null,
    REASON_ varchar(32) not null,
    OVERRIDDEN_HOLDS_ varchar(255) not null,
    STATE_ varchar(16) not null,
    REQUESTED_BY_ varchar(64) not null,
    REQUESTED_AT_ bigint not null,
    DECIDED_BY_ varchar(64) not null,
    DECIDED_AT_ bigint,
    ERASED_AT_ bigint,
    PURGED_ varchar(1000) not null,
    PENDING_ varchar(1000) not null,
    primary key (ID_)
);
create index CH_ERASURE_CASE on CH_ERASURE (CASE_NUMBER_);
create index CH_ERASURE_PERSON on CH_ERASURE (PERSON_ID_);

create table CH_LEGAL_HOLD (
    CASE_NUMBER_ varchar(64) not null,
    APPLICANT_ varchar(64) not null,
    REASON_ varchar(32) not null,
    BY_ varchar(64) not null,
    AT_ bigint not null,
    primary key (CASE_NUMBER_)
);

-- The subject keys that each erasure destroys.
create table CH_ERASURE_KEY (
    ERASURE_ID_ varchar(64) not null,
    PERSON_ID_ varchar(64) not null,
    primary key (ERASURE_ID_, PERSON_ID_)
);

-- Erasures of subject keys that belong to no case. SALT_ salts the pseudonyms of the persons and the key in the records.
-- RECORD_ is the latest record that reports the erasure as done.
create table CH_SUBJECT_ERASURE (
    ID_ varchar(64) not null,
    KIND_ varchar(32) not null,
    SUBJECT_ varchar(300) not null,
    SCOPE_ varchar(255) not null,
    ITEM_ varchar(4000) not null,
    REASON_ varchar(64) not null,
    STATE_ varchar(16) not null,
    REQUESTED_BY_ varchar(255) not null,
    REQUESTED_AT_ bigint not null,
    DECIDED_BY_ varchar(255) not null,
    DECIDED_AT_ bigint,
    ERASED_AT_ bigint,
    PURGED_ varchar(1000) not null,
    PENDING_ varchar(1000) not null,
    SALT_ bytea not null,
    RECORD_ varchar(64) not null,
    primary key (ID_)
);
create index CH_SUBJECT_ERASURE_SUBJECT on CH_SUBJECT_ERASURE (SUBJECT_);

-- Saved inbox filters.
create table CH_FILTER (
    ID_ varchar(64) not null,
    OWNER_ varchar(64) not null,
    GROUP_ varchar(255) not null,
    CIPHERTEXT_ bytea not null,
    primary key (ID_)
);
create index CH_FILTER_OWNER on CH_FILTER (OWNER_);
create index CH_FILTER_GROUP on CH_FILTER (GROUP_);

create table CH_INBOX_OPTION (
    PERSON_ID_ varchar(64) not null,
    OPTION_ varchar(32) not null,
    primary key (PERSON_ID_, OPTION_)
);

-- Unsubmitted task forms.
create table CH_DRAFT (
    TASK_ID_ varchar(64) not null,
    PERSON_ID_ varchar(64) not null,
    CIPHERTEXT_ bytea not null,
    SAVED_AT_ bigint not null,
    primary key (TASK_ID_, PERSON_ID_)
);

-- Unsent applications. An expired row remains until its key is erased.
create table CH_APPLICATION_DRAFT (
    KEY_ID_ varchar(64) not null primary key,
    PERSON_ID_ varchar(64) not null,
    CIPHERTEXT_ bytea not null,
    EXPIRES_AT_ bigint not null
);
create index CH_IDX_APPLICATION_DRAFT_PERSON on CH_APPLICATION_DRAFT (PERSON_ID_);
create index CH_IDX_APPLICATION_DRAFT_EXPIRY on CH_APPLICATION_DRAFT (EXPIRES_AT_);

create table CH_DOCUMENT (
    CASE_NUMBER_ varchar(64) not null,
    ID_ varchar(64) not null,
    ADDRESS_ varchar(64) not null,
    TYPE_ varchar(16) not null,
    SIZE_ integer not null,
    CIPHERTEXT_ bytea not null,
    COMMITMENT_ varchar(64) not null,
    SCANNED_ integer not null,
    BY_ varchar(64) not null,
    ORG_ varchar(64) not null,
    AT_ bigint not null,
    WITHDRAWN_AT_ bigint,
    primary key (CASE_NUMBER_, ID_)
);

-- The ledger record that holds each part of a document. No table holds the content itself.
create table CH_CONTENT (
    CASE_NUMBER_ varchar(64) not null,
    ADDRESS_ varchar(64) not null,
    PART_ integer not null,
    RECORD_ varchar(64) not null,
    primary key (CASE_NUMBER_, ADDRESS_, PART_)
);

create table CH_COMMENT (
    CASE_NUMBER_ varchar(64) not null,
    ID_ varchar(64) not null,
    CIPHERTEXT_ bytea not null,
    BY_ varchar(64) not null,
    ORG_ varchar(64) not null,
    AT_ bigint not null,
    WITHDRAWN_AT_ bigint,
    primary key (CASE_NUMBER_, ID_)
);

create table CH_MENTION (
    CASE_NUMBER_ varchar(64) not null,
    COMMENT_ID_ varchar(64) not null,
    PERSON_ID_ varchar(64) not null,
    AT_ bigint not null,
    UNREAD_ integer not null,
    primary key (CASE_NUMBER_, COMMENT_ID_, PERSON_ID_)
);

create table CH_INTERNAL_STATUS (
    CASE_NUMBER_ varchar(64) not null,
    ORG_ varchar(64) not null,
    STATUS_ varchar(32) not null,
    primary key (CASE_NUMBER_, ORG_)
);

-- The legal clock of each case.
create table CH_CLOCK (
    CASE_NUMBER_ varchar(64) not null,
    FROM_ bigint not null,
    LIMITS_ varchar(2000) not null,
    PAUSES_ varchar(2000) not null,
    EXTENDED_ integer not null,
    PROVISIONAL_ integer not null,
    PROMISED_ESCALATED_AT_ bigint,
    STATUTORY_ESCALATED_AT_ bigint,
    NEXT_AT_ bigint,
    primary key (CASE_NUMBER_)
);
create index CH_CLOCK_NEXT on CH_CLOCK (NEXT_AT_);

create table CH_DEPARTMENT (
    CODE_ varchar(64) not null,
    ORG_ varchar(64) not null,
    NAME_ varchar(255) not null,
    JURISDICTIONS_ varchar(2000) not null,
    primary key (CODE_)
);

create table CH_POSITION (
    CODE_ varchar(64) not null,
    DEPARTMENT_ varchar(64) not null,
    NAME_ varchar(255) not null,
    GROUPS_ varchar(2000) not null,
    JURISDICTIONS_ varchar(2000) not null,
    primary key (CODE_)
);

create table CH_STAFF (
    PERSON_ID_ varchar(64) not null,
    ORG_ varchar(64) not null,
    ROLES_ varchar(1000) not null,
    GROUPS_ varchar(4000) not null,
    POSITION_ varchar(64) not null,
    ON_DUTY_ integer not null,
    primary key (PERSON_ID_)
);

create table CH_SUBSTITUTION (
    ID_ varchar(64) not null,
    ABSENT_ varchar(64) not null,
    SUBSTITUTE_ varchar(64) not null,
    FROM_AT_ bigint not null,
    UNTIL_AT_ bigint not null,
    SERVICES_ varchar(4000) not null,
    SET_BY_ varchar(64) not null,
    primary key (ID_)
);
create index CH_SUBSTITUTION_SUBSTITUTE on CH_SUBSTITUTION (SUBSTITUTE_, UNTIL_AT_);

-- Who took part in the steps that are subject to separation of duties.
create table CH_STEP_PARTICIPANT (
    CASE_ varchar(64) not null,
    PROCESS_ varchar(255) not null,
    ELEMENT_ varchar(255) not null,
    PERSON_ID_ varchar(64) not null,
    primary key (CASE_, PROCESS_, ELEMENT_, PERSON_ID_)
);

-- A party has a row once someone has joined, or its invitation has been replaced. The invitation is not stored.
create table CH_PARTY (
    CASE_NUMBER_ varchar(64) not null,
    PARTY_ varchar(64) not null,
    REPLACEMENTS_ bigint not null,
    PERSON_ID_ varchar(64),
    primary key (CASE_NUMBER_, PARTY_)
);
create index CH_PARTY_PERSON on CH_PARTY (PERSON_ID_);

create table CH_CORRECTION_NOTICE (
    CASE_ varchar(64) not null,
    ROUND_ integer not null,
    GIVEN_AT_ bigint not null,
    ANSWERED_AT_ bigint,
    primary key (CASE_, ROUND_)
);

-- An operator's encrypted note on a cause of incidents.
create table CH_INCIDENT_NOTE (
    CAUSE_ varchar(64) not null,
    BY_ varchar(64) not null,
    AT_ bigint not null,
    CIPHERTEXT_ bytea not null,
    primary key (CAUSE_)
);

create table CH_SERVICE_SUSPENSION (
    SERVICE_ varchar(255) not null,
    AT_ bigint not null,
    primary key (SERVICE_)
);

create table CH_BATCH (
    ID_ varchar(64) not null,
    ACTION_ varchar(16) not null,
    SUBJECT_ varchar(255) not null,
    SERVICE_ varchar(255) not null,
    FROM_ integer not null,
    TO_ integer not null,
    RENAMED_ varchar(20000) not null,
    REASON_ varchar(32) not null,
    BY_ varchar(64) not null,
    ORG_ varchar(64) not null,
    ROLE_ varchar(32) not null,
    AT_ bigint not null,
    STATE_ varchar(16) not null,
    TOTAL_ bigint not null,
    DONE_ bigint not null,
    FAILED_ bigint not null,
    primary key (ID_)
);
create index CH_BATCH_STATE on CH_BATCH (STATE_);

create table CH_BATCH_ITEM (
    BATCH_ varchar(64) not null,
    ORDINAL_ integer not null,
    ITEM_ varchar(64) not null,
    CASE_ varchar(64) not null,
    STATE_ varchar(16) not null,
    CODE_ varchar(64),
    ELEMENT_ varchar(255),
    primary key (BATCH_, ORDINAL_)
);
create index CH_BATCH_ITEM_STATE on CH_BATCH_ITEM (BATCH_, STATE_, ORDINAL_);

create table CH_LOGIN (
    ID_ varchar(64) not null,
    AT_ bigint not null,
    NODE_ varchar(255) not null,
    AUTH_METHOD_ varchar(16) not null,
    OUTCOME_ varchar(16) not null,
    PERSON_ varchar(255) not null,
    NETWORK_ bytea not null,
    LOGIN_ varchar(36) not null,
    TIMES_ bigint not null,
    primary key (ID_)
);
create index CH_IDX_LOGIN_AT on CH_LOGIN (AT_ desc, ID_ desc);
create index CH_IDX_LOGIN_PERSON on CH_LOGIN (PERSON_, AT_);
create index CH_IDX_LOGIN_LOGIN on CH_LOGIN (LOGIN_);

create table CH_FEDERATED_ACCOUNT (
    PERSON_ varchar(255) not null,
    ACCOUNT_ bytea not null,
    primary key (PERSON_)
);

-- Local user accounts. SEQUENCE_ orders the changes, so that each node can update its index of names.
create table CH_ACCOUNT (
    PERSON_ varchar(255) not null,
    SEQUENCE_ bigint not null,
    STATE_ varchar(16) not null,
    CIPHERTEXT_ bytea not null,
    primary key (PERSON_)
);
create index CH_IDX_ACCOUNT_SEQUENCE on CH_ACCOUNT (SEQUENCE_);
create index CH_IDX_ACCOUNT_STATE on CH_ACCOUNT (STATE_);

create table CH_PASSKEY (
    ID_ varchar(64) not null,
    PERSON_ varchar(255) not null,
    CIPHERTEXT_ bytea not null,
    ADDED_AT_ bigint not null,
    USED_AT_ bigint,
    COUNT_ bigint not null,
    primary key (ID_)
);
create index CH_IDX_PASSKEY_PERSON on CH_PASSKEY (PERSON_);

-- Search index of the public text fields of cases.
create table CH_TERM (
    ROOT_ID_ varchar(64) not null,
    FIELD_ varchar(255) not null,
    TERM_ varchar(200) not null,
    SUBMITTED_AT_ bigint not null,
    primary key (ROOT_ID_, FIELD_)
);

-- Batches started by a release's transitional rule, with the release's proposer and approver.
create table CH_BATCH_APPROVAL (
    BATCH_ varchar(64) not null,
    RELEASE_ varchar(32) not null,
    PROPOSER_ varchar(255) not null,
    APPROVER_ varchar(255) not null,
    primary key (BATCH_)
);

-- The groups that have or had a task in a case. Concurrent branches may each add the same group.
create table CH_CASE_GROUP (
    ROOT_ID_ varchar(64) not null,
    GROUP_ varchar(255) not null,
    TASK_ID_ varchar(64) not null,
    primary key (ROOT_ID_, GROUP_, TASK_ID_)
);

-- One row: the number of archive records, and the oldest leaf marker that is kept.
create table CH_ARCHIVE (
    ID_ integer not null,
    RECORDS_ bigint not null,
    MARKERS_FROM_ bigint not null,
    primary key (ID_)
);
insert into CH_ARCHIVE (ID_, RECORDS_, MARKERS_FROM_) values (0, 0, 1);

-- Operaton's indexes for features that are disabled or unused here: tenants, CMMN, history clean-up, task owners.
drop index ACT_IDX_EXEC_TENANT_ID;
drop index ACT_IDX_TASK_TENANT_ID;
drop index ACT_IDX_VARIABLE_TENANT_ID;
drop index ACT_IDX_EXT_TASK_TENANT_ID;
drop index ACT_IDX_TASK_OWNER;
drop index ACT_IDX_TASK_LAST_UPDATED;
drop index ACT_IDX_BYTEARRAY_RM_TIME;
drop index ACT_IDX_BYTEARRAY_ROOT_PI;
alter table ACT_RU_TASK drop constraint ACT_FK_TASK_CASE_EXE;
alter table ACT_RU_TASK drop constraint ACT_FK_TASK_CASE_DEF;
alter table ACT_RU_VARIABLE drop constraint ACT_FK_VAR_CASE_EXE;
alter table ACT_RU_VARIABLE drop constraint ACT_FK_VAR_CASE_INST;

-- Operaton looks for subtasks whenever a task ends, and has no index for that.
create index CH_TASK_PARENT on ACT_RU_TASK (PARENT_TASK_ID_);
