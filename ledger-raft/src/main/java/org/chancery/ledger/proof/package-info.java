/** Public API for building evidence: disclosed values, batch receipts and node signatures. */
@NullMarked
package org.chancery.ledger.proof;

import org.jspecify.annotations.NullMarked;
