/** Lets processes read the state of the node that runs them, and allow changes to its cluster. */
package org.chancery.engine.nodefacts;
