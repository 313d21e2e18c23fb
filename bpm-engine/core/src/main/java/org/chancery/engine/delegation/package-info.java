/** The organisation chart, substitutions and task reassignment. */
package org.chancery.engine.delegation;
