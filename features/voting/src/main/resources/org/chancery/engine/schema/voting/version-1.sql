-- Elections. Runs on H2 and PostgreSQL. Times are epoch milliseconds. Ballots are in the side ledger, not here.

-- FIRST_ENTRY_ is -1 until voting begins. PAPER_VOTERS_ has a bit for each public credential, in base64.
-- CONFIRMED_VOTERS_ is the subset that the checking group has entered too.
create table CH_ELECTION (
    ID_ varchar(32) not null,
    CASE_ varchar(64) not null,
    ROOT_ varchar(64) not null,
    TERMS_ varchar(50000) not null,
    PHASE_ varchar(16) not null,
    ACTIVE_ integer not null,
    STEP_ varchar(64) not null,
    CREATED_AT_ bigint not null,
    VOTING_SECONDS_ bigint not null,
    CLOSES_AT_ bigint,
    FIRST_ENTRY_ bigint not null,
    PAPER_VOTERS_ varchar(4000) not null,
    CONFIRMED_VOTERS_ varchar(4000) not null,
    PAPER_COUNTS_ varchar(200) not null,
    primary key (ID_)
);
create unique index CH_ELECTION_CASE on CH_ELECTION (CASE_);
create index CH_ELECTION_ACTIVE on CH_ELECTION (ACTIVE_);

-- Deleted when the election ends. By then the board has everything that is public.
create table CH_TRUSTEE_MESSAGE (
    ELECTION_ varchar(32) not null,
    SEAT_ integer not null,
    ROUND_ integer not null,
    PERSON_ varchar(255) not null,
    MESSAGE_ varchar(60000) not null,
    primary key (ELECTION_, SEAT_, ROUND_)
);
