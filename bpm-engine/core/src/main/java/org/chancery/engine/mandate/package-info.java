/** Applies mandates to the cases of a shard. The main shard keeps them with the accounts. */
package org.chancery.engine.mandate;
