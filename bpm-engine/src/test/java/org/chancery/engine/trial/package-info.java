/**
 * Fixtures shared by the tests of this and downstream modules and by the benchmarks: a retrying client, an in-memory
 * ledger and a dedicated database server. The module's test jar contains only this package.
 */
package org.chancery.engine.trial;
