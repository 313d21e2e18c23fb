/**
 * The projection of the journal (ADR 0049): the city's current and past state, and what users may see of it. The entry
 * point is {@link org.chancery.features.city.twin.projection.TwinJournalReplica}.
 */
package org.chancery.features.city.twin.projection;
