/** Views of the cluster's nodes and of membership changes, which need two administrators. */
package org.chancery.console.nodes;
