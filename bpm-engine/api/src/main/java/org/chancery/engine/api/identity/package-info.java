/** The current actor and task assignments. */
@NullMarked
package org.chancery.engine.api.identity;

import org.jspecify.annotations.NullMarked;
