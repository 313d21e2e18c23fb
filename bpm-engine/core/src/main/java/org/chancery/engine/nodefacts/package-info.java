/** Lets processes read the state of the node that runs them: members, witnesses, key ages and load. */
package org.chancery.engine.nodefacts;
