/** The application's composition root: wires the modules together and starts one node with its console. */
package org.chancery;
