/** Keeps a database in sync with the ledger: genesis, catch-up, rebuild and integrity checks (I3). */
package org.chancery.engine.recovery;
