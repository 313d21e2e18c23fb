/**
 * Witnesses follow logs independently and cosign checkpoints that are consistent with all they signed before (C2SP
 * tlog-witness, tlog-cosignature).
 *
 * <p>A {@link org.chancery.ledger.witness.Witness} stores each log's last cosigned checkpoint in its own directory:
 *
 * <pre>
 * keys/witness.p12, .password           its key, owner-only
 * witness.vkey                          the public key, for distribution
 * keys/ROLE.p12, ROLE.vkey              the same for what its WitnessExtension attests
 * logs/SHA-256 of the origin/checkpoint the last cosigned checkpoint, with the cosignature
 * logs/…/split-view/SIZE-ROOT/          two checkpoints that the log signed for one size with different roots
 * logs/…/inconsistent/SIZE-ROOT/        two checkpoints that the log's own tiles do not prove consistent
 * </pre>
 *
 * <p>Never restore this directory from an older copy: the witness could then cosign a conflicting history. Create a new
 * witness with a new key instead.
 */
package org.chancery.ledger.witness;
