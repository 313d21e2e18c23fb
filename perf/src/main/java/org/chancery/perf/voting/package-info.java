/** The benchmark of elections. */
package org.chancery.perf.voting;
