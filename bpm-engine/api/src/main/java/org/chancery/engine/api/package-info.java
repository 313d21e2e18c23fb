/** The terms that every service shares: the actor, the exceptions, and the annotations of commands and permissions. */
@NullMarked
package org.chancery.engine.api;

import org.jspecify.annotations.NullMarked;
