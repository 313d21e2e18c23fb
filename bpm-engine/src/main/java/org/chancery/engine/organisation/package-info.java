/** The tables of the organisation: departments, positions, staff and substitutions. Only the main shard's have rows. */
package org.chancery.engine.organisation;
