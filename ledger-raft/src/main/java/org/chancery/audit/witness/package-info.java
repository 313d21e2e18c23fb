/**
 * Conformance checking by the ledger's witnesses, and the standalone witness. It adds to a witness's directory:
 *
 * <pre>
 * logs/…/lawfulness, .findings          its last conformance statement and findings
 * logs/…/certificates/                  its certificates of ended cases, in a SQLite file
 * logs/…/judge/memory, records-N        the signed checker state; without it the log is replayed
 * </pre>
 */
package org.chancery.audit.witness;
