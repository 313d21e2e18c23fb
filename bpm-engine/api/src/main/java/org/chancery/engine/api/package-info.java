/** The terms that every service shares: the actor, the exceptions, and the annotations of commands and permissions. */
package org.chancery.engine.api;
