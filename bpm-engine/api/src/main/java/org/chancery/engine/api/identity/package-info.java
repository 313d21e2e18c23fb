/** The current thread's actor, command id and trace, and the rule for a second person's approval. */
@NullMarked
package org.chancery.engine.api.identity;

import org.jspecify.annotations.NullMarked;
