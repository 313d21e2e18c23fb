-- Service ratings. Runs on H2 and PostgreSQL. Times are epoch milliseconds.

create table CH_RATING (
    CASE_NUMBER_ varchar(64) not null,
    SERVICE_ varchar(255) not null,
    GRADE_ varchar(32) not null,
    AT_ bigint not null,
    FOLLOW_UP_ varchar(64) not null,
    EXCLUDED_ varchar(32) not null,
    primary key (CASE_NUMBER_)
);
create index CH_RATING_FOLLOW_UP on CH_RATING (FOLLOW_UP_);
