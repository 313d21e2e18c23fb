/**
 * The city's history in one node-local SQLite file (ADR 0049), which can always be rebuilt from the journal. The only
 * package that uses SQLite.
 */
package org.chancery.features.city.twin.history;
