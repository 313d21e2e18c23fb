/** Reads a case's recorded transitions and evaluates its decisions again. */
package org.chancery.engine.reevaluation;
