package org.chancery.ledger;

/**
 * The reason a witness issues no new attestations. Earlier ones remain valid for their tree heads.
 *
 * @param reason one English sentence or the type of failure; details are in the node's log
 * @param permanent whether the checker has stopped until the node restarts; otherwise it retries automatically
 */
public record CheckerFailure(String reason, boolean permanent) {}
