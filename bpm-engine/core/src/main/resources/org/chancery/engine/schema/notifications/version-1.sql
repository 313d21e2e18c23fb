-- Notifications to applicants. Runs on H2 and PostgreSQL. Times are epoch milliseconds.

-- Status, dates and pause are copied from the case when the notification is created.
-- WATCH_AT_ is the office's deadline, set only on the latest notification of a case.
create table CH_NOTIFICATION (
    CASE_NUMBER_ varchar(64) not null,
    NUMBER_ integer not null,
    APPLICANT_ varchar(255) not null,
    KIND_ varchar(32) not null,
    STATUS_ varchar(32) not null,
    AT_ bigint not null,
    PROMISED_AT_ bigint,
    STATUTORY_AT_ bigint,
    PAUSED_AT_ bigint,
    DUE_AT_ bigint,
    WATCH_AT_ bigint,
    READ_AT_ bigint,
    TEXT_ZH_ varchar(4000),
    TEXT_EN_ varchar(4000),
    primary key (CASE_NUMBER_, NUMBER_)
);
create index CH_NOTIFICATION_WATCH on CH_NOTIFICATION (WATCH_AT_);

create table CH_NOTIFICATION_OUTBOX (
    CASE_NUMBER_ varchar(64) not null,
    NUMBER_ integer not null,
    CHANNEL_ varchar(32) not null,
    STATE_ varchar(32) not null,
    ATTEMPTS_ integer not null,
    CLAIM_ varchar(36) not null,
    NEXT_AT_ bigint,
    primary key (CASE_NUMBER_, NUMBER_, CHANNEL_)
);
create index CH_NOTIFICATION_OUTBOX_NEXT on CH_NOTIFICATION_OUTBOX (NEXT_AT_);

create table CH_CONTACT (
    APPLICANT_ varchar(255) not null,
    CHANNEL_ varchar(32) not null,
    LANGUAGE_ varchar(16) not null,
    CASE_NUMBER_ varchar(64) not null,
    primary key (APPLICANT_, CHANNEL_)
);
