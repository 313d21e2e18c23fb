/**
 * The offline verifier for proofs, notes and receipts. It needs only the JDK, with no server, network or other library,
 * so that a third party can audit it and run it from one small jar.
 *
 * <p><b>Receipt, version 2.</b> UTF-8 text with lines ended by U+000A, in exactly this form:
 *
 * <pre>
 * chancery receipt v2
 * {"actor":…,"v":3}                       the record: the log entry's bytes, canonical JSON (RFC 8785) on one line
 * {"name":…,"salt":…,"transition":0,"value":…}   committed values: either none or all, in order
 * {"name":…,"transition":0}               a withheld value; its commitment is in the record
 *
 * c2sp.org/tlog-proof@v1                  the rest is a C2SP tlog-proof, usable unchanged with standard tools
 * index 4711                              leaf index, from 0
 * gSKyXoYZUgZ6jduWYrkDOARinOMGJveXjgMkBTcdPlQ=
 * …                                       inclusion proof, RFC 9162 §2.1.3, from the leaf's sibling up
 *
 * chancery.example/main                   C2SP tlog-checkpoint: origin,
 * 4712                                    size,
 * sFodV/vSp5O8n9a8QpW6PRY97tfOSW5bsc2Xl/EQi08=   root,
 * time 2026-11-24T01:02:03.456Z           and one extension line: the signing time, UTC, ISO 8601
 *
 * — chancery.example/main hI2DJw…         the log's Ed25519 signature, C2SP signed-note
 * — court.example/witness mJirIk…         cosignatures, C2SP tlog-cosignature
 * </pre>
 *
 * <p>To verify it by hand, hash the record line without its newline as an RFC 9162 leaf, follow the proof to the root,
 * and check the note's signature with the log's verifier key. Each name in a transition's {@code set} has one value
 * line. If the line has a salt, the base64url SHA-256 of salt, name, a zero byte and value must equal that name's entry
 * in {@code set}. A value that commits to a personal field may carry {@code "personal":{"case":…,"salt":…,"text":…}}.
 * It must then equal the base64url HMAC-SHA-256, keyed with that salt, of case number, zero byte, name, zero byte and
 * text.
 *
 * <p><b>Side ledger receipt, version 1.</b> The anchor is a main ledger record, whose complete receipt follows:
 *
 * <pre>
 * chancery side receipt v1
 * {"meter":…}                             the record: the side ledger's entry, on one line
 * log chancery.example/readings           the side ledger's name: the main one's with another last segment
 * index 100815                            leaf index there, from 0
 * gSKyXoYZUgZ6jduWYrkDOARinOMGJveXjgMkBTcdPlQ=
 * …                                       inclusion proof, up to the root in the next record
 *
 * chancery receipt v2                     the rest is a receipt as above. Its record has a transition of type
 * …                                       "anchored", whose "checkpoint" has the name, size and root
 * </pre>
 *
 * <p><b>Reading receipt, version 1.</b> Many events share one side ledger record, which holds their count
 * ({@code events}) and the {@code root} of a tree over them (RFC 9162). The receipt discloses only one event:
 *
 * <pre>
 * chancery reading receipt v1
 * {"at":…,"attribute":…,"device":…,"quality":…,"salt":…,"sequence":…,"value":…}   the leaf: strings, canonical JSON
 * index 312                               its position among the record's events, from 0
 * gSKyXoYZUgZ6jduWYrkDOARinOMGJveXjgMkBTcdPlQ=
 * …                                       inclusion proof, up to the record's root
 *
 * chancery side receipt v1                the rest is the receipt of that record, as above
 * </pre>
 *
 * <p>A version 2 receipt has the log's signatures first, Ed25519 before {@linkplain SignatureAlgorithm others}, then
 * the cosignatures. It has no {@code extra} line and uses only canonical base64, numbers and JSON. A holder can withhold
 * values, but cannot alter them or the record. Signatures of unknown witnesses are ignored.
 *
 * <p>A receipt is valid as of its checkpoint: only a later record can show that a status was superseded.
 */
package org.chancery.ledger.verify;
