/** Assembles and starts the engines of a node. The application and tests enter the engine here. */
package org.chancery.engine.node;
