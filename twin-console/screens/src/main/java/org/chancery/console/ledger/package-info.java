/** The ledger view for all signed-in users: voters, tree head, checkpoint and entries. */
package org.chancery.console.ledger;
