-- Alerts. Runs on H2 and PostgreSQL. Times are epoch milliseconds.

-- An alert as it was raised. Its state at any later time is derived from its steps.
-- AUDIENCE_ is a department, or empty for the city. STATE_ and CURRENT_PRIORITY_ follow the steps, to order queues.
create table CH_ALERT (
    ID_ varchar(64) not null,
    RULE_ varchar(64) not null,
    SUBJECT_ varchar(512) not null,
    PRIORITY_ bigint not null,
    VALUE_ varchar(32) not null,
    THRESHOLD_ varchar(32) not null,
    EVIDENCE_ varchar(64) not null,
    SERVICE_ varchar(255) not null,
    CASE_SUBJECT_ varchar(512) not null,
    RAISED_AT_ bigint not null,
    CLEARED_AT_ bigint,
    AUDIENCE_ varchar(64) not null,
    STATE_ varchar(16) not null,
    CURRENT_PRIORITY_ bigint not null,
    primary key (ID_)
);
create index CH_ALERT_CLEARED on CH_ALERT (AUDIENCE_, CLEARED_AT_);
create index CH_ALERT_STATE on CH_ALERT (STATE_);
create index CH_ALERT_CASE_SUBJECT on CH_ALERT (CASE_SUBJECT_);
create index CH_ALERT_SUBJECT on CH_ALERT (SUBJECT_, RULE_, RAISED_AT_);

create table CH_ALERT_MEMBER (
    ALERT_ varchar(64) not null,
    ORDINAL_ bigint not null,
    MEMBER_ varchar(512) not null,
    AT_ bigint not null,
    primary key (ALERT_, ORDINAL_)
);

-- DETAIL_ is the assignee, the end of a silence or the case number.
create table CH_ALERT_STEP (
    ALERT_ varchar(64) not null,
    ORDINAL_ bigint not null,
    TYPE_ varchar(64) not null,
    AT_ bigint not null,
    BY_ varchar(255) not null,
    REASON_ varchar(1000) not null,
    DETAIL_ varchar(255) not null,
    primary key (ALERT_, ORDINAL_)
);
create index CH_ALERT_STEP_DETAIL on CH_ALERT_STEP (DETAIL_);

-- The rota of the city's operators. LEVEL_ is PRIMARY or BACKUP.
create table CH_ON_CALL_SHIFT (
    ID_ varchar(64) not null,
    PERSON_ varchar(255) not null,
    LEVEL_ varchar(16) not null,
    FROM_ bigint not null,
    UNTIL_ bigint not null,
    primary key (ID_)
);

-- The steps that were sent to a person, or to the webhook if PERSON_ is empty. It holds no addresses.
create table CH_ALERT_DELIVERY (
    ALERT_ varchar(64) not null,
    ORDINAL_ bigint not null,
    PERSON_ varchar(255) not null,
    AT_ bigint not null,
    primary key (ALERT_, ORDINAL_, PERSON_)
);
