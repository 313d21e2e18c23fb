/** Starts a ledger node. Only an application's composition root uses this package. */
package org.chancery.ledger.node;
