package org.chancery.ledger;

import java.time.Instant;
import java.util.Optional;

/**
 * This node's view of one witness.
 *
 * @param name as in its cosignatures
 * @param verifierKey its C2SP verifier key; empty if the key could not be opened
 * @param head the last tree head it cosigned for this log; size 0 if none
 * @param at time of its last cosignature
 * @param splitViews number of times it saw the log sign two roots for one size; any is proof of misbehaviour
 * @param failure why the last cosigning attempt failed, with the remedy
 * @param checkerFailure why its attestation lags behind its cosignature; empty if it is current, catching up,
 *     or has no checker
 */
public record WitnessStatus(
        String name,
        String verifierKey,
        TreeHead head,
        Optional<Instant> at,
        int splitViews,
        Optional<String> failure,
        Optional<CheckerFailure> checkerFailure) {}
