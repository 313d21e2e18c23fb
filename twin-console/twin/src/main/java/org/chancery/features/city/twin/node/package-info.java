/** Assembles and starts the twin on a node. */
package org.chancery.features.city.twin.node;
