/** Finding tasks among many, and acting on many at once. */
package org.chancery.engine.inbox;
