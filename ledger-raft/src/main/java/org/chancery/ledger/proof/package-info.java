/** Public API for building evidence: disclosed values, batch receipts, proof pages and node signatures. */
package org.chancery.ledger.proof;
