/** The current actor and task assignments. */
package org.chancery.engine.api.identity;
