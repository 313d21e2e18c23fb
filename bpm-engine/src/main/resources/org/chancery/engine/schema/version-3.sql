-- More of the workplace. Times are milliseconds since 1970 in UTC.

-- Inboxes


-- Papers


-- Deadlines


-- Duties


-- Operations


-- Notices


-- Log-ins

