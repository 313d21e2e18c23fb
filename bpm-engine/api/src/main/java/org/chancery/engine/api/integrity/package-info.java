/** The comparison of the database with the ledger, and its results. */
@NullMarked
package org.chancery.engine.api.integrity;

import org.jspecify.annotations.NullMarked;
