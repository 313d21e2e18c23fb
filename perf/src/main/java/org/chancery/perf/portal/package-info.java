/** The benchmark of the public portal. */
package org.chancery.perf.portal;
