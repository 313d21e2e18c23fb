/** Case views: the list, and a single case with its diagram, data and ledger history. */
package org.chancery.console.cases;
