-- Notifications of open and archived cases, on SQLite.

create table CH_NOTIFICATION (
    CASE_NUMBER_ text, NUMBER_ integer, APPLICANT_ text, KIND_ text, STATUS_ text, AT_ integer, DUE_AT_ integer,
    READ_AT_ integer, TEXT_ZH_ text, TEXT_EN_ text, ACTION_ text, primary key (CASE_NUMBER_, NUMBER_)
) without rowid, strict;
create index CH_NOTIFICATION_APPLICANT on CH_NOTIFICATION (APPLICANT_, AT_);

create table CH_NOTIFICATION_OUTBOX (
    CASE_NUMBER_ text, NUMBER_ integer, CHANNEL_ text, STATE_ text, primary key (CASE_NUMBER_, NUMBER_, CHANNEL_)
) without rowid, strict;
