/** The comparison of the database with the ledger, and its results. */
package org.chancery.engine.api.integrity;
