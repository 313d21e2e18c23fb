/** How long clerks wait for their lists among very many tasks. */
package org.chancery.perf.inbox;
