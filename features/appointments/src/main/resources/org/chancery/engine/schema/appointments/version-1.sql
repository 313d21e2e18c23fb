-- Offices and visits. Runs on H2 and PostgreSQL. Times are epoch milliseconds.

-- DECLARED_ is 0 once the office's file has left its pack. The row stays, for the cases and visits that name it.
create table CH_OFFICE (
    ID_ varchar(64) not null,
    PROCESS_ varchar(255) not null,
    DECLARED_ integer not null,
    FILE_ varchar(20000) not null,
    NAME_ZH_ varchar(200) not null,
    NAME_EN_ varchar(200) not null,
    ADDRESS_ZH_ varchar(200) not null,
    ADDRESS_EN_ varchar(200) not null,
    primary key (ID_)
);

-- PERSON_ is a pseudonym. CASE_NUMBER_ is empty for a counter visit.
create table CH_VISIT (
    ID_ varchar(64) not null,
    CODE_ varchar(8) not null,
    OFFICE_ varchar(64) not null,
    PERSON_ varchar(255) not null,
    CASE_NUMBER_ varchar(64) not null,
    AT_ bigint not null,
    UNTIL_ bigint not null,
    STATE_ varchar(16) not null,
    primary key (ID_)
);
create index CH_VISIT_OFFICE on CH_VISIT (OFFICE_, AT_);
create index CH_VISIT_PERSON on CH_VISIT (PERSON_);
create index CH_VISIT_CASE on CH_VISIT (CASE_NUMBER_);
create index CH_VISIT_AT on CH_VISIT (AT_);

-- What an open case lets its applicant book. EXECUTION_ is empty if the step did not wait, VISIT_ until they book.
create table CH_VISIT_OFFER (
    CASE_NUMBER_ varchar(64) not null,
    NUMBER_ integer not null,
    OFFICE_ varchar(64) not null,
    EXECUTION_ varchar(64) not null,
    VISIT_ varchar(64) not null,
    primary key (CASE_NUMBER_, NUMBER_)
);
