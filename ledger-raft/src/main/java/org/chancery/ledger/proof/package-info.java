/** Public API for building evidence: disclosed values, batch receipts and node signatures. */
package org.chancery.ledger.proof;
