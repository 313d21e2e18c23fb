-- More of the workplace. Times are milliseconds since 1970 in UTC.

-- The search for cases: their public texts. INDEXED_ is null until those of a case filed earlier are entered.
create table CH_TERM (
    ROOT_ID_ varchar(64) not null,
    FIELD_ varchar(255) not null,
    TERM_ varchar(200) not null,
    FILED_AT_ bigint not null,
    primary key (ROOT_ID_, FIELD_)
);
create index CH_TERM_NEWEST on CH_TERM (TERM_, FILED_AT_ desc);
alter table CH_CASE add column INDEXED_ integer;
create index CH_CASE_INDEXED on CH_CASE (INDEXED_);

-- An operator's note on a cause of incidents, sealed.
alter table CH_CAUSE_NOTE add column SEALED_ bytea;
