/** Grades a learner's draft from the ledger records that it produces in a sandbox engine. */
package org.chancery.engine.lab;
