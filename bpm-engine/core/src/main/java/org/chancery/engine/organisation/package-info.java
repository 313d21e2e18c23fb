/** Stores departments, positions, staff and substitutions. Only the main shard has this data. */
package org.chancery.engine.organisation;
