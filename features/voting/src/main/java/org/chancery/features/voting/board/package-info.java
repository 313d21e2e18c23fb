/** The public bulletin board: an election's entries in the side ledger, and the file that proves them offline. */
package org.chancery.features.voting.board;
