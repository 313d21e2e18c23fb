/** How often and how long, against what was promised. */
package org.chancery.engine.statistics;
