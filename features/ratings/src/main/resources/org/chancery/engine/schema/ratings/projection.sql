-- Ratings of all cases, on SQLite.

create table CH_RATING (CASE_NUMBER_ text primary key, SERVICE_ text, GRADE_ text, AT_ integer, FOLLOW_UP_ text, EXCLUDED_ text) strict;
create index CH_RATING_FOLLOW_UP on CH_RATING (FOLLOW_UP_);
