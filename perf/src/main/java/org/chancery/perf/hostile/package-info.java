/** Attacks a node over HTTP while a normal user works. */
package org.chancery.perf.hostile;
