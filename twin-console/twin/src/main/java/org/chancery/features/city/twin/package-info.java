/**
 * The public API of the city's digital twin. Every change is a {@link org.chancery.features.city.twin.TwinEvent} in the
 * {@link org.chancery.features.city.twin.TwinJournal}, a side ledger, from which each node derives its in-memory state, SQLite
 * history and graph. The twin acts on the city only through device commands issued by cases. Times are UTC; coordinates
 * are WGS 84 (longitude, latitude).
 */
package org.chancery.features.city.twin;
