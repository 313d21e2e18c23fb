/**
 * The case projection: a node-local SQLite file, derived from the ledger, for queries across open and archived cases
 * (ADR 0062).
 */
package org.chancery.engine.projection;
