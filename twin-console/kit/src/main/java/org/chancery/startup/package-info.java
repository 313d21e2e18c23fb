/** What a feature's Spring configuration may use when a node starts, such as the data directory and its mode. */
package org.chancery.startup;
